package io.registrar.cluster.life;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.RecordType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One way to store a sum of money. Each has another unit, so a value that is read in the wrong form
 * has the wrong worth. Some share their fields' names, so that nothing else gives that away.
 *
 * @param family what its records are, in whichever form
 */
record Form<V extends Form.Value>(
    Family family, long unit, Class<V> valueClass, Maker<V> maker, RecordType<V> type) {
  enum Family {
    PRICE,
    FEE,
    COUPON,
    TIP
  }

  interface Value {
    String id();

    long amount();

    Optional<Instant> stamp();

    String text();
  }

  interface Maker<V> {
    V make(String id, long amount, Optional<Instant> stamp, String text);
  }

  record Euros(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Cents(String id, long cents, Optional<Instant> stamp, String text) implements Value {
    @Override
    public long amount() {
      return cents;
    }
  }

  record Mills(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Dimes(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Nickels(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Quarters(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Fee(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Charge(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Toll(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Coupon(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  record Tip(String id, long amount, Optional<Instant> stamp, String text) implements Value {}

  static final Form<Euros> EUROS = of(Family.PRICE, "price", 1, Euros.class, Euros::new);
  static final Form<Cents> CENTS = of(Family.PRICE, "price", 100, Cents.class, Cents::new);
  static final Form<Mills> MILLS = of(Family.PRICE, "price", 1000, Mills.class, Mills::new);
  static final Form<Dimes> DIMES = of(Family.PRICE, "price", 10, Dimes.class, Dimes::new);
  static final Form<Nickels> NICKELS = of(Family.PRICE, "price", 20, Nickels.class, Nickels::new);
  static final Form<Quarters> QUARTERS = of(Family.PRICE, "cost", 4, Quarters.class, Quarters::new);
  static final Form<Fee> FEE = of(Family.FEE, "fee", 3, Fee.class, Fee::new);
  static final Form<Charge> CHARGE = of(Family.FEE, "charge", 7, Charge.class, Charge::new);
  static final Form<Toll> TOLL = of(Family.FEE, "fee", 13, Toll.class, Toll::new);
  static final Form<Coupon> COUPON = of(Family.COUPON, "coupon", 17, Coupon.class, Coupon::new);
  static final Form<Tip> TIP = of(Family.TIP, "tip", 19, Tip.class, Tip::new);

  /** Those of the program that has no migration. */
  static final List<Form<?>> FIRST = List.of(EUROS, FEE, COUPON, TIP);

  private static <V extends Value> Form<V> of(
      Family family, String kind, long unit, Class<V> valueClass, Maker<V> maker) {
    RecordType<V> type =
        RecordType.json(kind, valueClass, Value::id).expiring(Value::stamp, Item.RETENTION);
    return new Form<>(family, unit, valueClass, maker, type);
  }

  V value(Item item) {
    return maker.make(
        item.id(), item.worth() * unit, item.stamp(), item.large() ? Item.PADDING : "");
  }

  /** What a program takes this value for. */
  Item item(Object value) {
    V it = valueClass.cast(value);
    return new Item(this, it.id(), it.amount() / unit, it.stamp(), !it.text().isEmpty());
  }

  byte[] encode(Item item) {
    return type.codec().encode(value(item), null);
  }

  V put(RegistryEdit edit, Item item) throws Refusal {
    V value = value(item);
    edit.put(type, value);
    return value;
  }

  @Override
  public String toString() {
    return valueClass.getSimpleName();
  }
}
