package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.internal.port.StoreInUseException;
import io.registrar.tck.fault.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One process at a time has a directory. */
@Tag("slow")
class StoreLockTest {
  @TempDir Path home;

  /** Opens a store, says so, and keeps it until its input ends. */
  public static final class Holder {
    private Holder() {}

    /** The directory is the first argument. */
    public static void main(String[] arguments) throws IOException {
      try (SegmentedStore store = open(Path.of(arguments[0]))) {
        System.out.println("open " + store.damage().kind());
        while (System.in.read() >= 0) {
          continue;
        }
      }
    }
  }

  private static SegmentedStore open(Path home) throws IOException {
    return SegmentedStore.open(home, SampleRecords.ID, SegmentSizes.DEFAULT);
  }

  @Test
  void aSecondOpeningInThisProcessIsRefusedAndHarmsNothing() throws Exception {
    try (SegmentedStore store = open(home)) {
      assertThatThrownBy(() -> open(home.resolve(".")))
          .isInstanceOf(StoreInUseException.class)
          .hasMessageContaining(home.toString())
          .hasMessageContaining("this process");
      assertThatThrownBy(() -> LogInspector.open(home)).isInstanceOf(StoreInUseException.class);
      // The refused ones must not have freed it for other processes.
      try (ChildJvm second = ChildJvm.start(Holder.class, Duration.ofMinutes(2), home.toString())) {
        assertThat(second.awaitExit()).isNotZero();
        assertThat(second.drain()).isEmpty();
        assertThat(second.errorText())
            .contains("StoreInUseException")
            .contains(home + " is open in process " + ProcessHandle.current().pid());
      }
      store.append(SampleRecords.founded(), List::of);
    }
    open(home).close();
  }

  /** An opening that must be refused. */
  public static final class SecondOpening {
    private SecondOpening() {}

    /** Why it was. */
    public static String refusal(Path home) throws IOException {
      try (SegmentedStore store = open(home)) {
        return "none";
      } catch (StoreInUseException e) {
        return String.valueOf(e.getMessage());
      }
    }
  }

  @Test
  void aSecondOpeningThroughAnotherClassLoaderHarmsNothingEither() throws Exception {
    List<URL> classes = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      classes.add(Path.of(entry).toUri().toURL());
    }
    ClassLoader platform = ClassLoader.getPlatformClassLoader();
    try (SegmentedStore store = open(home);
        URLClassLoader other = new URLClassLoader(classes.toArray(URL[]::new), platform)) {
      Class<?> second = other.loadClass(SecondOpening.class.getName());
      assertThat(second.getMethod("refusal", Path.class).invoke(null, home))
          .asString()
          .contains("this process");
      try (ChildJvm third = ChildJvm.start(Holder.class, Duration.ofMinutes(2), home.toString())) {
        assertThat(third.awaitExit()).isNotZero();
      }
      store.append(SampleRecords.founded(), List::of);
    }
  }

  @Test
  void anotherProcessIsNamedAndFreesTheDirectoryWhenItDies() throws Exception {
    try (ChildJvm first = ChildJvm.start(Holder.class, Duration.ofMinutes(2), home.toString())) {
      first.await("open NONE");
      assertThatThrownBy(() -> open(home))
          .isInstanceOf(StoreInUseException.class)
          .hasMessage(home + " is open in process " + first.pid());
      assertThatThrownBy(() -> LogInspector.open(home))
          .isInstanceOf(StoreInUseException.class)
          .hasMessageContaining("process " + first.pid());
      first.kill();
    }
    open(home).close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStoreChangesNothingOnceAnotherProcessHasItsLock(boolean deleted) throws Exception {
    Path lock = home.resolve(DirectoryLock.NAME);
    try (SegmentedStore store = open(home)) {
      store.append(SampleRecords.founded(), List::of);
      if (deleted) {
        Files.delete(lock);
      } else {
        assertThat(Files.readAllBytes(lock)).isNotEmpty(); // as a copy of the directory does
      }
      store.sync();
      try (ChildJvm second = ChildJvm.start(Holder.class, Duration.ofMinutes(2), home.toString())) {
        second.await("open NONE");
        for (ThrowingCallable change :
            List.<ThrowingCallable>of(
                () -> store.append(SampleRecords.founded(), List::of),
                store::sync,
                store::deleteObsoleteSegment,
                store::setAside)) {
          assertThatThrownBy(change).hasMessageContaining("another owner (process " + second.pid());
        }
      }
    }
  }

  @Test
  void theCheckOfTheLockKeepsItAlsoOnAnInterruptedThread() throws Exception {
    try (SegmentedStore store = open(home)) {
      Thread.currentThread().interrupt();
      store.requireOwnLock();
      assertThat(Thread.interrupted()).isTrue();
      try (ChildJvm second = ChildJvm.start(Holder.class, Duration.ofMinutes(2), home.toString())) {
        assertThat(second.awaitExit()).isNotZero();
      }
    }
  }

  @Test
  void aDirectoryWithOtherFilesIsRefused() throws IOException {
    Files.writeString(home.resolve("MANIFEST-000002"), "of another program");
    assertThatThrownBy(() -> open(home))
        .isInstanceOf(IncompatibleStoreException.class)
        .hasMessageContaining("MANIFEST-000002")
        .hasMessageContaining("empty directory");
    assertThat(home).isDirectoryNotContaining("glob:**/current");
  }
}
