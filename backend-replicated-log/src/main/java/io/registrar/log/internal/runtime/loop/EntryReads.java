package io.registrar.log.internal.runtime.loop;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.port.HeldEntries;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.storage.DamagedEntryException;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.storage.UnreadableEntryException;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads chosen entries on their readers' threads, and acts on the damage that these meet. */
public final class EntryReads {
  private static final Logger LOG = LoggerFactory.getLogger(EntryReads.class);

  private final ReplicaSetup setup;
  private final ReplicaDriver driver;
  private final Mailbox mailbox;
  private final LastHeard lastHeard;
  private final DeduplicatedWarning kept = new DeduplicatedWarning(LOG);
  private final ReadFailures failures = new ReadFailures();
  private volatile Optional<Path> damaged = Optional.empty();

  EntryReads(ReplicaSetup setup, ReplicaDriver driver, Mailbox mailbox, LastHeard lastHeard) {
    this.setup = setup;
    this.driver = driver;
    this.mailbox = mailbox;
    this.lastHeard = lastHeard;
  }

  public HeldEntries hold() {
    return hold(System::nanoTime);
  }

  HeldEntries hold(LongSupplier clock) {
    return new Held(clock);
  }

  /** The lost contents of a segment that an only voter has found damaged. A finding is kept. */
  public Optional<Path> damagedFile() {
    return damaged;
  }

  private final class Held implements HeldEntries {
    private final long recoveries = driver.metrics().recoveries();
    private final RecordStore.Hold hold = setup.store().holdEntries();
    private final LongSupplier clock;

    Held(LongSupplier clock) {
      this.clock = clock;
    }

    @Override
    public List<Bytes> payloads(long from, long through) throws IOException {
      List<Bytes> payloads = new ArrayList<>();
      while (from + payloads.size() <= through) {
        List<Entry> entries =
            read(new Position(from + payloads.size()), new Position(through), clock);
        if (driver.metrics().recoveries() != recoveries) {
          throw new IOException("this member has set its log aside, and fetches it again");
        }
        for (Entry entry : entries) {
          payloads.add(
              entry.content() instanceof Content.Append batch
                  ? batch.payload()
                  : ((Content.Chunk) entry.content()).payload());
        }
      }
      return payloads;
    }

    @Override
    public void close() {
      if (hold.release()) {
        mailbox.put(driver::truncateAgain);
      }
    }
  }

  private List<Entry> read(Position from, Position through, LongSupplier clock) throws IOException {
    long began = clock.getAsLong();
    try {
      List<Entry> entries = driver.read(from, through, Integer.MAX_VALUE);
      failures.succeeded(from.value(), from.value() + entries.size());
      return entries;
    } catch (DamagedEntryException e) {
      mailbox.put(() -> check(from, through, false));
      throw e;
    } catch (UnreadableEntryException e) {
      failures.succeeded(from.value(), e.position().value());
      if (failures.hasLasted(e.position().value(), began, clock.getAsLong())) {
        mailbox.put(() -> check(from, e.position(), true));
      }
      throw e;
    }
  }

  /**
   * Reads again on the replica's thread, because a reader may have raced with a recovery.
   *
   * @param hasLasted whether the last of these entries has been unreadable for too long
   */
  private void check(Position from, Position through, boolean hasLasted) throws IOException {
    ReplicaStatus status = driver.latest();
    if (status.footing().filter(it -> !it.base().begin().isAfter(through)).isEmpty()
        || setup.directory().hasFoundAnother()) {
      return; // the replica does not need these entries, or must change nothing at that path
    }
    try {
      driver.read(from, through, Integer.MAX_VALUE);
    } catch (DamagedEntryException e) {
      actOn(e, status);
    } catch (IOException e) {
      if (hasLasted && e instanceof UnreadableEntryException it && it.position().equals(through)) {
        actOn(it.asDamage(), status);
      } else {
        LOG.debug("the entries cannot be read now, which proves nothing", e);
      }
    }
  }

  private void actOn(DamagedEntryException found, ReplicaStatus status) throws IOException {
    if (found.file().isEmpty()) {
      LOG.debug("a reader has asked for entries of a log that was set aside", found);
    } else if (LogMember.isOnlyVoter(status)) {
      keepRunning(found.file().get(), found);
    } else if (status.votes() && !othersAreMajority(status.base().orElseThrow(), status.member())) {
      kept.warn(
          "this member keeps its damaged log, because the others that answer are no majority. Do"
              + " not stop it; bring a missing member back, or let another master lead",
          Causes.message(found));
    } else {
      kept.reset();
      driver.damaged(found);
    }
  }

  /** If not, giving up this member's vote would stop all writes, and its own recovery too. */
  private boolean othersAreMajority(LogBase base, Member self) {
    Duration silence = setup.tick().multipliedBy(setup.config().timing().silence());
    long answering =
        base.membership().members().stream()
            .filter(voter -> !voter.equals(self))
            .flatMap(voter -> lastHeard.sinceHeard(base.ensemble(), voter).stream())
            .filter(since -> since.compareTo(silence) <= 0)
            .count();
    return answering >= base.membership().quorum();
  }

  /** No peer has the log, so the master must stay up for its own copy to be saved. */
  private void keepRunning(Path file, DamagedEntryException found) {
    // The store itself reports a deleted segment, for as long as it is gone.
    if (damaged.isEmpty() && Files.exists(file)) {
      LOG.error(
          "{}, and no other member has this log. Do not stop this master, whose memory may hold"
              + " the only copy of the records; see 'Deleted files' in docs/disasters.md",
          found.getMessage());
      driver.metrics().damaged(1);
      damaged = Optional.of(EmptiedFile.contentsOf(file));
    }
  }
}
