package io.registrar.internal.base.disk;

import static java.nio.file.attribute.AclEntryFlag.DIRECTORY_INHERIT;
import static java.nio.file.attribute.AclEntryFlag.FILE_INHERIT;
import static java.nio.file.attribute.AclEntryPermission.APPEND_DATA;
import static java.nio.file.attribute.AclEntryPermission.READ_DATA;
import static java.nio.file.attribute.AclEntryPermission.WRITE_ACL;
import static java.nio.file.attribute.AclEntryPermission.WRITE_DATA;
import static java.nio.file.attribute.AclEntryPermission.WRITE_OWNER;
import static java.nio.file.attribute.AclEntryType.ALLOW;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** What {@link OwnerOnly} does without POSIX modes: an access control list of the owner alone. */
final class OwnerAcl {
  private static final Set<AclEntryPermission> ACCESS =
      Set.of(READ_DATA, WRITE_DATA, APPEND_DATA, WRITE_ACL, WRITE_OWNER);

  private OwnerAcl() {}

  interface Creation {
    Path with(FileAttribute<?>... attributes) throws IOException;
  }

  private record Initial(String name, List<AclEntry> value)
      implements FileAttribute<List<AclEntry>> {}

  /**
   * Creates something that is private when this returns, or leaves nothing.
   *
   * @param name what a refusal calls it
   * @param trial creates one of the same kind beside it, under an unused name
   */
  static Path create(Path name, Creation trial, Creation real) throws IOException {
    requireAcls(name);
    // Only a new file tells who will own one: user.name may name no account, as for a service.
    Path tried = trial.with();
    List<AclEntry> acl;
    try {
      acl = restrict(tried, name);
    } finally {
      Denials.RETRY.deleteIfExists(tried);
    }
    Path made;
    try {
      made = real.with(new Initial("acl:acl", acl));
    } catch (UnsupportedOperationException e) {
      LoggerFactory.getLogger(OwnerAcl.class).debug("{} gets its ACL once it exists", name, e);
      made = real.with();
    }
    try {
      restrict(made, name); // the system may have added the entries of the parent
      return made;
    } catch (IOException e) {
      try {
        Denials.RETRY.deleteIfExists(made); // the next attempt would take it for an operator's
      } catch (IOException kept) {
        e.addSuppressed(kept);
      }
      throw e;
    }
  }

  /** Replaces the list, and returns the new one. What is created in a directory inherits it. */
  static List<AclEntry> restrict(Path path, Path name) throws IOException {
    requireAcls(name);
    AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
    List<AclEntry> kept;
    UserPrincipal owner;
    AclEntry.Builder entry =
        AclEntry.newBuilder()
            .setType(ALLOW)
            .setPermissions(EnumSet.allOf(AclEntryPermission.class));
    if (Files.isDirectory(path)) {
      entry.setFlags(FILE_INHERIT, DIRECTORY_INHERIT);
    }
    try {
      owner = view.getOwner();
      view.setAcl(List.of(entry.setPrincipal(owner).build()));
      kept = view.getAcl();
    } catch (IOException e) {
      throw new IOException(refusal(name, "its ACL cannot be set (" + e + ")"), e);
    }
    if (!admitsOnly(owner, kept)) {
      throw new IOException(
          refusal(name, "its file system does not keep the ACL that it is given"));
    }
    return List.of(entry.build());
  }

  /** Windows offers ACLs on every volume, even FAT. Java shows a missing list as an empty one. */
  static boolean admitsOnly(UserPrincipal owner, List<AclEntry> acl) {
    return !acl.isEmpty()
        && acl.stream()
            .filter(entry -> entry.type() == ALLOW && !entry.principal().equals(owner))
            .allMatch(entry -> Collections.disjoint(entry.permissions(), ACCESS));
  }

  private static void requireAcls(Path name) throws IOException {
    if (!name.getFileSystem().supportedFileAttributeViews().contains("acl")) {
      throw new IOException(refusal(name, "its file system has neither POSIX modes nor ACLs"));
    }
  }

  private static String refusal(Path name, String reason) {
    return name
        + " must be for its owner only, but "
        + reason
        + "; choose a place on a file system with POSIX modes or ACLs, such as NTFS";
  }
}
