package io.registrar.internal.elector.loop;

import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.spi.Leadership;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a lease's calls if they block or throw. If resigning fails, the lease just expires. */
record WatchedLeadership(Leadership inner, ForeignCalls calls) implements Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedLeadership.class);
  private static final Duration RESIGNS_WITHIN = Duration.ofSeconds(5);

  @Override
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    return calls.make(CallSite.ELECTION, timeout, () -> inner.awaitEnd(timeout));
  }

  @Override
  public void resign() {
    try {
      calls.run(CallSite.ELECTION, RESIGNS_WITHIN, inner::resign);
    } catch (RuntimeException e) {
      LOG.error("the lease could not be given up", e);
    }
  }

  @Override
  public Optional<String> whyLost() {
    return calls.make(CallSite.DIAGNOSIS, Duration.ZERO, inner::whyLost);
  }
}
