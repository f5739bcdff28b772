package io.registrar.internal.base.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.attribute.AclEntryFlag.DIRECTORY_INHERIT;
import static java.nio.file.attribute.AclEntryFlag.FILE_INHERIT;
import static java.nio.file.attribute.AclEntryPermission.READ_ATTRIBUTES;
import static java.nio.file.attribute.AclEntryPermission.READ_DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {
  private static final UserPrincipal EVERYONE = () -> "Everyone";
  private static final List<AclEntry> OPEN = List.of(allow(EVERYONE, READ_DATA));

  @AutoClose
  private final FileSystem acls =
      Jimfs.newFileSystem(
          Configuration.windows().toBuilder()
              .setAttributeViews("basic", "acl")
              .setDefaultAttributeValue("acl:acl", OPEN)
              .build());

  @AutoClose private final FileSystem bare = Jimfs.newFileSystem(Configuration.windows());
  private final Path withAcls = acls.getPath("C:\\work");
  private final Path withNeither = bare.getPath("C:\\work");

  @Test
  void modesAreUsedWhereThereAreAny(@TempDir Path directory) throws IOException {
    OwnerOnly.makeDirectory(directory.resolve("a"));
    OwnerOnly.createFile(directory.resolve("file"));
    OwnerOnly.open(directory.resolve("opened"), APPEND).close();
    try (PendingFile backup = PendingFile.of(directory.resolve("backup"))) {
      backup.publish();
    }

    assertThat(mode(directory.resolve("a"))).isEqualTo("rwx------");
    for (String name : List.of("file", "opened", "backup")) {
      assertThat(mode(directory.resolve(name))).as(name).isEqualTo("rw-------");
    }
    assertThat(mode(OwnerOnly.createTempFile(directory, "a", "b"))).isEqualTo("rw-------");
  }

  @Test
  void filesGetAnAclOfTheirOwner() throws IOException {
    OwnerOnly.open(withAcls.resolve("audit"), APPEND).close();
    OwnerOnly.restrict(Files.createFile(withAcls.resolve("mark")));
    try (PendingFile backup = PendingFile.of(withAcls.resolve("backup"))) {
      backup.publish();
    }

    for (String name : List.of("audit", "mark", "backup")) {
      assertPrivate(withAcls.resolve(name));
    }
    try (var files = Files.list(withAcls)) {
      assertThat(files.count()).isEqualTo(3);
    }
  }

  @Test
  void aDirectoryHandsItsAclDown() throws IOException {
    // Not makeDirectory, which also syncs: Jimfs cannot open a directory.
    OwnerOnly.createDirectory(withAcls.resolve("a"));

    assertPrivate(withAcls.resolve("a"), FILE_INHERIT, DIRECTORY_INHERIT);
  }

  @Test
  void theAclIsGivenAtCreationAndWhatTheSystemAddsIsRemoved() throws IOException {
    Path file = withAcls.resolve("file");
    List<Map.Entry<String, Object>> given = new ArrayList<>();

    OwnerAcl.create(
        file,
        with -> Files.createFile(withAcls.resolve("trial")),
        with -> {
          given.add(Map.entry(with[0].name(), with[0].value()));
          return Files.createFile(file);
        });

    assertPrivate(file);
    assertThat(given).containsExactly(Map.entry("acl:acl", acl(file)));
  }

  @Test
  void anAclThatWasNotKeptIsNoticed() {
    UserPrincipal owner = () -> "owner";
    AclEntry own = allow(owner, READ_DATA);

    assertThat(OwnerAcl.admitsOnly(owner, List.of())).isFalse();
    assertThat(OwnerAcl.admitsOnly(owner, List.of(own, OPEN.get(0)))).isFalse();
    assertThat(OwnerAcl.admitsOnly(owner, List.of(own, allow(EVERYONE, READ_ATTRIBUTES)))).isTrue();
  }

  @Test
  void whatAnOperatorCreatedIsUsedAsItIs() throws IOException {
    for (Path directory : List.of(withAcls, withNeither)) {
      OwnerOnly.makeDirectory(directory);
      OwnerOnly.open(Files.createFile(directory.resolve("audit")), APPEND).close();
    }

    assertThat(acl(withAcls)).isEqualTo(OPEN);
    assertThat(acl(withAcls.resolve("audit"))).isEqualTo(OPEN);
  }

  @Test
  void withNeitherModesNorAclsItIsRefusedByName() {
    Path path = withNeither.resolve("secret");
    List<ThrowingCallable> creations =
        List.of(
            () -> OwnerOnly.open(path, APPEND).close(),
            () -> OwnerOnly.createFile(path),
            () -> OwnerOnly.makeDirectory(path),
            () -> PendingFile.of(path).close());

    for (var creation : creations) {
      assertThatIOException()
          .isThrownBy(creation)
          .withMessageContainingAll(path.toString(), "neither POSIX modes nor ACLs", "choose");
      assertThat(withNeither).isEmptyDirectory();
    }
  }

  private static void assertPrivate(Path path, AclEntryFlag... flags) throws IOException {
    AclEntry all = allow(Files.getOwner(path), AclEntryPermission.values());
    assertThat(acl(path)).containsExactly(AclEntry.newBuilder(all).setFlags(flags).build());
  }

  private static AclEntry allow(UserPrincipal who, AclEntryPermission... what) {
    return AclEntry.newBuilder()
        .setType(AclEntryType.ALLOW)
        .setPrincipal(who)
        .setPermissions(what)
        .build();
  }

  private static List<AclEntry> acl(Path path) throws IOException {
    return Files.getFileAttributeView(path, AclFileAttributeView.class).getAcl();
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
