package io.registrar.leveldb.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {
  @TempDir private Path directory;

  /** Loads it, and waits to be killed. */
  public static final class Loading {
    private Loading() {}

    public static void main(String[] arguments) throws Exception {
      System.setProperty("java.io.tmpdir", arguments[0]);
      NativeLibrary.load();
      System.out.println("loaded");
      new CountDownLatch(1).await(5, TimeUnit.MINUTES);
    }
  }

  @Test
  void aProcessThatIsKilledLeavesNoCopy() throws Exception {
    assumeThat(System.getProperty("os.name")).as("a loaded file can be deleted").contains("Linux");
    try (ChildJvm process =
        ChildJvm.start(Loading.class, Duration.ofMinutes(2), directory.toString())) {
      assertThat(process.readLine()).isEqualTo("loaded");
    }
    assertThat(files()).isEmpty();
  }

  @Test
  void staleCopiesAreDeletedButNotOneBeingUnpacked() throws IOException {
    Path old = Files.createFile(directory.resolve("libleveldbjni-64-1-123.8"));
    Path oldPlace = Files.createDirectory(directory.resolve("registrar-leveldb-123"));
    Files.createFile(oldPlace.resolve("libleveldbjni-64-1-456.8"));
    Instant now = Instant.now();
    for (Path left : List.of(old, oldPlace)) {
      Files.setLastModifiedTime(left, FileTime.from(now.minusSeconds(3600)));
    }
    Path fresh = Files.createFile(directory.resolve("libleveldbjni-64-1-789.8"));
    Path foreign = Files.createFile(directory.resolve("libsnappy.so"));
    Files.setLastModifiedTime(foreign, FileTime.from(now.minusSeconds(3600)));
    NativeLibrary.deleteStaleCopies(directory, now.minusSeconds(600));
    assertThat(files()).containsExactlyInAnyOrder(fresh, foreign);
  }

  @Test
  void aStoreOrALinkWithASimilarNameLosesNothing() throws IOException {
    Path store = Files.createDirectory(directory.resolve("registrar-leveldb-1"));
    Path format = Files.createFile(store.resolve("FORMAT"));
    Path unused = Files.createDirectory(directory.resolve("registrar-leveldb-demo"));
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    Path linked = Files.createFile(elsewhere.resolve("libleveldbjni-64-1-456.8"));
    Path link = Files.createSymbolicLink(directory.resolve("registrar-leveldb-2"), elsewhere);
    Files.createSymbolicLink(directory.resolve("libleveldbjni-64-link"), elsewhere);

    NativeLibrary.deleteStaleCopies(directory, Instant.MAX);

    assertThat(List.of(format, unused, linked, link)).allMatch(Files::exists);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
