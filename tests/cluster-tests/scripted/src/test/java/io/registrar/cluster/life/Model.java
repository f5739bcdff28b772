package io.registrar.cluster.life;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.record.Records;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a registry or a backup should hold, in plain maps. */
final class Model {
  /**
   * A value in {@link SetAside#KIND}.
   *
   * @param after how many migrations it has had
   */
  record Kept(Item item, int after, boolean spare) {
    RecordKey key() {
      String id = SetAside.keyOf(item.key(), item.bytes()).id();
      return new RecordKey(SetAside.KIND, spare ? id.replace('#', '~') : id);
    }
  }

  /** The result of a keyed request. */
  record Receipt(KeyedRequests.Result result, Item item, int after, Instant given) {
    boolean isDue(Instant now) {
      return given.plus(Item.RETENTION).isBefore(now);
    }
  }

  /**
   * What the model can be compared by.
   *
   * @param values of the application's records, and of those that are kept aside
   */
  record Contents(Map<RecordKey, String> values, int receipts) {
    private static final Set<String> KINDS =
        Set.of("price", "cost", "fee", "charge", "coupon", "tip", SetAside.KIND);

    static Contents of(Records stored) {
      Map<RecordKey, String> values = new TreeMap<>();
      stored
          .stored()
          .filter(it -> KINDS.contains(it.key().kind()))
          .forEach(it -> values.put(it.key(), text(it.value())));
      return new Contents(values, stored.count("registrar-receipt"));
    }

    private static String text(byte[] value) {
      String json = new String(value, UTF_8);
      return json.length() < Item.PADDING.length() ? json : json.replace(Item.PADDING, "...");
    }
  }

  final Map<RecordKey, Item> records = new TreeMap<>();
  final Map<RecordKey, Kept> aside = new TreeMap<>();
  final Map<String, Receipt> receipts = new TreeMap<>();

  /** With those whose conversion was cut off. The model applies a migration all at once. */
  final List<Change> had = new ArrayList<>();

  /** How many of them are stored to the end. */
  int finished;

  Model copy() {
    Model copy = new Model();
    copy.records.putAll(records);
    copy.aside.putAll(aside);
    copy.receipts.putAll(receipts);
    copy.had.addAll(had);
    copy.finished = finished;
    return copy;
  }

  boolean isHalfConverted() {
    return finished < had.size();
  }

  void migrate(List<Change> changes) {
    Map<RecordKey, Item> results = Change.convertAll(records.values(), changes).orElseThrow();
    records.clear();
    records.putAll(results);
    had.addAll(changes);
  }

  /** Returns whether anything was due. */
  boolean expire(Instant now) {
    boolean anyRecord = records.values().removeIf(it -> it.isDue(now));
    boolean anyReceipt = receipts.values().removeIf(it -> it.isDue(now));
    return anyRecord || anyReceipt;
  }

  void setAside(RecordKey key) {
    Item old = records.remove(key);
    if (old != null) {
      aside.remove(new Kept(old, had.size(), true).key());
      keep(new Kept(old, had.size(), false));
    }
  }

  /** Keeps the former value, and a copy of the new one if that expires within a day. */
  void repair(Item item, Instant now) {
    setAside(item.key());
    records.put(item.key(), item);
    if (item.isDue(now.plus(Duration.ofDays(1)))) {
      keep(new Kept(item, had.size(), true));
    }
  }

  private void keep(Kept value) {
    aside.put(value.key(), value);
  }

  Contents contents() {
    Map<RecordKey, String> values = new TreeMap<>();
    records.forEach((key, item) -> values.put(key, Contents.text(item.bytes())));
    aside.forEach((key, kept) -> values.put(key, Contents.text(kept.item.bytes())));
    return new Contents(values, receipts.size());
  }
}
