package io.registrar.internal.registrar.witness;

import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.DeniedFileException;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import java.io.IOException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link Witness} up to date while a registrar leads: once at the start, then at most
 * once a second, on a thread of its own, and at the end. A hung disk must not block anything else.
 */
public final class WitnessUpdater {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessUpdater.class);
  private static final long PERIOD_MILLIS = 1_000;

  private final @Nullable WitnessFile witness;
  private final RegistryHeader header;
  private final Storage storage;

  /** Keeps the directory of a registrar that has no elector to keep it. */
  private final WitnessDirectory own;

  private final ScheduledExecutorService writer = Daemons.scheduler("registrar-witness");

  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);

  private volatile Registry latest;
  private volatile @Nullable RegistrySuccessor successor;
  private @Nullable LastSeen written; // confined to the writer thread after start

  private WitnessUpdater(
      @Nullable WitnessFile witness,
      WitnessDirectory own,
      RegistryHeader header,
      Registry registry,
      Storage storage) {
    this.own = own;
    this.witness = witness;
    this.storage = storage;
    this.header = header;
    this.latest = registry;
  }

  /**
   * @throws UnfitRegistryException if the witness cannot be written
   */
  public static WitnessUpdater start(
      RegistryHeader header,
      Registry registry,
      Storage storage,
      RegistrarOptions options,
      WitnessDirectory masters)
      throws UnfitRegistryException {
    WitnessDirectory own = new WitnessDirectory();
    WitnessDirectory directory = masters.equals(WitnessDirectory.BY_PATH) ? own : masters;
    WitnessFile witness =
        storage.capabilities().contains(Capability.DURABLE)
            ? options.witness().map(it -> new WitnessFile(it, directory)).orElse(null)
            : null;
    WitnessUpdater updater = new WitnessUpdater(witness, own, header, registry, storage);
    if (witness != null) {
      try {
        updater.write(witness, Denials.RETRY);
      } catch (IOException e) {
        own.close();
        throw new UnfitRegistryException(
            "the witness "
                + witness.file()
                + " cannot be written: "
                + Causes.message(e)
                + (e instanceof DeniedFileException
                    ? ""
                    : "; make room on its disk, or correct its directory's rights"),
            new UnwritableWitnessException(witness.file(), e));
      }
      updater.writer.scheduleWithFixedDelay(
          updater::catchUp, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }
    return updater;
  }

  /** A commit was acknowledged. Does not block. */
  public void saw(Registry registry) {
    latest = registry;
  }

  /** Records the move's target from now on. */
  public void moved(RegistrySuccessor there) {
    successor = there;
  }

  /** Schedules a final write and stops. Does not block. */
  public void end() {
    if (witness != null) {
      writer.execute(this::catchUp);
      writer.execute(own::close);
    }
    writer.shutdown();
  }

  /** Waits for the final write, up to the timeout. */
  public void awaitEnd(long millis) throws InterruptedException {
    if (!writer.awaitTermination(millis, TimeUnit.MILLISECONDS) && witness != null) {
      LOG.warn(
          "the witness {} was not written within {} ms: check whether its disk is hung",
          witness.file(),
          millis);
    }
  }

  private void catchUp() {
    if (witness != null) {
      try {
        write(witness, Denials.REPORT); // a wait would hold up the close
        warning.ended("the witness can be written again");
      } catch (IOException e) {
        // The witness is allowed to lag; the next period retries.
        warning.warn("the witness " + witness.file() + " cannot be written", Causes.message(e));
      }
    }
  }

  private void write(WitnessFile file, Denials denials) throws IOException {
    Registry last = latest;
    RegistrySuccessor there = successor;
    LastSeen seen =
        there != null
            ? LastSeen.of(there)
            : file.lastSeen(header, last.epoch(), last.version(), storage);
    // The first call of a record's equals is slow, and the first write delays a failover.
    if (written == null || !seen.equals(written)) {
      written =
          denials.during(
              file.file(),
              () -> {
                file.write(seen);
                return seen;
              });
    }
  }
}
