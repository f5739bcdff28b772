package io.registrar.internal.outcome;

import io.registrar.RegistrarObserver;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs an observer's exceptions so that they cannot affect the registrar. */
public record LoggedObserver(RegistrarObserver inner) implements RegistrarObserver {
  private static final Logger LOG = LoggerFactory.getLogger(LoggedObserver.class);

  /** Wraps the observer unless it is already wrapped. */
  public static RegistrarObserver of(RegistrarObserver observer) {
    return observer instanceof LoggedObserver ? observer : new LoggedObserver(observer);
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
      callback.run();
    } catch (Throwable fault) {
      LOG.error("the observer {} failed; the registrar continues", inner, fault);
    }
  }
}
