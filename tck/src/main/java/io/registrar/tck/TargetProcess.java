package io.registrar.tck;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.registrar.spi.Candidate;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.internal.TooLate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] A process that runs commands against a registry, one per line: {@code open}, {@code
 * acquire}, {@code commit N}, {@code stream N} (N, N+1, ... until one fails), {@code hold N} (the
 * same, and no new acquire after an unknown outcome), {@code race N COUNT} (acquire before each of
 * N, N+2, ..., and again where another was faster), {@code follow N} (stream, and print change
 * events instead of acknowledgements), {@code confirm}, {@code campaign}, {@code await-end MILLIS},
 * {@code resign} (unanswered), {@code read}, {@code release} (closes the session), {@code close}.
 * Each call is answered by a line, a failed one by {@code failed}, the exception's simple name and
 * its message. Exits at the end of its input.
 *
 * @hidden
 */
public final class TargetProcess {
  /** How many shared records its batches write. */
  static final int SHARED_RECORDS = 20;

  private static final long LONGEST_STEP_ASIDE_MILLIS = 1024;

  private final Markers markers = new Markers(SHARED_RECORDS);
  private final StorageTarget target;
  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private @Nullable SteadyStorage storage;
  private @Nullable SteadySession session;
  private Optional<Leadership> won = Optional.empty();

  private TargetProcess(StorageTarget target) {
    this.target = target;
  }

  /**
   * Runs commands for one registry.
   *
   * @param arguments a target, as {@link StorageTarget} writes it
   */
  public static void main(String[] arguments) throws Exception {
    TargetProcess process = new TargetProcess(StorageTarget.fromArguments(List.of(arguments)));
    BufferedReader commands =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = commands.readLine(); line != null; line = commands.readLine()) {
      process.obey(line.split(" "));
    }
    // The parent is gone; remaining threads must not keep this process alive.
    Runtime.getRuntime().halt(0);
  }

  /**
   * Sends such a process a command, and waits for the answer.
   *
   * @param beginning of the answer
   * @throws AssertionError as soon as the process reports a failure
   */
  static String tell(ChildJvm process, String command, String beginning)
      throws IOException, InterruptedException {
    process.send(command);
    return next(process, beginning);
  }

  /** The next answer; fails as soon as the process reports a failure. */
  static String next(ChildJvm process, String beginning) throws InterruptedException {
    String line = process.readLine();
    // Ignore the storage's own output, such as its log.
    while (!line.startsWith(beginning)) {
      if (line.startsWith("failed ")) {
        throw TooLate.orWorse("where '" + beginning + "' was to come, a process said: " + line);
      }
      line = process.readLine();
    }
    return line;
  }

  private void obey(String[] command) throws IOException, InterruptedException {
    try {
      switch (command[0]) {
        case "open" -> open();
        case "acquire" -> acquire();
        case "commit" -> commit(held(), Integer.parseInt(command[1]));
        case "stream" -> stream(held(), Integer.parseInt(command[1]));
        case "hold" -> stream(held().bare(), Integer.parseInt(command[1]));
        case "follow" -> follow(Integer.parseInt(command[1]));
        case "race" -> race(Integer.parseInt(command[1]), Integer.parseInt(command[2]));
        case "confirm" -> confirm();
        case "read" -> read();
        case "campaign" -> campaign();
        case "await-end" ->
            out.println("ended " + led().awaitEnd(Duration.ofMillis(Long.parseLong(command[1]))));
        case "resign" -> led().close();
        case "release" -> release();
        case "close" -> close();
        default -> throw new IllegalArgumentException("no command: " + command[0]);
      }
    } catch (StorageException | RuntimeException | AssertionError e) {
      out.println("failed " + e.getClass().getSimpleName() + " " + oneLine(e));
    }
  }

  private void open() throws StorageException {
    Duration timeout = RegistryUnderTest.timeout();
    storage = RetryBudget.with("open", timeout, target::openSteadily);
    out.println("opened");
  }

  private void acquire() throws StorageException {
    SteadySession taken = opened().acquire("child", Floor.NONE, RegistryUnderTest.timeout());
    session = taken;
    int last = markers.last(RegistryContents.drain(taken.snapshot()), "a child's acquire");
    out.println("acquired " + taken.epoch() + " " + taken.snapshot().version() + " " + last);
  }

  private void commit(StorageSession by, int n) throws StorageException {
    long version = RegistryUnderTest.commit(by, markers.batch(n));
    out.println("committed " + n + " " + version);
  }

  private void stream(StorageSession by, int first) throws StorageException {
    for (int n = first; ; n++) {
      commit(by, n);
    }
  }

  private void follow(int first) throws StorageException {
    StorageSession session = held();
    ChangeFeed feed = opened().changes(session.snapshot().version());
    try (Workers workers = new Workers()) {
      Future<Void> committing =
          workers.start(
              () -> {
                for (int n = first; ; n++) {
                  RegistryUnderTest.commit(session, markers.batch(n));
                }
              });
      while (!committing.isDone()) {
        ChangeEvent told = feed.next(RegistryUnderTest.timeout());
        if (told instanceof ChangeEvent.Committed commit) {
          out.println("told " + new String(commit.batch().header().bytes(), US_ASCII));
        } else if (told instanceof ChangeEvent.StartFromSnapshot) {
          feed.close();
          feed = opened().changes(RegistryUnderTest.read(opened()).version());
        }
      }
    } finally {
      feed.close();
    }
    throw new IllegalStateException("the commits beside the feed have ended");
  }

  private void race(int first, int count) throws StorageException {
    for (int n = first; n < first + 2 * count; n += 2) {
      for (long longest = 1;
          !raced(n);
          longest = Math.min(LONGEST_STEP_ASIDE_MILLIS, 2 * longest)) {
        out.println("overtaken " + n);
        stepAside(longest);
      }
    }
    out.println("arrived");
  }

  /**
   * Backs off for a random time. Two processes that reacquire in lockstep can keep fencing each
   * other before either commits: rule 3.4 guarantees one surviving session, but not that it makes
   * progress. Masters avoid this livelock with an election.
   */
  private static void stepAside(long longestMillis) {
    long nanos = ThreadLocalRandom.current().nextLong(longestMillis * 1_000_000);
    long until = System.nanoTime() + nanos;
    for (long left = nanos; left > 0; left = until - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private boolean raced(int n) throws StorageException {
    try (StorageSession taken =
        opened().acquire("child", Floor.NONE, RegistryUnderTest.timeout())) {
      markers.last(RegistryContents.drain(taken.snapshot()), "a child's acquire");
      long fence = taken.snapshot().version();
      long version = RegistryUnderTest.commit(taken, markers.batch(n));
      if (version != fence + 1) {
        throw new AssertionError("version " + version + " follows the fence at " + fence);
      }
      out.println("committed " + n + " " + version);
      return true;
    } catch (FencedException overtaken) {
      return false;
    }
  }

  private void confirm() throws StorageException {
    held().confirm(RegistryUnderTest.timeout());
    out.println("confirmed");
  }

  private void read() throws StorageException {
    RegistryContents state = RegistryUnderTest.read(opened());
    out.println("state " + state.version() + " " + markers.last(state, "a child's read"));
  }

  /** The storage renews the lease until the process resigns or is killed. */
  private void campaign() throws StorageException {
    Candidate candidate = new Candidate("child", "http://127.0.0.1:1");
    won = opened().election().campaign(candidate, RegistryUnderTest.timeout());
    out.println(won.isPresent() ? "leads" : "does not lead");
  }

  private Leadership led() {
    return won.orElseThrow(() -> new IllegalStateException("not elected yet"));
  }

  private void release() {
    held().close();
    out.println("released");
  }

  private void close() {
    opened().close();
    out.println("closed");
  }

  private SteadyStorage opened() {
    if (storage == null) {
      throw new IllegalStateException("not opened yet");
    }
    return storage;
  }

  private SteadySession held() {
    if (session == null) {
      throw new IllegalStateException("not acquired yet");
    }
    return session;
  }

  private static String oneLine(Throwable e) {
    return String.valueOf(e.getMessage()).replace('\n', ' ');
  }
}
