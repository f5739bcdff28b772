package io.registrar.simulation;

import io.registrar.simulation.kernel.Hooks;
import io.registrar.simulation.kernel.Scheduler;
import io.registrar.simulation.kernel.Threads;
import io.registrar.simulation.kernel.VirtualProcess;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One seed's simulation: its time, its random choices, its events, and its first broken promise.
 * Times are nanoseconds of true time.
 */
public final class Run {
  public static final long MS = 1_000_000;
  public static final long SECOND = 1000 * MS;
  public static final long MINUTE = 60 * SECOND;

  private static final int EVENTS_KEPT = 40;
  private static final Map<String, Long> SEEN = new TreeMap<>();
  private static @Nullable Run current;

  public final Scheduler scheduler;
  public final Path directory;
  public final Options options;

  /** The process of the clients, the operators and the faults, to which nothing happens. */
  public final VirtualProcess outside;

  private final Deque<Event> events = new ArrayDeque<>();
  private @Nullable String broken;

  public interface Task {
    void run() throws Exception;
  }

  public interface Play {
    void in(Run run) throws Exception;
  }

  private record Event(long at, String where, String what) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%12.6f %-24s %s", at / 1e9, where, what);
    }
  }

  public Run(long seed, Threads threads, Path directory, Options options) {
    this.scheduler = new Scheduler(seed, threads);
    this.outside = new VirtualProcess(scheduler, "outside");
    this.directory = directory;
    this.options = options;
  }

  public static Run current() {
    return Objects.requireNonNull(current);
  }

  /** Returns when the play has ended, or a promise is broken. */
  public void play(Play play) {
    current = this;
    start(
        outside,
        "scenario",
        () -> {
          play.in(this);
          scheduler.stop();
        });
    scheduler.run();
  }

  public long now() {
    return scheduler.now();
  }

  public static Instant instant(long time) {
    return Instant.ofEpochSecond(Scheduler.EPOCH_SECOND, time);
  }

  /** See {@link Scheduler#after}. */
  public void after(long delay, Runnable action) {
    scheduler.after(delay, action);
  }

  public static void sleep(long nanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanos);
  }

  /** Looks once a second. */
  public static void until(BooleanSupplier done) throws InterruptedException {
    while (!done.getAsBoolean()) {
      sleep(SECOND);
    }
  }

  public Thread start(VirtualProcess process, String name, Task task) {
    Runnable body =
        () -> {
          try {
            task.run();
          } catch (Exception e) {
            throw new CompletionException(e);
          }
        };
    return process.start(new Thread(body, name));
  }

  public int below(int bound) {
    return scheduler.random.nextInt(bound);
  }

  public boolean oneIn(int times) {
    return below(times) == 0;
  }

  /** See {@link Scheduler#between}. */
  public long between(long least, long most) {
    return scheduler.between(least, most);
  }

  @SafeVarargs
  public final <T> T any(T... choices) {
    return choices[below(choices.length)];
  }

  public <T> T anyOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /** Counts an event, and adds it to the hash and the trace. */
  public void note(String kind, Object details) {
    String words = String.valueOf(details);
    scheduler.mix(kind.hashCode() * 31L + words.hashCode());
    count(kind);
    trace(kind + " " + words);
  }

  public void count(String kind) {
    if (options.has("seen")) {
      SEEN.merge(kind, 1L, Long::sum);
    }
  }

  /** For words that may differ between two runs of a seed, such as a path. */
  public void trace(String words) {
    VirtualProcess in = VirtualProcess.current();
    Event event =
        new Event(now(), in == null ? "" : in.name + " " + Thread.currentThread().getName(), words);
    if (options.has("trace")) {
      System.out.println(event);
    }
    if (broken == null) {
      events.add(event);
      if (events.size() > EVENTS_KEPT) {
        events.remove();
      }
    }
  }

  /** Ends the run unless the promise holds. */
  public void check(boolean holds, Promise promise, @Nullable Object... facts) {
    if (!holds && broken == null) {
      Hooks.beginAtomic(); // a fact's text may come from the product
      broken = promise.words() + ", at " + now() / MS / 1e3 + " s: " + Arrays.toString(facts);
      scheduler.stop();
      Hooks.endAtomic();
    }
  }

  public static void threadFailed(Thread thread, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
    cause = cause == null ? failure : cause;
    current()
        .check(
            false, Promise.NO_THREAD_FAILS, thread.getName(), cause, where(cause.getStackTrace()));
  }

  /** The frames of the product and the simulation. */
  public static List<String> where(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(
            it ->
                it.getClassName().startsWith("io.registrar")
                    && !it.getClassName().contains(".kernel."))
        .map(it -> it.getFileName() + ":" + it.getLineNumber())
        .toList();
  }

  public Optional<String> broken() {
    return Optional.ofNullable(broken);
  }

  public String lastEvents() {
    return events.stream().map(Event::toString).collect(Collectors.joining("\n"));
  }

  /** How often each kind of event has happened, in all runs with {@code --seen}. */
  public static Map<String, Long> seen() {
    return SEEN;
  }
}
