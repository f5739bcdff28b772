package io.registrar.internal.registrar.commit;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.edit.SoleOperation;
import io.registrar.internal.registrar.outcome.OutcomeFuture;
import io.registrar.internal.registrar.outcome.WaitPolicy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request queued for the writer thread. */
sealed interface Submission {
  /** The caller's future. */
  OutcomeFuture<?> promise();

  /** The number of operations that it counts as in metrics. */
  int operations();

  /**
   * An operation and the future for its outcome.
   *
   * @param <R> the operation's result type
   */
  final class OfOperation<R> implements Submission {
    private final DraftOperation<R> operation;
    private final Principal principal;
    private final OutcomeFuture<Outcome<R>> promise;

    // The result of the latest run. Only the run in the committed batch counts.
    private @Nullable Verdict<R> verdict;

    OfOperation(DraftOperation<R> operation, Principal principal, WaitPolicy waiting) {
      this.operation = operation;
      this.principal = principal;
      this.promise = new OutcomeFuture<>(waiting);
    }

    @Override
    public OutcomeFuture<Outcome<R>> promise() {
      return promise;
    }

    boolean isSole() {
      return operation instanceof SoleOperation;
    }

    Principal principal() {
      return principal;
    }

    /** Runs the operation on an edit and keeps what it decided. */
    Decision decide(Draft edit) {
      try {
        R result =
            Objects.requireNonNull(
                operation.perform(edit),
                "the operation returned null, so nothing was changed; return a result, such as the record");
        edit.end(); // another thread's change must come before the verdict, or throw
        verdict =
            edit.isChanged()
                ? version -> new Outcome.Applied<>(result, version)
                : version -> new Outcome.Unchanged<>(result, version);
        return edit.isChanged() ? Decision.WRITE : Decision.UNCHANGED;
      } catch (Refusal refusal) {
        refuse(refusal.cause(), refusal.getMessage());
        return Decision.REFUSED;
      } catch (RuntimeException fault) {
        fault(fault);
        return Decision.REFUSED;
      } finally {
        edit.end();
      }
    }

    /** Records an unexpected exception or an unstorable edit. The operation has no effect. */
    void fault(RuntimeException thrown) {
      verdict = new Fault<>(thrown);
    }

    void refuse(Refusal.Cause cause, String reason) {
      verdict = version -> new Outcome.Refused<>(cause, reason);
    }

    /**
     * Publishes the outcome at this version to a blocked caller. Delivering the returned future
     * runs its callbacks, so that must be done where it delays no commit.
     */
    OutcomeFuture<?> settle(long version) {
      Verdict<R> decided = Objects.requireNonNull(verdict, "decided before settled");
      if (decided instanceof Fault<R> fault) {
        promise.settleExceptionally(fault.thrown);
      } else {
        promise.settle(decided.at(version));
      }
      return promise;
    }

    @Override
    public int operations() {
      return 1;
    }
  }

  /** A request to confirm that this registrar still leads. */
  final class OfConfirmation implements Submission {
    private final OutcomeFuture<Boolean> promise;

    OfConfirmation(WaitPolicy waiting) {
      promise = new OutcomeFuture<>(waiting);
    }

    @Override
    public OutcomeFuture<Boolean> promise() {
      return promise;
    }

    @Override
    public int operations() {
      return 0;
    }
  }

  /** The effect of running an operation. */
  enum Decision {
    WRITE,
    UNCHANGED,
    REFUSED
  }

  /**
   * An outcome that still lacks its version.
   *
   * @param <R> the operation's result type
   */
  @FunctionalInterface
  interface Verdict<R> {
    Outcome<R> at(long version);
  }

  /**
   * The operation threw an unexpected exception.
   *
   * @param <R> the operation's result type
   */
  record Fault<R>(RuntimeException thrown) implements Verdict<R> {
    @Override
    public Outcome<R> at(long version) {
      throw thrown;
    }
  }
}
