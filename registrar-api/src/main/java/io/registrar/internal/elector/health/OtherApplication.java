package io.registrar.internal.elector.health;

import io.registrar.internal.base.value.MasterIds;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.registrar.recovery.SoleApplication;
import io.registrar.record.MasterInfo;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns or objects while the registry's last leader names another application than this master
 * does.
 */
public final class OtherApplication {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);
  private static final Set<Trouble.Kind> OF_A_START =
      EnumSet.of(
          Trouble.Kind.NO_ADDRESS,
          Trouble.Kind.NOT_REACHED,
          Trouble.Kind.NO_COPY,
          Trouble.Kind.STORAGE_CLOSED);
  private static final Logger LOG = LoggerFactory.getLogger(OtherApplication.class);

  private final Optional<String> own;
  private final SoleApplication sole;
  private final LocalCopy copy;

  /**
   * The warning as of the last {@link #logIfNew}, whose thread owns it; empty if there was none.
   */
  private Optional<String> logged = Optional.empty();

  OtherApplication(MasterInfo self, SoleApplication sole, LocalCopy copy) {
    this.sole = sole;
    this.own = MasterIds.applicationOf(self.id());
    this.copy = copy;
  }

  /** Does not block. */
  Optional<String> warning() {
    return own.flatMap(
        name ->
            copy.last()
                .filter(any -> objection().isEmpty())
                .flatMap(it -> SoleApplication.lastLeaderOf(it.registry().records()))
                .filter(other -> !other.equals(name))
                .map(other -> words(name, other)));
  }

  /** Why this master must not use its registry. Does not block. */
  Optional<String> objection() {
    return sole.equals(SoleApplication.NONE)
        ? Optional.empty()
        : copy.last().flatMap(it -> sole.objectionTo(it.registry().records()));
  }

  /** Waits while the master starts and has no copy, and throws the objection if there is one. */
  public void requireNone(Supplier<Standing> standing) {
    Deadline end = Deadline.after(LONGEST_WAIT);
    while (!sole.equals(SoleApplication.NONE)
        && copy.last().isEmpty()
        && standing.get().trouble().map(it -> OF_A_START.contains(it.kind())).orElse(true)
        && !end.hasPassed()
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    objection()
        .ifPresent(
            why -> {
              throw new IllegalStateException(why);
            });
  }

  /** Logs the warning if it has changed. One thread calls this periodically. */
  void logIfNew() {
    Optional<String> now = objection().or(this::warning);
    if (!now.equals(logged)) {
      now.ifPresent(LOG::warn);
    }
    logged = now;
  }

  private static String words(String own, String other) {
    return "this master belongs to the application '"
        + own
        + "', but its registry's leader belongs to '"
        + other
        + "', so the two act as one cluster. To separate them, give one a registry of its own:"
        + " registrar.name in Spring Boot, or else ElectorBuilder.name. A new name is an empty"
        + " registry, so give it a new work directory too; 'registrar snapshot save' and 'restore'"
        + " take records along. If they share it on purpose, give both the same registrar.application";
  }
}
