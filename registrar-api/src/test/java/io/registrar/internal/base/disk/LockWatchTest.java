package io.registrar.internal.base.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class LockWatchTest {
  private static final String OF_ANOTHER_CONTAINER = "process 1\ntoken 0123456789ab\n";

  @TempDir private Path directory;
  private Path file;
  private OwnerFile lock;
  private LockWatch watch;
  private boolean inAnotherDirectory;

  @BeforeEach
  void take() throws IOException {
    file = directory.resolve("lock");
    lock = OwnerFile.take(file, LockWatch.signed("process 1"));
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    watch = new LockWatch(file, () -> inAnotherDirectory);
    assertThat(watch.taken()).isEmpty();
  }

  @AfterEach
  void release() throws IOException {
    watch.close();
    lock.close();
  }

  @Test
  void anotherOwnerOfANewFileIsNamedForGood() throws IOException {
    Files.delete(file);
    assertThat(watch.taken()).isEmpty();
    Files.writeString(file, OF_ANOTHER_CONTAINER);
    assertThat(watch.taken()).get().asString().contains(file.toString(), "(process 1 token 0123");
    Files.delete(file);
    assertThat(watch.taken()).isPresent();
  }

  @Test
  void anotherOwnerOfTheSameFileIsFoundAlsoWithTheSameProcessId() throws IOException {
    Files.writeString(file, OF_ANOTHER_CONTAINER);
    assertThat(watch.taken()).isPresent();
  }

  /**
   * A second copy of the class signs as a master in another container does: it begins afresh, with
   * the same process id, host and user. A real process with our id would need root.
   */
  @Test
  void anOwnerWithTheSameProcessIdSignsDifferently() throws Exception {
    URL[] classes = {codeOf(LockWatch.class), codeOf(LoggerFactory.class)};
    try (var other = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
      Method signed = other.loadClass(LockWatch.class.getName()).getMethod("signed", String.class);
      Files.writeString(file, (String) signed.invoke(null, "process 1"));
    }
    assertThat(watch.taken()).isPresent();
  }

  private static URL codeOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  @Test
  void aFileThatIsTouchedCopiedBackOrEmptiedChangesNothing() throws IOException {
    Files.setLastModifiedTime(file, FileTime.fromMillis(5_000));
    assertThat(watch.taken()).isEmpty();
    Files.move(
        Files.copy(file, directory.resolve("copy")), file, StandardCopyOption.REPLACE_EXISTING);
    assertThat(watch.taken()).isEmpty();
    Files.writeString(file, "");
    assertThat(watch.taken()).isEmpty();
    Files.writeString(file, OF_ANOTHER_CONTAINER);
    assertThat(watch.taken()).isPresent();
  }

  @Test
  void theLockFileOfAnotherDirectoryDoesNotCount() throws IOException {
    Path covered = Files.move(file, directory.resolve("covered"));
    Files.writeString(file, OF_ANOTHER_CONTAINER);
    inAnotherDirectory = true;
    assertThat(watch.taken()).isEmpty();
    Files.move(covered, file, StandardCopyOption.REPLACE_EXISTING);
    inAnotherDirectory = false;
    assertThat(watch.taken()).isEmpty();
  }
}
