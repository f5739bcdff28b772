package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerFileTest {
  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void name() {
    file = directory.resolve("owner");
  }

  /** Tries to take a file, and says what came of it. */
  public static final class Attempt {
    private Attempt() {}

    /** With a second argument, by the whole file's lock, as other programs take it. */
    public static void main(String[] arguments) throws IOException {
      Path file = Path.of(arguments[0]);
      System.out.print(arguments.length == 1 ? take(file) : lockWhole(file));
    }

    /** "taken", or why not. */
    public static String take(Path file) throws IOException {
      try (OwnerFile owner = OwnerFile.take(file, "the second")) {
        return "taken";
      } catch (HeldException e) {
        return e.inThisProcess() ? "held here" : "held by " + e.holder().orElse("somebody");
      }
    }

    private static String lockWhole(Path file) throws IOException {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        return channel.tryLock() == null ? "locked" : "free";
      }
    }
  }

  @Test
  void oneHolderAtATime() throws Exception {
    try (OwnerFile owner = OwnerFile.take(file, "the first")) {
      assertThat(Attempt.take(directory.resolve("./owner"))).isEqualTo("held here");
      assertThatExceptionOfType(HeldException.class).isThrownBy(() -> OwnerFile.look(file));
      assertThat(inAnotherProcess(file.toString())).isEqualTo("held by the first");
      owner.close();
      owner.close();
      assertThat(Attempt.take(file)).isEqualTo("taken");
    }
    assertThat(file).hasContent("the second");
  }

  @Test
  void anAttemptThroughAnotherClassLoaderTakesNothingAway() throws Exception {
    try (OwnerFile owner = OwnerFile.take(file, "the first")) {
      assertThat(throughAnotherClassLoader()).isEqualTo("held here");
      assertThat(inAnotherProcess(file.toString())).isEqualTo("held by the first");
    }
    assertThat(throughAnotherClassLoader()).isEqualTo("taken");
  }

  @Test
  void attemptUnknownToThisClassKeepsTheLock() throws Exception {
    try (FileChannel other =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      assertThat(other.tryLock()).isNotNull();
      assertThat(Attempt.take(file)).isEqualTo("held here");
      assertThat(inAnotherProcess(file.toString())).startsWith("held by");
    }
    assertThat(Attempt.take(file)).isEqualTo("taken");
  }

  @Test
  void programsThatLockTheWholeFileAreKeptOut() throws Exception {
    try (OwnerFile owner = OwnerFile.take(file, "the first")) {
      assertThat(inAnotherProcess(file.toString(), "whole")).isEqualTo("locked");
    }
    assertThat(inAnotherProcess(file.toString(), "whole")).isEqualTo("free");
  }

  @Test
  void lookingWritesNothingAndKeepsOthersOut() throws Exception {
    OwnerFile.look(file).close();
    assertThat(file).doesNotExist();
    Files.writeString(file, "the last");
    try (OwnerFile look = OwnerFile.look(file)) {
      assertThat(inAnotherProcess(file.toString())).isEqualTo("held by the last");
    }
    assertThat(file).hasContent("the last");
  }

  private String throughAnotherClassLoader() throws Exception {
    List<URL> classes = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      classes.add(Path.of(entry).toUri().toURL());
    }
    ClassLoader platform = ClassLoader.getPlatformClassLoader();
    try (URLClassLoader other = new URLClassLoader(classes.toArray(URL[]::new), platform)) {
      Class<?> attempt = other.loadClass(Attempt.class.getName());
      assertThat(attempt).isNotSameAs(Attempt.class);
      return (String) attempt.getMethod("take", Path.class).invoke(null, file);
    }
  }

  private static String inAnotherProcess(String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp"));
    command.add(System.getProperty("java.class.path"));
    command.add(Attempt.class.getName());
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      String said =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return said;
    } finally {
      process.destroyForcibly();
    }
  }
}
