package io.registrar.cli.credential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.registrar.fixture.disk.WatchedDisk;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leaves out the lock, because the locks of Jimfs exclude nobody. */
class CredentialsFileEditorTest {
  private static final Configuration ACLS =
      Configuration.windows().toBuilder().setAttributeViews("basic", "acl").build();

  @Test
  void aNewFileGetsAnAclOfItsOwner() throws IOException {
    try (FileSystem disk = Jimfs.newFileSystem(ACLS)) {
      Path next = write(disk.getPath("credentials"));

      assertThat(Files.readString(next)).isEqualTo("line\n");
      assertThat(view(next).getAcl())
          .extracting(AclEntry::principal)
          .containsExactly(Files.getOwner(next));
    }
  }

  @Test
  void aChangeKeepsTheOwnerAndTheAcl() throws IOException {
    try (FileSystem disk = Jimfs.newFileSystem(ACLS)) {
      Path file = Files.createFile(disk.getPath("credentials"));
      UserPrincipal master = disk.getUserPrincipalLookupService().lookupPrincipalByName("master");
      AclEntry reads =
          AclEntry.newBuilder()
              .setType(AclEntryType.ALLOW)
              .setPrincipal(master)
              .setPermissions(AclEntryPermission.READ_DATA)
              .build();
      view(file).setOwner(master);
      view(file).setAcl(List.of(reads));

      Path next = write(file);

      assertThat(Files.getOwner(next)).isEqualTo(master);
      assertThat(view(next).getAcl()).containsExactly(reads);
    }
  }

  @Test
  void withNeitherModesNorAclsNothingIsWritten() throws IOException {
    try (FileSystem disk = Jimfs.newFileSystem(Configuration.windows())) {
      Path file = disk.getPath("C:\\work\\credentials");

      assertThatIOException().isThrownBy(() -> write(file)).withMessageContaining(file.toString());
      assertThat(disk.getPath("C:\\work")).isEmptyDirectory();
    }
  }

  @Test
  void aChangeIsOnDisk(@TempDir Path directory) throws IOException {
    WatchedDisk disk = new WatchedDisk(directory);

    new CredentialsFileEditor(disk.root().resolve("file"))
        .change(lines -> List.of("line"), () -> true);

    assertThat(disk.steps()).contains("rename to file");
    assertThat(disk.atRisk()).isEmpty();
  }

  @Test
  void noChangeCountsAsMadeAfterAFailureOfTheDisk(@TempDir Path directory) throws Throwable {
    assertThat(
            WatchedDisk.unreportedFailures(
                directory,
                disk ->
                    new CredentialsFileEditor(disk.root().resolve("file"))
                        .change(lines -> List.of("line"), () -> true)))
        .isEmpty();
  }

  @Test
  void aChangeKeepsTheOwnerAndTheGroup() throws IOException {
    try (FileSystem disk =
        Jimfs.newFileSystem(Configuration.unix().toBuilder().setAttributeViews("posix").build())) {
      Path file = Files.createFile(disk.getPath("credentials"));
      var names = disk.getUserPrincipalLookupService();
      Files.setOwner(file, names.lookupPrincipalByName("master"));
      Files.setAttribute(file, "posix:group", names.lookupPrincipalByGroupName("masters"));

      PosixFileAttributes next = Files.readAttributes(write(file), PosixFileAttributes.class);

      assertThat(next.owner().getName()).isEqualTo("master");
      assertThat(next.group().getName()).isEqualTo("masters");
    }
  }

  @Test
  void aLinkInPlaceOfTheLockIsNotFollowed(@TempDir Path directory) throws IOException {
    Files.createSymbolicLink(directory.resolve("file.lock"), directory.resolve("other"));

    assertThatIOException()
        .isThrownBy(
            () ->
                new CredentialsFileEditor(directory.resolve("file"))
                    .change(lines -> lines, () -> true));
    assertThat(directory.resolve("other")).doesNotExist();
  }

  private static Path write(Path file) throws IOException {
    Path next = file.resolveSibling("credentials.new");
    CredentialsFileEditor.write(file, next, lines -> List.of("line"));
    return next;
  }

  private static AclFileAttributeView view(Path file) {
    return Files.getFileAttributeView(file, AclFileAttributeView.class);
  }
}
