package io.registrar.internal.elector.health;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.term.NextStep.Displaced;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.witness.WitnessDirectory;
import io.registrar.leader.AfterLostLead;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a master's files were deleted, another directory has taken their place, or
 * their disk is full. It asks the work directory and the open storage. A call that throws or hangs
 * ends no later check.
 */
public final class FileChecks implements AutoCloseable {
  static final String THREAD = "leader-file-check";

  /** Operators know the warning by this logger. */
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

  /** A hung disk holds no more threads than this for a storage. A call frees its place. */
  private static final int MOST_CALLS = 3;

  /** A hung disk delays the end of an elector by no more than this. */
  private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(1);

  /** Makes the calls, which a hung disk may block. It drops those after a close. */
  private final ExecutorService disk =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          Daemons.named(THREAD),
          new ThreadPoolExecutor.DiscardPolicy());

  private final WitnessDirectory workDirectory;
  private final Supplier<Optional<OpenStorage>> inUse;
  private final ForeignCalls calls;
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);

  private volatile Check check = new Check(Optional.empty());
  private volatile Optional<Trouble> ofWorkDirectory = Optional.empty();

  FileChecks(
      WitnessDirectory workDirectory, Supplier<Optional<OpenStorage>> inUse, ForeignCalls calls) {
    this.workDirectory = workDirectory;
    this.inUse = inUse;
    this.calls = calls;
  }

  /** What the last checks have found. Does not block. */
  Optional<Trouble> trouble() {
    return ofWorkDirectory.or(() -> check.found).or(() -> check.unwritable);
  }

  /** What the last checks mean for the master's next step. Does not block. */
  public Displaced found() {
    Check now = check;
    if (isAnother(now.found)) {
      return Displaced.STORAGE;
    } else if (ofWorkDirectory.isPresent()) {
      return Displaced.WORK_DIRECTORY;
    }
    return now.found.isPresent() && now.isOnlyCopy ? Displaced.ONLY_COPY : Displaced.NONE;
  }

  /** While its memory may hold the only copy, a master stays up whatever was chosen. */
  public AfterLostLead orStandby(AfterLostLead chosen) {
    return found() == Displaced.NONE ? chosen : AfterLostLead.STANDBY;
  }

  /** Whether they have found another directory at the path of the storage. Does not block. */
  public boolean ofStorage() {
    return isAnother(check.found);
  }

  /** As {@link #found}, after a fresh check. */
  public Displaced look() {
    Uninterruptibly.await(Deadline.after(ANSWERED_WITHIN), begin()::await);
    return found();
  }

  /** Begins one check, and returns its end. Does not block. */
  synchronized CountDownLatch begin() {
    if (!check.isCurrent()) {
      check = new Check(inUse.get());
    }
    Check now = check;
    if (now.running.get() >= MOST_CALLS || disk.isShutdown()) {
      return new CountDownLatch(0);
    }
    CountDownLatch ended = new CountDownLatch(1);
    disk.execute(() -> now.run(ended));
    return ended;
  }

  private static boolean isAnother(Optional<Trouble> found) {
    return found.filter(it -> it.kind() == Trouble.Kind.ANOTHER_DIRECTORY).isPresent();
  }

  private static Trouble another(Path path) {
    return Trouble.Kind.ANOTHER_DIRECTORY.of(OpenedDirectory.describe(path));
  }

  /** A path that a storage reports, and that exists, leads to something else than it has opened. */
  private static Trouble troubleWith(Path path) {
    if (!Files.exists(path)) {
      return Trouble.Kind.FILE_DELETED.of(
          EmptiedFile.namedBy(path)
              .map(file -> file + " has been emptied or overwritten")
              .orElse(path + " has been deleted"));
    }
    return Files.isDirectory(path)
        ? another(path)
        : Trouble.Kind.ANOTHER_DIRECTORY.of(
            "its storage's file "
                + path
                + " was replaced, or another directory is now at that path; change nothing there,"
                + " and see 'Another directory' in docs/disasters.md");
  }

  @Override
  public void close() {
    disk.shutdown();
  }

  /** The checks during the use of one storage, or of none. */
  private final class Check {
    private final Optional<OpenStorage> storage;
    private final AtomicInteger running = new AtomicInteger();

    /** Only the first failure is logged. The warnings of the master show the later ones. */
    private final AtomicBoolean failedBefore = new AtomicBoolean();

    /** The storage's last answer. A call that fails leaves it as it is. */
    private volatile Optional<Trouble> found = Optional.empty();

    private volatile Optional<Trouble> unwritable = Optional.empty();

    /** Set before a finding. One of several members must open again, to fetch the log. */
    private volatile boolean isOnlyCopy;

    Check(Optional<OpenStorage> storage) {
      this.storage = storage;
    }

    /** By identity, because a storage's {@code equals} is not ours to call. */
    @SuppressWarnings("ReferenceEquality")
    boolean isCurrent() {
      return inUse.get().orElse(null) == storage.orElse(null);
    }

    void run(CountDownLatch ended) {
      running.incrementAndGet();
      try {
        ofWorkDirectory = workDirectory.another().map(FileChecks::another);
        Optional<Trouble> now = storage.flatMap(this::ask).filter(any -> isCurrent());
        isOnlyCopy = now.isPresent() && storage.filter(OpenStorage::hasOneMaster).isPresent();
        found = now;
        unwritable = storage.flatMap(this::askForSpace).filter(any -> isCurrent());
        trouble()
            .map(Trouble::words)
            .ifPresentOrElse(
                why -> warning.warn("this master is out of order", why), warning::reset);
      } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
        if (!failedBefore.getAndSet(true)) {
          LOG.warn("the storage's check for deleted files has failed, and is repeated", e);
        }
      } finally {
        running.decrementAndGet();
        ended.countDown();
      }
    }

    private Optional<Trouble> askForSpace(OpenStorage open) {
      return calls
          .make(CallSite.DIAGNOSIS, Duration.ZERO, open.storage()::whyUnwritable)
          .map(Trouble.Kind.UNWRITABLE::of);
    }

    private Optional<Trouble> ask(OpenStorage open) {
      return calls
          .make(CallSite.DIAGNOSIS, Duration.ZERO, open.storage()::deletedFile)
          .map(FileChecks::troubleWith);
    }
  }
}
