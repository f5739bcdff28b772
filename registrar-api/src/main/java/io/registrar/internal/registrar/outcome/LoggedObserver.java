package io.registrar.internal.registrar.outcome;

import io.registrar.RegistrarObserver;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches an observer's calls, and logs its exceptions so that they cannot affect the registrar.
 */
public final class LoggedObserver implements RegistrarObserver {
  private static final Logger LOG = LoggerFactory.getLogger(LoggedObserver.class);

  private final RegistrarObserver inner;
  private final ForeignCalls calls;
  private final DeduplicatedWarning failure = new DeduplicatedWarning(LOG);

  private LoggedObserver(RegistrarObserver inner, ForeignCalls calls) {
    this.inner = inner;
    this.calls = calls;
  }

  /** Wraps the observer, in place of any earlier wrapper. */
  public static RegistrarObserver of(RegistrarObserver observer, ForeignCalls calls) {
    RegistrarObserver bare = observer instanceof LoggedObserver logged ? logged.inner : observer;
    return bare == NONE ? bare : new LoggedObserver(bare, calls);
  }

  @Override
  public void recovered(Duration fetch, long records, long bytes) {
    callSafely(() -> inner.recovered(fetch, records, bytes));
  }

  @Override
  public void answered(BatchReport report) {
    callSafely(() -> inner.answered(report));
  }

  @Override
  public void failed(Failure failure, int operations) {
    callSafely(() -> inner.failed(failure, operations));
  }

  private void callSafely(Runnable callback) {
    try {
      calls.run(CallSite.OBSERVER, callback);
    } catch (Throwable fault) {
      failure.warn("the observer " + inner + " failed; the registrar continues", fault);
    }
  }
}
