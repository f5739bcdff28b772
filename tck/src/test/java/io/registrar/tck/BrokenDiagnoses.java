package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.plain.ElectingPlainStorage;
import io.registrar.tck.plain.PlainSession;
import io.registrar.tck.plain.PlainStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Storages that are wrong about what has gone wrong (rule 11). */
final class BrokenDiagnoses {
  private BrokenDiagnoses() {}

  public static class LooksOnlyForADirectory extends PlainStorage {
    @Override
    public Optional<Path> deletedFile() {
      return Optional.of(Path.of(".")).filter(Files::notExists);
    }
  }

  public static class MissesAFileThatComesLater extends PlainStorage {
    @Override
    public synchronized Optional<Path> deletedFile() {
      return Optional.of(Path.of("first-commit")).filter(it -> version == 0);
    }
  }

  /** Reports the last write that failed until a commit succeeds. */
  public static class RepeatsItsLastFailure extends PlainStorage {
    private volatile Optional<String> failure = Optional.empty();

    @Override
    protected long commit(PlainSession by, Batch batch) throws StorageException {
      try {
        long made = super.commit(by, batch);
        failure = Optional.empty();
        return made;
      } catch (UnavailableException e) {
        failure = Optional.of(e.getMessage());
        throw e;
      }
    }

    @Override
    public Optional<String> whyUnwritable() {
      return failure;
    }
  }

  public static class ExplainsWithoutWords extends ElectingPlainStorage {
    @Override
    protected Optional<Leadership> tryToLead(Candidate candidate) throws StorageException {
      return super.tryToLead(candidate).map(Wordless::new);
    }
  }

  private record Wordless(Leadership won) implements Leadership {
    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
      return won.awaitEnd(timeout);
    }

    @Override
    public void resign() {
      won.resign();
    }

    @Override
    public Optional<String> whyLost() {
      return Optional.of("");
    }
  }
}
