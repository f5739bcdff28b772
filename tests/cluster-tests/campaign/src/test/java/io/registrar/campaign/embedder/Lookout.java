package io.registrar.campaign.embedder;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.registrar.campaign.cluster.Moment;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Sees the moments for which the product has no callback, in its log and in its threads. */
final class Lookout extends AppenderBase<ILoggingEvent> {
  private static final String ELECTED = "{} was elected";
  private static final String TRUNCATED = "truncated the log below position {}";
  private static final String SNAPSHOT_THREAD = "log-snapshots";
  private static final String SNAPSHOT_METHOD = "compact";

  private static final Map<String, Moment> LINES =
      Map.of(
          ELECTED, Moment.LEASE_WON,
          TRUNCATED, Moment.SNAPSHOT_ENDED);

  private final Consumer<Moment> out;

  Lookout(Consumer<Moment> out) {
    this.out = out;
  }

  void readLog() {
    Logger product = (Logger) LoggerFactory.getLogger("io.registrar");
    setContext(product.getLoggerContext());
    start();
    product.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent line) {
    Moment moment = LINES.get(String.valueOf(line.getMessage()));
    if (moment != null) {
      out.accept(moment);
    }
  }

  /** Only on request, because each look at a stack stops all threads. */
  void awaitSnapshot(Duration patience) {
    List<Thread> writers =
        Thread.getAllStackTraces().keySet().stream()
            .filter(it -> it.getName().startsWith(SNAPSHOT_THREAD))
            .toList();
    for (Deadline end = Deadline.after(patience); !end.hasPassed(); ) {
      if (writers.stream()
          .flatMap(it -> Stream.of(it.getStackTrace()))
          .anyMatch(frame -> frame.getMethodName().equals(SNAPSHOT_METHOD))) {
        out.accept(Moment.SNAPSHOT_BEGUN);
        return;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }
}
