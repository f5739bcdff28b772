package io.registrar.tck.network;

import static io.registrar.tck.network.TrialScript.LONG_TIMEOUT;

import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.Leadership;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.ObservedSession;
import java.time.Duration;
import java.util.Optional;

/** The kinds of call that have a timeout, and how a fresh registry is prepared for each. */
enum TimedCall {
  OPEN("open"),
  ACQUIRE("acquire"),
  COMMIT("commit"),
  CONFIRM("confirm"),
  READ("read"),
  PAGE("a snapshot's next"),
  READ_HEAD("readHead"),
  CLOCK("clockElsewhere"),
  FEED("a feed's next"),
  MERGED_FEED("a merged feed's next"),
  CAMPAIGN("campaign"),
  LEADER("leader"),
  DEPOSE("depose"),
  IDLE_FEED("an idle feed's next"),
  IDLE_MERGED_FEED("an idle merged feed's next"),
  CAMPAIGN_IN_VAIN("campaign while another leads");

  static final Candidate FAR = new Candidate("far", "http://127.0.0.1:1");
  private static final Candidate RIVAL = new Candidate("rival", "http://127.0.0.1:2");

  private final String words;

  TimedCall(String words) {
    this.words = words;
  }

  boolean isOfferedBy(Storage storage) {
    return switch (this) {
      case READ_HEAD -> storage.headLookup().isPresent();
      case FEED, IDLE_FEED -> storage.capabilities().contains(Capability.CHANGES);
      case MERGED_FEED, IDLE_MERGED_FEED -> storage.mergedFeed().isPresent();
      case CAMPAIGN, LEADER, DEPOSE, CAMPAIGN_IN_VAIN ->
          storage.capabilities().contains(Capability.ELECTION);
      default -> true;
    };
  }

  /** Whether the call uses up its timeout on a healthy network too. */
  boolean waits() {
    return compareTo(IDLE_FEED) >= 0;
  }

  /** Returns the call, ready to be made on the far storage. */
  Part.Body prepare(Stage stage, Duration timeout) throws StorageException {
    if (this == OPEN) {
      stage.near().close();
      return () -> stage.openFar(timeout);
    }
    Storage far = stage.far();
    return prepare(stage, far, filled(stage), timeout);
  }

  /** The same, for a registry that is {@link #filled} already. */
  Part.Body prepare(Stage stage, Storage far, ObservedSession session, Duration timeout)
      throws StorageException {
    return switch (this) {
      case OPEN -> throw new IllegalStateException("an open has no storage yet");
      case ACQUIRE -> () -> far.acquire("tck", Floor.NONE, timeout);
      case COMMIT -> () -> session.commit(BatchKind.SMALL, timeout);
      case CONFIRM -> () -> session.confirm(timeout);
      case READ -> () -> far.read(timeout);
      case PAGE -> nextPage(far.read(timeout), stage.proxy.injector);
      case READ_HEAD -> () -> far.headLookup().orElseThrow().readHead(timeout);
      case CLOCK -> () -> far.clockElsewhere(timeout);
      case FEED, MERGED_FEED, IDLE_FEED, IDLE_MERGED_FEED -> {
        ChangeFeed feed = feed(far, session);
        yield () -> feed.next(timeout);
      }
      case CAMPAIGN -> () -> far.election().campaign(FAR, timeout);
      case LEADER -> {
        electRival(stage);
        yield () -> far.election().leader(timeout);
      }
      case DEPOSE -> {
        Optional<String> rival = stage.near().election().identify(electRival(stage));
        yield rival.isEmpty()
            ? () -> {}
            : () -> far.election().depose(rival.get(), Duration.ZERO, timeout);
      }
      case CAMPAIGN_IN_VAIN -> {
        electRival(stage);
        yield () -> far.election().campaign(FAR, timeout);
      }
    };
  }

  /** Acquires the far storage, and commits what the call needs. */
  ObservedSession filled(Stage stage) {
    return committed(stage, this == PAGE ? BatchKind.MANY_KEYS : BatchKind.SMALL);
  }

  /** Fails unless the far storage acquires, commits and reads correctly after this call. */
  void mustHaveLeftItWorking(Stage stage) {
    // An open may leave no storage, and a commit in doubt one that must be reopened.
    if (this != OPEN && this != COMMIT) {
      committed(stage, BatchKind.SMALL);
      stage.registry.mustBeExplained(stage.far(), LONG_TIMEOUT);
    }
  }

  private static ObservedSession committed(Stage stage, BatchKind size) {
    return ObservedRegistry.patiently(
        "7.3",
        "a commit",
        LONG_TIMEOUT,
        () ->
            stage
                .registry
                .acquire(stage.far(), Floor.NONE, LONG_TIMEOUT)
                .filter(session -> session.commit(size, LONG_TIMEOUT).isPresent()));
  }

  private ChangeFeed feed(Storage far, ObservedSession session) throws StorageException {
    long version;
    try (Snapshot snapshot = far.read(LONG_TIMEOUT)) {
      version = snapshot.version();
    }
    if (!waits()) {
      session.commit(BatchKind.SMALL, LONG_TIMEOUT);
    }
    return this == FEED || this == IDLE_FEED
        ? far.changes(version)
        : far.mergedFeed().orElseThrow().mergedChanges(version);
  }

  /** Each {@code next} has the whole timeout, so reading stops after the first that sends. */
  private static Part.Body nextPage(Snapshot snapshot, FaultInjector counter) {
    return () -> {
      boolean more = true;
      while (more) {
        more = snapshot.next().isPresent() && counter.requests() == 0;
      }
    };
  }

  private static Leadership electRival(Stage stage) {
    return new ObservedElection(stage.registry).mustWin(stage.near(), RIVAL).leadership();
  }

  @Override
  public String toString() {
    return words;
  }
}
