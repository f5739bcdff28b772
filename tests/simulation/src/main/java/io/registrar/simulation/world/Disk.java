package io.registrar.simulation.world;

import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;

import io.registrar.internal.base.message.Causes;
import io.registrar.simulation.Run;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A host's disk: a real directory in memory, of which {@link SyncedTree} knows the durable part.
 * The product's reads, writes and syncs of a {@link FileChannel} come here.
 */
public final class Disk {
  private static final String FAILED = "Input/output error";
  private static final String FULL = "No space left on device";

  public enum State {
    SOUND,
    SLOW,
    SYNCS_FAIL,
    FULL,
    READS_FAIL
  }

  public State state = State.SOUND;

  private final Run run;
  private final Path home;
  private SyncedTree tree;
  private int mounts;

  Disk(Run run, Path home) {
    this.run = run;
    this.home = home;
    this.tree = new SyncedTree(run, home.resolve("0"));
  }

  /** The work directory of the present process. */
  public Path directory() {
    return tree.root;
  }

  /** Each process gets a copy, because this JVM still has the locks of one that was killed. */
  void remount(Host.Loss since) throws IOException {
    Path former = Files.createDirectories(tree.root);
    Path next = home.resolve("" + ++mounts);
    tree =
        switch (since) {
          case NOTHING, REBOOT -> tree.copy(next);
          case POWER -> tree.afterPowerCut(next);
          case DISK -> new SyncedTree(run, Files.createDirectory(next));
        };
    delete(former);
  }

  public long bytes() {
    return files().stream().mapToLong(file -> file.toFile().length()).sum();
  }

  public List<Path> files() {
    try (Stream<Path> all = Files.walk(tree.root)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes a change from outside durable, so that no power cut heals it. */
  public void keep(Path changed) throws IOException {
    tree.capture(changed).run();
  }

  public static void delete(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** Whether this is only how the product reports a fault of a disk. */
  static boolean isCauseOf(Throwable thrown) {
    return Causes.find(thrown, IOException.class).isPresent();
  }

  public static void force(FileChannel file, boolean metadata) throws IOException {
    Disk disk = World.current().here().disk;
    file.force(metadata); // it fails if the channel is closed
    Runnable durable = disk.tree.capture(descriptorOf(file));
    disk.take(
        disk.state == State.SLOW
            ? disk.run.between(10 * MS, 3 * SECOND)
            : disk.run.between(MS / 20, 2 * MS));
    disk.failIf(State.SYNCS_FAIL, FAILED);
    durable.run();
    file.force(metadata); // or if it was closed meanwhile, or this thread interrupted
  }

  public static int write(FileChannel file, ByteBuffer bytes) throws IOException {
    World.current().here().disk.failIf(State.FULL, FULL);
    return file.write(bytes);
  }

  public static int write(FileChannel file, ByteBuffer bytes, long at) throws IOException {
    if (at + bytes.remaining() > file.size()) {
      World.current().here().disk.failIf(State.FULL, FULL);
    }
    return file.write(bytes, at);
  }

  public static int read(FileChannel file, ByteBuffer bytes, long at) throws IOException {
    World.current().here().disk.failIf(State.READS_FAIL, FAILED);
    return file.read(bytes, at);
  }

  private void failIf(State fault, String message) throws IOException {
    if (state == fault) {
      run.note("disk", message);
      throw new IOException(message);
    }
  }

  /** A disk ignores interrupts. */
  private void take(long nanos) {
    boolean interrupted = false;
    for (long end = run.now() + nanos; run.now() < end; ) {
      interrupted |= Thread.interrupted();
      LockSupport.parkNanos(end - run.now());
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** A path to the open file or directory, even if it has been renamed or deleted. */
  private static Path descriptorOf(FileChannel file) {
    try {
      Field descriptor = file.getClass().getDeclaredField("fd");
      Field number = FileDescriptor.class.getDeclaredField("fd");
      descriptor.setAccessible(true);
      number.setAccessible(true);
      return Path.of("/proc/self/fd/" + number.get(descriptor.get(file)));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this JDK hides a channel's descriptor elsewhere", e);
    }
  }
}
