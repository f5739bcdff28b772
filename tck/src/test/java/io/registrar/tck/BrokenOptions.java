package io.registrar.tck;

import io.registrar.spi.ClosedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Storages whose optional methods are broken (rule 11). */
final class BrokenOptions {
  private BrokenOptions() {}

  public static class UpgradesUnderANewEpoch extends PlainStorage {
    @Override
    public synchronized void upgrade(int level, Duration timeout) throws StorageException {
      if (level > 1) {
        acquire("upgrade", Floor.NONE, timeout).close();
      }
    }
  }

  public static class UpgradesOnePage extends PlainStorage {
    @Override
    public synchronized void upgrade(int level, Duration timeout) {
      while (level > 1 && records.size() > 1000) {
        records.pollLastEntry();
      }
    }
  }

  public static class UpgradesWithoutEmptyValues extends PlainStorage {
    @Override
    public synchronized void upgrade(int level, Duration timeout) {
      records.values().removeIf(value -> value.length == 0);
    }
  }

  public static class RecallsOnlyTheLatest extends PlainStorage {
    private boolean stale;

    @Override
    public synchronized Map<String, Long> toRemember() {
      return Map.of("revision", version);
    }

    @Override
    public synchronized void recall(Map<String, Long> remembered) {
      stale = remembered.getOrDefault("revision", version) != version;
    }

    @Override
    public synchronized Snapshot read(Duration timeout) throws StorageException {
      if (stale) {
        throw new UnavailableException("this is a stale copy of the engine");
      }
      return super.read(timeout);
    }
  }

  public static class RecallsOnlyItsOwnNames extends PlainStorage {
    @Override
    public Map<String, Long> toRemember() {
      return Map.of("cluster", 1L);
    }

    @Override
    public void recall(Map<String, Long> remembered) {
      Objects.requireNonNull(remembered.get("cluster"));
    }
  }

  public static class RemembersOnlyWhileOpen extends PlainStorage {
    @Override
    public Map<String, Long> toRemember() {
      try {
        requireOpen();
        return Map.of("cluster", 1L);
      } catch (ClosedException e) {
        throw new IllegalStateException("the pool is closed", e);
      }
    }
  }

  /**
   * Reports the local clock as a remote server's. The provider has no options, because the kit
   * assumes that any option may name another machine.
   */
  public static class TellsItsOwnClock extends PlainStorageProvider {
    @Override
    protected PlainStorage storage() {
      return new PlainStorage() {
        @Override
        public Optional<Instant> clockElsewhere(Duration timeout) {
          return Optional.of(Instant.now());
        }
      };
    }
  }

  public static class TellsTheClockOfATimeZone extends PlainStorage {
    @Override
    public Optional<Instant> clockElsewhere(Duration timeout) {
      return Optional.of(Instant.now().plus(Duration.ofMinutes(30)));
    }
  }

  public static class TellsTheClockOfItsLogin extends PlainStorage {
    private final Instant login = Instant.now().minusSeconds(1);

    @Override
    public Optional<Instant> clockElsewhere(Duration timeout) {
      return Optional.of(login);
    }
  }

  public static class AddsGaugesLater extends PlainStorage {
    @Override
    public synchronized Map<String, Long> gauges() {
      return version == 0 ? Map.of() : Map.of("revision", version);
    }
  }

  public static class KeysCertificatesByFile extends PlainStorage {
    @Override
    public Map<String, Instant> certificates() {
      return Map.of("client.pem", Instant.MAX);
    }
  }

  public static class CountsItselfAsOlder extends PlainStorage {
    @Override
    public List<String> olderMembers() {
      return List.of("member 1 has not told its release");
    }
  }

  public static class CreatesWhatItLooksFor extends PlainStorageProvider {
    @Override
    public boolean mayHoldRegistry(StorageSettings settings) {
      try {
        return Files.exists(Files.createDirectories(settings.workDirectory().resolve(DIRECTORY)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  public static class LooksInTheWrongPlace extends PlainStorageProvider {
    @Override
    public boolean mayHoldRegistry(StorageSettings settings) {
      return Files.exists(settings.workDirectory().resolve(fileName(settings.registry().text())));
    }
  }
}
