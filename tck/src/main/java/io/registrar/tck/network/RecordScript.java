package io.registrar.tck.network;

import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.ObservedFeed;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.ObservedSession;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The script of the calls that write or read records. */
final class RecordScript implements TrialScript {
  /** More than a feed must keep, so that a short journal wraps. */
  private static final int MANY = 110;

  private static final Floor FLOOR = new Floor(7, 50);

  private final ObservedRegistry registry;
  private final Combination combination;
  private final SpiCall call;
  private final Storage far;
  private final Storage near;
  private final List<ObservedSession> sessions = new CopyOnWriteArrayList<>();
  private volatile @Nullable ObservedSession holder;
  private volatile @Nullable ObservedSession own;
  private volatile @Nullable ObservedFeed feed;
  private volatile @Nullable ObservedFeed bystander;
  private volatile long committed;

  /**
   * A script on two storages of one fresh registry.
   *
   * @param far makes the call, through the proxy
   * @param near reaches the engine directly
   */
  RecordScript(ObservedRegistry registry, Combination combination, Storage far, Storage near) {
    this.registry = registry;
    this.combination = combination;
    this.call = combination.call();
    this.far = far;
    this.near = near;
  }

  @Override
  public void prepare() {
    if (call == SpiCall.FIRST_ACQUIRE) {
      return;
    }
    boolean follows = SpiCall.FEED_LIVE.to(SpiCall.MERGED_LARGE).contains(call);
    holder = lead(near, Floor.NONE);
    commitNear(follows || call.isACommit() ? BatchKind.SMALL : call.size());
    if (follows) {
      prepareFeed();
    } else if (call == SpiCall.COMMIT_AFTER_FLOOR) {
      own = lead(far, FLOOR);
    } else if (SpiCall.COMMIT.to(SpiCall.CONFIRM_FENCED).contains(call)) {
      ObservedSession session = lead(far, Floor.NONE);
      own = session;
      // Leaves behind what a backend remembers of its last commit.
      session.commit(BatchKind.SMALL, PATIENT);
      if (call == SpiCall.CONFIRM_FENCED) {
        holder = lead(near, Floor.NONE);
      } else if (call.isACommit() && combination.meanwhile() != Meanwhile.MANY_COMMITS) {
        prepareBystander();
      }
    } else {
      // Leaves behind what a backend may cache, and makes it stale.
      registry.read(far, PATIENT);
      commitNear(BatchKind.SMALL);
    }
  }

  /** What a struck commit leaves for feeds may be wrong, although its records are right. */
  private void prepareBystander() {
    if (near.capabilities().contains(Capability.CHANGES)) {
      bystander = new ObservedFeed(registry, near, ObservedFeed.Kind.EACH_COMMIT, near, PATIENT);
    } else if (near instanceof MergedChanges) {
      bystander = new ObservedFeed(registry, near, ObservedFeed.Kind.MERGED, near, PATIENT);
    }
  }

  private void prepareFeed() {
    boolean merged = call.compareTo(SpiCall.MERGED_LIVE) >= 0;
    ObservedFeed.Kind kind = merged ? ObservedFeed.Kind.MERGED : ObservedFeed.Kind.EACH_COMMIT;
    ObservedFeed follower = new ObservedFeed(registry, far, kind, near, PATIENT);
    feed = follower;
    commitNear(call.size());
    if (isLive()) {
      follower.mustReach(committed, call.size(), PATIENT);
    } else {
      commitNear(BatchKind.SMALL);
      commitNear(BatchKind.SMALL);
    }
  }

  private boolean isLive() {
    return call == SpiCall.FEED_LIVE || call == SpiCall.MERGED_LIVE;
  }

  @Override
  public Duration timeout() {
    // Long enough to connect again and resolve a lost reply, where that is possible.
    return combination.fate().cutsOff() ? BRIEF : BRIEF.multipliedBy(feed == null ? 6 : 2);
  }

  @Override
  public void call() {
    call(timeout());
  }

  private void call(Duration timeout) {
    ObservedSession session = own;
    ObservedFeed follower = feed;
    if (follower != null) {
      for (int n = 0; isLive() && n < 2; n++) {
        commitAsHolder();
      }
      follower.follow(committed, timeout);
    } else if (session != null && call.isACommit()) {
      session.commit(call.size(), timeout);
    } else if (session != null) {
      session.confirm(timeout);
    } else if (call == SpiCall.READ_HEAD) {
      registry.readHead(far, timeout);
    } else if (call == SpiCall.READ_PAGES || call == SpiCall.READ_LARGE_VALUES) {
      registry.read(far, timeout);
    } else {
      Floor floor = call == SpiCall.ACQUIRE_PAGES ? FLOOR : Floor.NONE;
      registry.acquire(far, floor, timeout).ifPresent(sessions::add);
    }
  }

  @Override
  public void interfere() {
    switch (combination.meanwhile()) {
      case NOTHING -> {}
      case HOLDER_COMMITS -> commitAsHolder();
      case RIVAL_ACQUIRES, THEN_RIVAL_ACQUIRES -> holder = lead(near, Floor.NONE);
      case RIVAL_COMMITS, THEN_RIVAL_COMMITS -> {
        holder = lead(near, Floor.NONE);
        commitNear(feed == null ? call.size() : BatchKind.SMALL);
      }
      case MANY_COMMITS -> {
        holder = lead(near, Floor.NONE);
        Deadline enough = Deadline.after(Duration.ofSeconds(1));
        for (int n = 0; n < MANY && (n < 5 || !enough.hasPassed()); n++) {
          commitNear(BatchKind.SMALL);
        }
      }
      case CLOSED -> registry.close(far);
      case THEN_GOES_ON -> {
        ObservedSession session = own;
        if (session != null && session.hasEnded()) {
          registry.acquire(far, Floor.NONE, BRIEF).ifPresent(sessions::add);
        } else {
          call(BRIEF);
        }
      }
    }
  }

  @Override
  public Duration standstill() {
    Meanwhile meanwhile = combination.meanwhile();
    if (meanwhile == Meanwhile.CLOSED) {
      // It may wait for the call.
      return BRIEF.dividedBy(20);
    }
    // A holder that stands in a commit must not block an acquire (3.4); other calls may.
    boolean suspended = call.isACommit() && combination.fate().harm == Fate.Harm.WAITS;
    return BRIEF.multipliedBy(suspended && meanwhile.acquiresDuringTheCall() ? 25 : 2);
  }

  @Override
  public void judge() {
    // Before anybody commits again, which could hide what a late request has done.
    registry.read(near, PATIENT);
    for (ObservedSession session : sessions) {
      // Either may be the first to meet the fence.
      if (combination.exchange().number() % 2 == 0) {
        session.confirm(BRIEF);
      }
      session.commit(BatchKind.SMALL, BRIEF);
      session.confirm(BRIEF);
    }
    holder = lead(near, Floor.NONE);
    commitNear(BatchKind.SMALL);
    ObservedFeed unharmed = bystander;
    if (unharmed != null) {
      unharmed.mustReach(committed, call.size(), PATIENT);
    }
    if (!registry.isClosed(far)) {
      ObservedFeed follower = feed;
      if (follower != null) {
        follower.mustReach(committed, call.size(), PATIENT);
      }
      // A reply that was left on a connection would be taken for one of these.
      if (far instanceof HeadLookup) {
        registry.readHead(far, BRIEF);
      }
      registry.read(far, BRIEF);
    }
    registry.mustBeExplained(near, PATIENT);
  }

  private ObservedSession lead(Storage storage, Floor floor) {
    ObservedSession session =
        ObservedRegistry.patiently(
            "3.4", "an acquire", PATIENT, () -> registry.acquire(storage, floor, PATIENT));
    sessions.add(session);
    return session;
  }

  /** One try, by a session that may have been fenced. */
  private void commitAsHolder() {
    ObservedSession session = holder;
    if (session != null) {
      session.commit(BatchKind.SMALL, PATIENT).ifPresent(version -> committed = version);
    }
  }

  /** Commits until one is acknowledged, with a new session if need be. */
  private void commitNear(BatchKind kind) {
    committed =
        ObservedRegistry.patiently(
            "7.3",
            "a commit",
            PATIENT.multipliedBy(2),
            () -> {
              ObservedSession session = holder;
              if (session == null || session.hasEnded()) {
                session = lead(near, Floor.NONE);
                holder = session;
              }
              return session.commit(kind, PATIENT);
            });
  }
}
