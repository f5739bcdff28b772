package io.registrar.procedure;

import io.registrar.RegistryHead;
import io.registrar.RegistryMove;
import io.registrar.RegistryState;
import io.registrar.memory.InMemoryStorage;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A location that flags can name, with an engine that can be dumped, rolled back and lost. */
final class Place {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final int number;
  private InMemoryStorage engine = new InMemoryStorage();

  Place(int number) {
    this.number = number;
  }

  /** A backup made with the engine's own tools. */
  record Dump(
      Place of,
      long epoch,
      long version,
      Header header,
      Optional<RegistryHead> head,
      List<StoredRecord> records) {
    Set<String> agents() {
      return records.stream()
          .filter(record -> record.key().kind().equals("agent"))
          .map(record -> record.key().id())
          .collect(Collectors.toSet());
    }
  }

  InMemoryStorage engine() {
    return engine;
  }

  String backend() {
    return number % 2 == 0 ? "even" : "odd";
  }

  RegistryMove.Place flags() {
    return new RegistryMove.Place(backend(), toString());
  }

  Optional<RegistryHead> head() throws StorageException {
    try (Snapshot now = engine.read(TIMEOUT)) {
      return now.header().isEmpty() ? Optional.empty() : Optional.of(RegistryHead.of(now));
    }
  }

  boolean is(RegistryState state) throws StorageException {
    return head().filter(head -> head.state() == state).isPresent();
  }

  Dump dump() throws StorageException {
    try (Snapshot now = engine.read(TIMEOUT)) {
      List<StoredRecord> records = new ArrayList<>();
      for (Optional<StoredRecord> next = now.next(); next.isPresent(); next = now.next()) {
        records.add(next.get());
      }
      return new Dump(this, now.epoch(), now.version(), now.header(), head(), records);
    }
  }

  void lose() {
    engine.close();
    engine = new InMemoryStorage();
  }

  void rollBack(Dump dump) throws StorageException {
    lose();
    Floor before = new Floor(dump.epoch() - 1, dump.version() - 1);
    try (StorageSession session = engine.acquire("the engine's tools", before, TIMEOUT)) {
      session.snapshot().close();
      Batch.Builder all = Batch.of(dump.header());
      dump.records().forEach(record -> all.put(record.key(), record.value()));
      session.commit(all.build(), TIMEOUT);
    }
  }

  @Override
  public String toString() {
    return "--place=" + number;
  }
}
