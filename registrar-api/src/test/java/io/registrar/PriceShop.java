package io.registrar;

import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.util.List;

/** The versions of a program whose prices keep their fields and change their unit. */
final class PriceShop {
  record Euros(String id, long amount) {}

  record Cents(String id, long amount) {}

  record Mills(String id, long amount) {}

  record Owner(String id, String city) {}

  static final RecordType<Euros> EUROS = RecordType.json("price", Euros.class, Euros::id);
  static final RecordType<Cents> CENTS = RecordType.json("price", Cents.class, Cents::id);
  static final RecordType<Mills> MILLS = RecordType.json("price", Mills.class, Mills::id);
  static final RecordType<Owner> OWNER = RecordType.json("owner", Owner.class, Owner::id);

  static final Migration TO_CENTS = toCents(1, "cents");
  static final Migration TO_MILLS =
      Migration.of(2, "mills").convert(CENTS, MILLS, it -> new Mills(it.id, it.amount * 10));

  final SharedMemory memory = new SharedMemory();

  static Migration toCents(int number, String description) {
    return Migration.of(number, description)
        .convert(EUROS, CENTS, it -> new Cents(it.id, Math.multiplyExact(it.amount, 100)));
  }

  static <V> Operation<V> put(RecordType<V> type, V value) {
    return edit -> {
      edit.put(type, value);
      return value;
    };
  }

  Registrar lead(RecordType<?> type, Migration... migrations) throws Exception {
    return Registrar.recover(
        memory.open(),
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .types(List.of(type, OWNER))
            .migrations(List.of(migrations))
            .build());
  }

  /** Runs one operation in a term of its own. */
  <R> Outcome<R> run(Operation<R> operation, RecordType<?> type, Migration... migrations)
      throws Exception {
    try (Registrar leader = lead(type, migrations)) {
      return leader.applyAndWait(operation);
    }
  }
}
