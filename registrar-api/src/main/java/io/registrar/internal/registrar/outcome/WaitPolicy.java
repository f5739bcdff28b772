package io.registrar.internal.registrar.outcome;

import io.registrar.internal.base.thread.Patience;
import io.registrar.internal.registrar.calls.ForeignCalls;
import java.util.concurrent.locks.ReentrantLock;

/**
 * What decides how a thread may wait for one registrar.
 *
 * @param spinner for an ordinary caller
 * @param callbacks whose thread must not wait for its own queue
 * @param writerLock whose holder cannot wait at all
 */
public record WaitPolicy(Patience spinner, Callbacks callbacks, ReentrantLock writerLock) {
  public WaitPolicy(ForeignCalls calls) {
    this(new Patience(), new Callbacks(calls), new ReentrantLock());
  }

  /**
   * @throws IllegalStateException if the current thread is deciding or committing
   */
  public void requirePossible() {
    if (writerLock.isHeldByCurrentThread()) {
      throw new IllegalStateException(
          "an operation or a RegistrarObserver must not wait for its registrar, which commits"
              + " nothing until it has returned; wait on another thread, or, to combine operations,"
              + " call the other one's perform(edit)");
    }
  }
}
