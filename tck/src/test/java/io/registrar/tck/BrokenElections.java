package io.registrar.tck;

import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.tck.plain.ElectingPlainStorage;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;

/** Storages whose elections each have one bug. */
final class BrokenElections {
  private BrokenElections() {}

  /** Grants leadership without checking for an existing leader. */
  public static class LetsEveryCandidateLead extends ElectingPlainStorage {
    @Override
    protected Optional<Leadership> tryToLead(Candidate candidate) {
      return Optional.of(new Unguarded());
    }

    @Override
    public Optional<Candidate> leader(Duration timeout) {
      return Optional.empty();
    }
  }

  /** Never replaces a dead leader, because the file with its name still exists. */
  public static class KeepsTheDeadAsLeader extends ElectingPlainStorage {
    @Override
    protected Optional<Leadership> tryToLead(Candidate candidate) throws StorageException {
      return Files.exists(name) ? Optional.empty() : super.tryToLead(candidate);
    }
  }

  public static class KeepsTheLeaseOnResigning extends ElectingPlainStorage {
    @Override
    protected void giveBack(OwnerFile lease) {
      // The lock is deliberately not released.
    }
  }

  private static final class Unguarded implements Leadership {
    @Override
    public boolean awaitEnd(Duration timeout) {
      return false;
    }

    @Override
    public void resign() {
      // This leadership holds no lock.
    }
  }
}
