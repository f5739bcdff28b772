package io.registrar.spark;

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
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDirectoryTest {
  @Test
  void itHasTheOwnersModeAlone(@TempDir Path parent) throws IOException {
    PrivateDirectory.create(parent.resolve("work"));

    assertThat(Files.getPosixFilePermissions(parent.resolve("work")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void withoutModesItHasAnAclOfItsOwner() throws IOException {
    try (FileSystem windows =
        Jimfs.newFileSystem(
            Configuration.windows().toBuilder().setAttributeViews("basic", "acl").build())) {
      Path work = windows.getPath("C:\\spark\\work");

      PrivateDirectory.create(work);

      assertThat(Files.getFileAttributeView(work, AclFileAttributeView.class).getAcl())
          .extracting(AclEntry::principal)
          .containsExactly(Files.getOwner(work));
    }
  }

  @Test
  void withNeitherItIsRefusedAndNotLeftBehind() throws IOException {
    try (FileSystem bare = Jimfs.newFileSystem(Configuration.windows())) {
      Path work = bare.getPath("C:\\spark");

      assertThatIOException()
          .isThrownBy(() -> PrivateDirectory.create(work))
          .withMessageContaining("C:\\spark must be for its owner only");
      assertThat(Files.exists(work)).isFalse();
    }
  }

  @Test
  void itsNameAndThoseOfNewParentsAreOnDisk(@TempDir Path parent) throws IOException {
    WatchedDisk disk = new WatchedDisk(parent);

    PrivateDirectory.create(disk.root().resolve("spark/work"));

    assertThat(disk.steps()).contains("create spark/work");
    assertThat(disk.atRisk()).isEmpty();
  }
}
