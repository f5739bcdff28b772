package io.registrar.tck.fault;

import io.registrar.tck.fault.internal.MachineTooBusy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] Simulates a power loss for a directory. A library preloaded into a process
 * keeps a shadow copy of what the process has synced there. Images made afterwards contain all
 * synced bytes, while all or a random part of the unsynced bytes revert to their last synced value.
 * File names and lengths are never lost, because journaling file systems keep them consistent.
 *
 * <p>Needs gcc on Linux. Where it is missing, {@link #of} fails with {@link FaultNotAvailable}, and
 * so the test is aborted with the reason. Not thread-safe.
 */
public final class PowerLoss {
  private static final String SOURCE = "powerloss.c";
  private static final int PAGE = 4096;
  private static final int SECTOR = 512;
  private static @Nullable Path library;

  private final Path directory;
  private final Path shadow;
  private final Path preloaded;

  private PowerLoss(Path directory, Path shadow, Path preloaded) {
    this.directory = directory;
    this.shadow = shadow;
    this.preloaded = preloaded;
  }

  /**
   * Watches a directory; what is there now counts as synced.
   *
   * @param directory exists
   * @param shadow where the shadow is kept, outside of the directory; what was there is deleted
   * @throws FaultNotAvailable if this machine has no C compiler
   */
  public static PowerLoss of(Path directory, Path shadow) throws IOException {
    Path preloaded = library();
    FileDamage.deleteTree(shadow);
    Files.createDirectories(shadow);
    for (Path file : FileDamage.filesBelow(directory)) {
      Files.copy(file, shadow.resolve(inode(file)));
    }
    return new PowerLoss(directory.toRealPath(), shadow.toRealPath(), preloaded);
  }

  /** The environment variables that the process needs. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", preloaded.toString(),
        "POWERLOSS_DIRECTORY", directory.toString(),
        "POWERLOSS_SHADOW", shadow.toString());
  }

  /** A command prefix that sets that environment, for {@link ChildJvm#startBy}. */
  public List<String> launcher() {
    return Stream.concat(
            Stream.of("/usr/bin/env"),
            environment().entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue()))
        .toList();
  }

  /**
   * Writes an image of the directory after the power loss. Call it after the process has been
   * killed, and before anything else changes the directory.
   *
   * @param image the target directory; what was there is deleted
   * @param kind 0 loses all that was not synced; others a part of it, odd ones by sectors, even
   *     ones by pages
   * @param random which part
   */
  public void leave(Path image, int kind, Random random) throws IOException {
    FileDamage.copyTree(directory, image);
    for (Path real : FileDamage.filesBelow(directory)) {
      Path file = image.resolve(directory.relativize(real).toString());
      Path synced = shadow.resolve(inode(real));
      byte[] written = Files.readAllBytes(file);
      byte[] kept = Files.exists(synced) ? Files.readAllBytes(synced) : new byte[0];
      byte[] lost = Arrays.copyOf(kept, written.length);
      Files.write(
          file, kind == 0 ? lost : mix(written, lost, kind % 2 == 0 ? PAGE : SECTOR, random));
    }
  }

  private static byte[] mix(byte[] written, byte[] lost, int unit, Random random) {
    byte[] mixed = written.clone();
    for (int at = 0; at < mixed.length; at += unit) {
      if (random.nextBoolean()) {
        System.arraycopy(lost, at, mixed, at, Math.min(unit, mixed.length - at));
      }
    }
    return mixed;
  }

  /** A file's shadow copy is named after its inode number. */
  private static String inode(Path file) throws IOException {
    return Files.getAttribute(file, "unix:ino").toString();
  }

  /** Compiled once for all tests of this JVM. */
  private static synchronized Path library() throws IOException {
    Path known = library;
    if (known == null) {
      Path place = Files.createTempDirectory("powerloss");
      Path source = place.resolve(SOURCE);
      known = place.resolve("libpowerloss.so");
      for (Path made : List.of(place, source, known)) {
        made.toFile().deleteOnExit();
      }
      try (InputStream text = PowerLoss.class.getResourceAsStream(SOURCE)) {
        Files.copy(Objects.requireNonNull(text, SOURCE), source);
      }
      compile(source, known);
      library = known;
    }
    return known;
  }

  private static void compile(Path source, Path to) throws IOException {
    Process compiler;
    try {
      compiler =
          new ProcessBuilder(
                  List.of(
                      "gcc",
                      "-O1",
                      "-shared",
                      "-fPIC",
                      "-o",
                      to.toString(),
                      source.toString(),
                      "-ldl",
                      "-lpthread"))
              .redirectErrorStream(true)
              .start();
    } catch (IOException e) {
      throw new FaultNotAvailable("simulating a power loss requires gcc", e);
    }
    String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      // A status above 128 is that of a signal, as when memory runs out.
      if (!compiler.waitFor(1, TimeUnit.MINUTES) || compiler.exitValue() > 128) {
        throw new MachineTooBusy("gcc did not finish; repeat the test");
      } else if (compiler.exitValue() != 0) {
        throw new FaultNotAvailable(
            "simulating a power loss requires Linux; gcc output: " + output);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for the compiler", e);
    } finally {
      compiler.destroyForcibly();
    }
  }
}
