package io.registrar.campaign.ioerrors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.OutcomeUnknownException;
import io.registrar.Registrar;
import io.registrar.record.Codec;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Writes records, and remembers what the writer was told. */
final class Ledger {
  private static final int ID_BYTES = 16;
  private static final int MOST_ID_BYTES = 512;

  /** Long and last in the order, so that LevelDB's manifest names it for most tables. */
  private static final String LARGE = "z".repeat(500);

  record Item(String id, int bytes) {}

  /** Cheaper than JSON, which would take most of the processor's time in the large writes. */
  private static final class Padded implements Codec<Item> {
    @Override
    public byte[] encode(Item item, byte[] previous) {
      return Arrays.copyOf(item.id().getBytes(UTF_8), item.bytes());
    }

    @Override
    public Item decode(byte[] bytes) {
      return new Item(
          new String(bytes, 0, Math.min(bytes.length, MOST_ID_BYTES), UTF_8).trim(), bytes.length);
    }
  }

  static final RecordType<Item> ITEM = RecordType.of("item", new Padded(), Item::id);

  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();
  private String lastFailure = "none";
  private int writes;

  /** Adds a small record, and replaces one of two large ones unless their size is 0. */
  boolean write(Registrar leader, int largeBytes) {
    int number = ++writes;
    String id = "w" + number;
    try {
      leader
          .apply(
              edit -> {
                edit.put(ITEM, new Item(id, ID_BYTES));
                if (largeBytes > 0) {
                  edit.put(ITEM, new Item(LARGE + number % 2, largeBytes + number));
                }
                return id;
              })
          .join();
      acknowledged.add(id);
      return true;
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof OutcomeUnknownException)) {
        refused.add(id);
      }
      lastFailure = e.getCause().toString();
      return false;
    }
  }

  boolean hasAcknowledged() {
    return !acknowledged.isEmpty();
  }

  String lastFailure() {
    return lastFailure;
  }

  /** How these records contradict what the writer was told. */
  List<String> contradictions(Registry records) {
    List<String> found = new ArrayList<>();
    List<String> lost =
        acknowledged.stream().filter(id -> records.get(ITEM, id).isEmpty()).toList();
    if (!lost.isEmpty()) {
      found.add("acknowledged writes are lost: " + lost);
    }
    List<String> kept = refused.stream().filter(id -> records.get(ITEM, id).isPresent()).toList();
    if (!kept.isEmpty()) {
      found.add("refused writes are stored: " + kept);
    }
    return found;
  }
}
