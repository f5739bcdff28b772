package io.registrar.tck.fault;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * [For backend authors] A disk that is easy to fill: a tmpfs of a given size, mounted on a
 * directory.
 *
 * <p>Needs permission to mount. Where it is missing, {@link #mount} fails with {@link
 * FaultNotAvailable}, and so the test is aborted with the reason. Not thread-safe.
 */
public final class SmallDisk implements AutoCloseable {
  private static final int PAGE = 4096;
  private static final int MAX_FAILED_WRITES = 1_000;
  private static final String BALLAST = "ballast";
  private static final Duration BUSY_FOR = Duration.ofSeconds(3);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Path directory;
  private final Thread atExit;
  private boolean mounted = true;

  private SmallDisk(Path directory) {
    this.directory = directory;
    atExit = new Thread(this::unmountLazily);
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  /**
   * Mounts an empty disk.
   *
   * @param directory an existing directory
   * @param bytes the disk's size; rounded up to whole pages by the system
   * @throws FaultNotAvailable if this machine does not permit it
   */
  public static SmallDisk mount(Path directory, long bytes) throws IOException {
    Outcome outcome =
        run("mount", "-t", "tmpfs", "-o", "size=" + bytes, "tmpfs", directory.toString());
    if (!outcome.succeeded()) {
      throw new FaultNotAvailable(
          "cannot mount a small disk to simulate a full one: " + outcome.output());
    }
    return new SmallDisk(directory);
  }

  public Path directory() {
    return directory;
  }

  /** How much may still be written, in bytes. */
  public long freeBytes() throws IOException {
    return Files.getFileStore(directory).getUsableSpace();
  }

  /** Fills the disk with a file of its own until this much is left, in bytes. */
  public void fillUntilFree(long bytes) throws IOException {
    // Looked up once: each lookup parses the mount table.
    FileStore store = Files.getFileStore(directory);
    byte[] pages = new byte[256 * PAGE];
    try (var ballast =
        Files.newOutputStream(
            directory.resolve(BALLAST),
            java.nio.file.StandardOpenOption.CREATE,
            java.nio.file.StandardOpenOption.APPEND)) {
      int failedWrites = 0;
      for (long excess; (excess = store.getUsableSpace() - bytes) >= PAGE; ) {
        try {
          ballast.write(pages, 0, (int) Math.min(pages.length, excess / PAGE * PAGE));
        } catch (IOException e) {
          // Another writer may have used the space since it was measured.
          failedWrites++;
          if (failedWrites > MAX_FAILED_WRITES) {
            throw e;
          }
        }
      }
    }
  }

  /** Deletes what {@link #fillUntilFree} wrote. */
  public void makeRoom() throws IOException {
    Files.deleteIfExists(directory.resolve(BALLAST));
  }

  /** Unmounts the disk, discarding its contents. Idempotent. */
  @Override
  public void close() throws IOException {
    if (!mounted) {
      return;
    }
    Outcome outcome = unmount();
    mounted = false;
    if (!outcome.succeeded()) {
      // Files that are still open must not leave the mount behind for the tests that follow.
      unmountLazily();
      throw new IOException(
          "the small disk on " + directory + " was still in use: " + outcome.output());
    }
    Runtime.getRuntime().removeShutdownHook(atExit);
  }

  /**
   * A process that another thread is starting holds all files of this one for a moment, even those
   * that have been closed since. So only a disk that stays busy has a file left open.
   */
  private Outcome unmount() throws IOException {
    Deadline deadline = Deadline.after(BUSY_FOR);
    Outcome outcome = run("umount", directory.toString());
    while (!outcome.succeeded() && !deadline.hasPassed()) {
      LockSupport.parkNanos(RETRY_NANOS);
      outcome = run("umount", directory.toString());
    }
    return outcome;
  }

  private void unmountLazily() {
    try {
      run("umount", "-l", directory.toString());
    } catch (IOException e) {
      System.err.println("the small disk on " + directory + " stays mounted: " + e);
    }
  }

  private static Outcome run(String... command) throws IOException {
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      return new Outcome(127, String.valueOf(e.getMessage()));
    }
    try {
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (!process.waitFor(30, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return new Outcome(1, String.join(" ", command) + " did not end within 30 s");
      }
      return new Outcome(process.exitValue(), output);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      process.destroyForcibly();
      throw new IOException("interrupted during " + String.join(" ", command), e);
    }
  }

  private record Outcome(int status, String output) {
    boolean succeeded() {
      return status == 0;
    }
  }
}
