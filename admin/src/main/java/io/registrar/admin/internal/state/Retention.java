package io.registrar.admin.internal.state;

import io.registrar.Registrar;
import io.registrar.admin.internal.config.RetentionFlags;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.snapshot.BackupOptions;
import io.registrar.snapshot.ScheduledBackups;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an elector's backups and audit files: one schedule for each directory and one writer for
 * each file, however many ports name them. Its caller holds a lock.
 */
final class Retention {
  private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

  // Completing a future stops the work. The end of a term does that too, and removes the entry.
  private final Map<Work<BackupOptions>, CompletableFuture<Void>> backups =
      new ConcurrentHashMap<>();
  private final Map<Work<Path>, CompletableFuture<Void>> audits = new ConcurrentHashMap<>();
  private final Map<Path, CompletableFuture<Void>> lastWriters = new HashMap<>();

  private record Work<T>(Registrar term, T what) {}

  /** What one port asks for, with the places that its paths led to when it started. */
  record Wanted(RetentionFlags flags, Optional<Path> directory, Optional<Path> file) {
    static Wanted by(RetentionFlags flags) {
      return new Wanted(
          flags,
          flags.backups().map(it -> place(it.directory())),
          flags.auditFile().map(Retention::place));
    }

    Optional<BackupOptions> backups() {
      return flags.backups();
    }

    void warnOfOverlap(Wanted older, URI at) {
      if (directory.isPresent() && older.directory.isPresent()) {
        LOG.warn(
            "this master's admin port at {} already makes backups in {}; {}",
            at,
            older.directory.get(),
            directory.equals(older.directory)
                ? "its backup options apply until it is closed"
                : "those in " + directory.get() + " are made as well, and status shows the latest");
      }
      if (file.isPresent() && file.equals(older.file)) {
        LOG.warn(
            "this master's admin port at {} already writes {}; each entry is written once",
            at,
            file.get());
      }
    }
  }

  /**
   * Starts and stops work until exactly what is wanted runs.
   *
   * @param wanted oldest first
   */
  void keep(Registrar term, List<Wanted> wanted) {
    Map<Path, BackupOptions> directories = new HashMap<>();
    Map<Path, Path> files = new HashMap<>();
    for (Wanted one : wanted) {
      one.directory.ifPresent(at -> directories.putIfAbsent(at, one.backups().orElseThrow()));
      one.file.ifPresent(at -> files.putIfAbsent(at, one.flags.auditFile().orElseThrow()));
    }
    run(backups, term, Set.copyOf(directories.values()), (it, over) -> backUp(term, it, over));
    run(
        audits,
        term,
        files.keySet(),
        (at, over) -> audit(term, at, Objects.requireNonNull(files.get(at)), over));
  }

  private static <T> void run(
      Map<Work<T>, CompletableFuture<Void>> running,
      Registrar term,
      Set<T> wanted,
      BiConsumer<T, CompletableFuture<Void>> start) {
    Set<T> missing = new HashSet<>(wanted);
    running.forEach(
        (work, over) -> {
          if (work.term() != term || !missing.remove(work.what())) {
            over.complete(null);
          }
        });
    for (T what : missing) {
      Work<T> work = new Work<>(term, what);
      CompletableFuture<Void> over = new CompletableFuture<>();
      running.put(work, over);
      over.thenRun(() -> running.remove(work));
      // anyOf lets go of work that ends before the term.
      CompletableFuture.anyOf(term.terminated(), over).thenRun(() -> over.complete(null));
      start.accept(what, over);
    }
  }

  private static void backUp(Registrar term, BackupOptions options, CompletableFuture<Void> over) {
    ScheduledBackups schedule = ScheduledBackups.start(term, options, Clock.systemUTC());
    over.thenRun(
        () -> {
          // Closing waits for a running backup, which the thread that ends a registrar must not.
          if (!term.hasTerminated()) {
            schedule.close();
          }
        });
  }

  /** A writer appends once more after it was stopped, so the next waits for it. */
  private void audit(Registrar term, Path place, Path file, CompletableFuture<Void> over) {
    lastWriters.put(
        place,
        lastWriters
            .getOrDefault(place, CompletableFuture.completedFuture(null))
            .thenCompose(finished -> AuditFile.follow(term, file, over)));
  }

  private static Path place(Path path) {
    try {
      return NamedFiles.followed(path).toFile().getCanonicalFile().toPath();
    } catch (IOException e) {
      LOG.debug("cannot follow the links in {}; writing there will say why", path, e);
      return path.toAbsolutePath().normalize();
    }
  }
}
