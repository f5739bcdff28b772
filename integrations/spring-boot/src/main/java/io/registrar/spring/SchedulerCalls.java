package io.registrar.spring;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.support.DelegatingErrorHandlingRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** Finds out what Spring does not tell a scheduled method: who calls it, and in which zone. */
final class SchedulerCalls {
  private static final Logger LOG = LoggerFactory.getLogger(SchedulerCalls.class);

  private SchedulerCalls() {}

  /**
   * Whether a scheduler has made this thread's innermost call of the proxy. It has not if another
   * scheduled method calls, or if a program runs the scheduler's task by hand.
   */
  static boolean isCalling(Object proxy) {
    String called = proxy.getClass().getName();
    List<String> callers =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .map(StackWalker.StackFrame::getClassName)
                        .dropWhile(it -> !it.equals(called))
                        .skip(1)
                        .toList());
    return callers.indexOf(ScheduledMethodRunnable.class.getName()) == 0
        && callers.contains(DelegatingErrorHandlingRunnable.class.getName());
  }

  /**
   * The zone of the scheduler that would run this task; empty if it does not tell. Spring's router
   * hides the scheduler's clock, but shows it to a trigger that never fires.
   */
  static Optional<ZoneId> zoneOf(TaskScheduler scheduler, ScheduledMethodRunnable task) {
    AtomicReference<ZoneId> zone = new AtomicReference<>();
    try {
      var unused =
          scheduler.schedule(
              task,
              context -> {
                zone.set(context.getClock().getZone());
                return null;
              });
    } catch (RuntimeException e) { // as from one that has stopped, which must not fail the call
      LOG.debug("cannot ask the scheduler of {} for its zone", task, e);
    }
    return Optional.ofNullable(zone.get());
  }
}
