package io.registrar.tck.plain;

import io.registrar.internal.base.disk.HeldException;
import io.registrar.internal.base.disk.OwnerFile;
import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A shared plain storage whose leader is whoever has locked a file; the lock dies with it. */
public class ElectingPlainStorage extends SharedPlainStorage implements Election {
  private static final long LOOK_AGAIN_NANOS = 5_000_000;

  private Path lock;
  protected Path name;

  @Override
  protected void opened() {
    Path directory = ((SharedPlainFiles) file).directory();
    lock = directory.resolve("leader.lock");
    name = directory.resolve("leader");
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.copyOf(EnumSet.of(Capability.DURABLE, Capability.SHARED, Capability.ELECTION));
  }

  @Override
  public Election election() {
    return this;
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    long began = System.nanoTime();
    do {
      Optional<Leadership> won = tryToLead(candidate);
      if (won.isPresent()) {
        return won;
      }
      LockSupport.parkNanos(LOOK_AGAIN_NANOS);
    } while (System.nanoTime() - began < timeout.toNanos());
    return Optional.empty();
  }

  /** Leads, if nobody does. */
  protected Optional<Leadership> tryToLead(Candidate candidate) throws StorageException {
    try {
      OwnerFile lease = OwnerFile.take(lock, candidate.id());
      Files.writeString(name, candidate.id() + "\n" + candidate.address());
      return Optional.of(new Held(lease));
    } catch (HeldException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UnavailableException(lock + " cannot be locked", e);
    }
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    try {
      if (Files.notExists(name)) {
        return Optional.empty();
      }
      String[] lines = Files.readString(name).split("\n");
      return Optional.of(new Candidate(lines[0], lines[1]));
    } catch (IOException e) {
      throw new UnavailableException(name + " cannot be read", e);
    }
  }

  /** Releases the lock. */
  protected void giveBack(OwnerFile lease) throws IOException {
    lease.close();
  }

  private final class Held implements Leadership {
    private final OwnerFile lease;
    private final CountDownLatch ended = new CountDownLatch(1);

    Held(OwnerFile lease) {
      this.lease = lease;
    }

    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
      return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void resign() {
      try {
        giveBack(lease);
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
      ended.countDown();
    }
  }
}
