package io.registrar.tck;

import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.fault.internal.CallTime;
import io.registrar.tck.fault.internal.CallWatch;
import io.registrar.tck.fault.internal.HangEvidence;
import io.registrar.tck.fault.internal.Judged;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.Finding;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a suspended session holder does not block a takeover (rule 3.4). On an overloaded
 * machine, a late takeover is retried to distinguish a held lock from load.
 */
final class StoppedHolders {
  /** The maximum number of takeovers. Only some suspensions catch the holder in a transaction. */
  private static final int MOST = 20;

  private static final String TAKEOVER = "a takeover from a stopped holder";

  /** Ends the search before the timeout of the test does. */
  private final Deadline search = Deadline.after(Duration.ofMinutes(7));

  private final HangEvidence evidence = new HangEvidence();
  private final Duration limit;
  private final RetryBudget.Call<StorageSession> acquire;
  private final Supplier<CallWatch> watch;
  private int takeovers;
  private @Nullable AssertionError blocked;

  /** Lets the stopped holder go on. */
  interface Resumption {
    void resume() throws Exception;
  }

  StoppedHolders(Duration limit, RetryBudget.Call<StorageSession> acquire) {
    this(limit, acquire, MachineLoad::watch);
  }

  StoppedHolders(
      Duration limit, RetryBudget.Call<StorageSession> acquire, Supplier<CallWatch> watch) {
    this.limit = limit;
    this.acquire = acquire;
    this.watch = watch;
  }

  /** The later session; empty if it did not come in time, and the holder has been resumed. */
  Optional<StorageSession> takeOver(Resumption holder) throws Exception {
    takeovers++;
    CallWatch load = watch.get();
    StorageSession later = null;
    UnavailableException refusal = null;
    CallTime time;
    do {
      try {
        later = acquire.make();
      } catch (UnavailableException e) {
        if (refusal == null && load.starvation().isEmpty()) {
          throw judged(late(load.timeOf(TAKEOVER, limit), e));
        } else if (!hasTime()) {
          blocked = late(load.timeOf(TAKEOVER, limit), e);
          mustNotHaveBlocked();
        }
        refusal = e;
      }
      time = load.timeOf(TAKEOVER, limit);
    } while (later == null && !time.isOverTwiceItsLimit());
    if (later != null && !time.isOverTwiceItsLimit()) {
      if (refusal != null) {
        blocked = late(time, refusal);
      }
      return Optional.of(later);
    }
    AssertionError late = late(time, refusal);
    blocked = late;
    if (refusal == null && load.starvation().isEmpty()) {
      throw judged(late);
    }
    holder.resume();
    Optional<String> proof = evidence.add(time, timeWithoutFault());
    if (proof.isPresent()) {
      // Without a cause, so that load does not excuse it again.
      Finding hang = new Finding("3.4", proof.get());
      hang.addSuppressed(late);
      throw hang;
    }
    return Optional.empty();
  }

  /** Whether a takeover was late, and further ones may still show why. */
  boolean needAnother() {
    return blocked != null && takeovers < MOST && hasTime();
  }

  /** Leaves the test without a verdict if a takeover was late, and no hang was proved. */
  void mustNotHaveBlocked() {
    if (blocked != null) {
      // The load may have passed since, and the failure would then be taken for the storage's.
      MachineTooBusy busy = new MachineTooBusy(blocked.getMessage() + "; repeat the test");
      busy.addSuppressed(blocked);
      throw busy;
    }
  }

  private boolean hasTime() {
    return search.left().compareTo(limit.multipliedBy(3)) > 0;
  }

  private Duration timeWithoutFault() throws StorageException {
    CallWatch call = watch.get();
    acquire.make();
    return call.timeOf("a takeover", limit).took();
  }

  private static Judged judged(AssertionError late) {
    return new Judged(String.valueOf(late.getMessage()), late);
  }

  private static AssertionError late(CallTime time, @Nullable UnavailableException refusal) {
    Finding late = new Finding("3.4", time + (refusal == null ? "" : "; it said " + refusal));
    late.initCause(new TooLate(time));
    return late;
  }
}
