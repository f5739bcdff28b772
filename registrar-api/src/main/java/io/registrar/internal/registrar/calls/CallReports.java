package io.registrar.internal.registrar.calls;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.Reports;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the stacks of blocked calls, and remembers the places that have lately thrown. */
final class CallReports {
  private static final Logger LOG = LoggerFactory.getLogger(CallReports.class);
  private static final Duration REMINDER = Duration.ofMinutes(1);

  /** Many threads may be stuck in one place, and the stacks of the first few are enough. */
  private static final int STACKS_OF_A_PLACE = 3;

  private final Map<CallSite, Failure> failures = new ConcurrentSkipListMap<>();
  final Map<Object, String> failedTasks = new ConcurrentHashMap<>(); // what each last run threw
  private Map<Stuck, Duration> loggedAt = Map.of(); // confined to the timer

  private record Failure(String type, Deadline forgotten) {}

  private record Stuck(CallSite place, Thread thread) {}

  /** Logs the calls that are new among the blocked, or due for a reminder, or have returned. */
  void update(List<ForeignCall> blocked) {
    Map<Stuck, Duration> before = loggedAt;
    Map<Stuck, Duration> now = new HashMap<>();
    for (ForeignCall call : blocked) {
      Stuck stuck = new Stuck(call.place(), call.thread());
      long others = now.keySet().stream().filter(it -> it.place() == call.place()).count();
      if (others < STACKS_OF_A_PLACE && !now.containsKey(stuck)) {
        Duration last = before.get(stuck);
        now.put(stuck, last != null && !call.hasLasted(last.plus(REMINDER)) ? last : log(call));
      }
    }
    loggedAt = now;
    for (Stuck stuck : before.keySet()) {
      if (!now.containsKey(stuck)) {
        Reports.add(() -> LOG.info("the call of {} that was blocked has returned", stuck.place));
      }
    }
  }

  private Duration log(ForeignCall call) {
    Throwable where = Daemons.whereIs(call.thread(), call.lasted().toSeconds());
    String words = call.describe();
    Reports.add(() -> LOG.warn(words, where));
    return call.lasted();
  }

  /** The failure's message is not kept, since it may quote a record. */
  void threw(CallSite place, Throwable failure) {
    Deadline forgotten = Deadline.after(REMINDER.plus(CallVerdict.BLOCKED_AFTER));
    failures.put(place, new Failure(failure.getClass().getName(), forgotten));
  }

  Stream<String> thrown() {
    List<String> tasks =
        failedTasks.entrySet().stream()
            .map(
                it ->
                    CallSite.PERIODIC_TASK
                        + " has thrown "
                        + it.getValue()
                        + " in its last run: "
                        + it.getKey())
            .sorted()
            .toList();
    return Stream.concat(
        tasks.stream(),
        failures.entrySet().stream()
            .filter(it -> !it.getValue().forgotten.hasPassed())
            .filter(it -> it.getKey() != CallSite.PERIODIC_TASK || tasks.isEmpty())
            .map(it -> it.getKey() + " has thrown " + it.getValue().type));
  }
}
