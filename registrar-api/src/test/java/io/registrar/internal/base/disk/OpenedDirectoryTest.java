package io.registrar.internal.base.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.registrar.fixture.disk.RealSyncs;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The opened directory is {@code link/store}, and the link leads to {@code volume}. */
@EnabledOnOs(OS.LINUX)
class OpenedDirectoryTest {
  @TempDir private Path root;
  private Path link;
  private Path store;
  private OpenedDirectory opened;

  @BeforeEach
  void open() throws IOException {
    store = Files.createDirectories(root.resolve("volume/store"));
    Files.writeString(store.resolve("mark"), "own");
    link = Files.createSymbolicLink(root.resolve("link"), root.resolve("volume"));
    opened = new OpenedDirectory(link.resolve("store"), "mark"::equals);
  }

  @AfterEach
  void close() throws IOException {
    opened.close();
  }

  @Test
  void everyChangeReachesTheOpenedDirectoryAlone() throws IOException {
    Path foreign = Files.createDirectories(root.resolve("other/store"));
    Files.writeString(foreign.resolve("mark"), "foreign");
    linkTo("other");

    assertThat(opened.another()).contains(link);
    opened.reopenIfMadeAnew();
    opened.files().replace("mark", "mark.new", UTF_8.encode("later"));
    opened.files().sync();
    assertThat(opened.files().read("mark")).asString(UTF_8).isEqualTo("later");
    opened.files().delete("mark");
    assertThatIOException().isThrownBy(() -> opened.reopenAfter(() -> Files.delete(store)));

    assertThat(store).isEmptyDirectory();
    assertThat(DirectoryHandle.byPath(foreign).names()).containsExactly("mark");
    assertThat(foreign.resolve("mark")).hasContent("foreign");
  }

  @Test
  void aReplacedFileAndItsDirectoryAreSyncedThroughTheDescriptor() throws Exception {
    List<String> synced =
        RealSyncs.during(
            () -> {
              opened.files().replace("mark", "mark.new", UTF_8.encode("later"));
              opened.files().sync();
            });

    assertThat(synced).containsSubsequence("mark.new", ".");
  }

  @Test
  void aBareMountPointIsAnotherUntilTheVolumeIsBack() throws IOException {
    Files.createDirectory(root.resolve("bare"));
    linkTo("bare");
    assertThat(opened.another()).contains(link);

    linkTo("volume");
    assertThat(opened.another()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bare", "bare/store"})
  @SuppressWarnings("unchecked")
  void aFailedVolumeIsAnotherOnlyOnceItIsUnmounted(String mountPoint) throws IOException {
    DirectoryHandle healthy = opened.handle;
    Class<?>[] type = {SecureDirectoryStream.class};
    InvocationHandler failing =
        (proxy, method, arguments) ->
            method.getName().equals("getFileAttributeView")
                ? Proxy.newProxyInstance(
                    null,
                    new Class<?>[] {BasicFileAttributeView.class},
                    Proxy.getInvocationHandler(proxy))
                : fail();
    opened.handle =
        new DirectoryHandle(
            store, (SecureDirectoryStream<Path>) Proxy.newProxyInstance(null, type, failing));
    assertThat(opened.another()).isEmpty();

    Files.createDirectories(root.resolve(mountPoint));
    linkTo("bare");

    assertThat(opened.another()).contains(link);
    opened.handle = healthy;
  }

  private static Object fail() throws IOException {
    throw new FileSystemException(".", null, "Input/output error");
  }

  @Test
  void aTreeThatIsCopiedBackIsAnotherAlsoAfterTheClosing() throws IOException {
    deleteAndMakeAnew();
    assertThat(opened.another()).isEmpty();
    Files.writeString(store.resolve("mark"), "own");

    assertThat(opened.another()).contains(link.resolve("store"));
    opened.close();
    assertThat(opened.another()).isPresent();
    assertThatIOException().isThrownBy(opened::files).withMessageContaining("another directory");
  }

  @Test
  void aDirectoryWithOldFilesOfOthersIsAnother() throws IOException {
    deleteAndMakeAnew();
    Files.setLastModifiedTime(Files.createFile(store.resolve("theirs")), FileTime.fromMillis(0));

    assertThat(opened.another()).isPresent();
  }

  @Test
  void aNewDirectoryInPlaceOfADeletedOneIsUsed() throws IOException {
    deleteAndMakeAnew();
    Files.writeString(store.resolve("audit.log"), "a neighbour was faster");

    opened.reopenIfMadeAnew();
    opened.files().replace("mark", "mark.new", UTF_8.encode("again"));

    assertThat(store.resolve("mark")).hasContent("again");
    assertThat(opened.another()).isEmpty();
  }

  @Test
  void aDirectoryThatWasOnlyMovedAwayIsNotAnother() throws IOException {
    Files.move(store, root.resolve("aside"));

    assertThat(opened.another()).isEmpty();
  }

  @Test
  void anotherWayToTheSameDirectoryAndNewRightsAreHealthy() throws IOException {
    Files.createSymbolicLink(root.resolve("second"), root.resolve("volume"));
    linkTo("second");
    Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwxr-x---"));

    assertThat(opened.another()).isEmpty();
  }

  @Test
  void aNewKeyAloneProvesNothing() throws IOException {
    opened.own = Files.readAttributes(root, BasicFileAttributes.class);

    assertThat(opened.another()).isEmpty();
    assertThat(opened.files().names()).containsExactly("mark");
  }

  @Test
  void aFailureNamesTheWholePath() {
    assertThatIOException()
        .isThrownBy(() -> opened.files().delete("absent"))
        .withMessage(link.resolve("store/absent").toString());
  }

  @Test
  void anInterruptFailsNoRead() throws IOException {
    Thread.currentThread().interrupt();
    byte[] read = opened.files().read("mark");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(read).asString(UTF_8).isEqualTo("own");
  }

  private void linkTo(String target) throws IOException {
    Files.delete(link);
    Files.createSymbolicLink(link, root.resolve(target));
  }

  private void deleteAndMakeAnew() throws IOException {
    Directories.delete(store);
    Files.createDirectory(store);
  }
}
