package io.registrar.internal.registrar.expiry;

import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Clients that write receipts, and records of two types that have no grace. */
final class SimulatedClients {
  record Stamped(String id, Instant at) {}

  static final JsonCodec<Stamped> CODEC = JsonCodec.of(Stamped.class);

  final List<RecordType<Stamped>> types;
  private final Random random;
  private final Timeline time;
  private final Map<RecordKey, Long> retentions;
  private final List<DraftOperation<Boolean>> repeatable = new ArrayList<>();
  private int receipts;

  /**
   * @param retentions learns the retention of each record that is written
   */
  SimulatedClients(
      Random random, Timeline time, Map<RecordKey, Long> retentions, long lease, long session) {
    this.random = random;
    this.time = time;
    this.retentions = retentions;
    types = List.of(expiring("lease", lease), expiring("session", session));
  }

  static RecordType<Stamped> expiring(String kind, long seconds) {
    return RecordType.of(kind, CODEC, Stamped::id)
        .expiring(it -> Optional.of(it.at()), Duration.ofSeconds(seconds));
  }

  /**
   * @param inFlight how many receipts are being written at all times
   */
  void start(SimulatedWriter writer, int inFlight) {
    for (int i = 0; i < inFlight; i++) {
      flood(writer);
    }
    if (inFlight > 0 || random.nextInt(4) > 0) { // some terms are idle
      time.after(random.nextInt(2) * random.nextInt(1_000), () -> write(writer));
      time.repeat(() -> random.nextInt(3_000), () -> write(writer));
    }
  }

  /** As a program that knows neither type. */
  void startWithReceipts(SimulatedWriter writer) {
    if (random.nextBoolean()) {
      time.repeat(() -> random.nextInt(3_000), () -> writeReceipt(writer, 2));
    }
  }

  /** Puts one of the latest values again, with the stamp that it first got. */
  void putAgain(SimulatedWriter writer) {
    if (!repeatable.isEmpty()) {
      writer.submit(repeatable.get(Math.max(0, repeatable.size() - 1 - random.nextInt(4))));
    }
  }

  private void flood(SimulatedWriter writer) {
    writeReceipt(writer, 1).thenRun(() -> flood(writer));
  }

  /** Few ids, so that many writes are renewals. */
  private void write(SimulatedWriter writer) {
    if (random.nextInt(3) == 0) {
      writeReceipt(writer, random.nextBoolean() ? 2 : 20);
      return;
    }
    RecordType<Stamped> type = types.get(random.nextInt(types.size()));
    String id = "r" + random.nextInt(12);
    retentions.put(type.key(id), type.expiry().orElseThrow().retention().toMillis());
    writer.submit(
        edit -> {
          Stamped value = new Stamped(id, edit.now());
          repeatable.add(
              again -> {
                again.put(type, value);
                return true;
              });
          edit.put(type, value);
          return true;
        });
  }

  private CompletableFuture<?> writeReceipt(SimulatedWriter writer, long seconds) {
    String id = "k" + receipts++;
    retentions.put(Receipt.TYPE.key(id), seconds * 1_000);
    return writer.submit(
        edit -> {
          edit.put(Receipt.TYPE, new Receipt(id, "", "1", edit.now(), seconds, null, null, null));
          return true;
        });
  }
}
