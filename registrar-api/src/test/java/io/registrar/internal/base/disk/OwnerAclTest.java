package io.registrar.internal.base.disk;

import static java.nio.file.attribute.AclEntryPermission.READ_DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.jimfs.AttributeProvider;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.File;
import com.google.common.jimfs.FileLookup;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerAclTest {
  private static final UserPrincipal OWNER = () -> "owner";
  private static final UserPrincipal OTHER = () -> "other";

  @ParameterizedTest
  @EnumSource(names = {"READ_DATA", "WRITE_DATA", "APPEND_DATA", "WRITE_ACL", "WRITE_OWNER"})
  void eachRightThatLeadsToTheContentIsOneTooMany(AclEntryPermission right) {
    AclEntry own = entry(AclEntryType.ALLOW, OWNER, right);

    assertThat(OwnerAcl.admitsOnly(OWNER, List.of(own, entry(AclEntryType.ALLOW, OTHER, right))))
        .isFalse();
    assertThat(OwnerAcl.admitsOnly(OWNER, List.of(own, entry(AclEntryType.DENY, OTHER, right))))
        .isTrue();
  }

  /** The first ACL is that of the trial, and the second that of the file itself. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aFileWhoseAclIsNotKeptIsRefusedAndNotLeftBehind(int kept) throws IOException {
    Configuration forgetful =
        Configuration.windows().toBuilder().addAttributeProvider(new ForgetfulAcls(kept)).build();
    try (FileSystem disk = Jimfs.newFileSystem(forgetful)) {
      Path directory = disk.getPath("C:\\work");

      assertThatIOException()
          .isThrownBy(() -> OwnerOnly.createFile(directory.resolve("secret")))
          .withMessageContaining("does not keep the ACL");
      assertThat(directory).isEmptyDirectory();
    }
  }

  private static AclEntry entry(AclEntryType type, UserPrincipal who, AclEntryPermission right) {
    return AclEntry.newBuilder().setType(type).setPrincipal(who).setPermissions(right).build();
  }

  /** Keeps a number of ACLs, and then lets another user read whatever it is told. */
  private static final class ForgetfulAcls extends AttributeProvider
      implements AclFileAttributeView {
    private int kept;
    private List<AclEntry> acl = List.of();

    ForgetfulAcls(int kept) {
      this.kept = kept;
    }

    @Override
    public void setAcl(List<AclEntry> given) {
      acl = kept-- > 0 ? given : List.of(entry(AclEntryType.ALLOW, OTHER, READ_DATA));
    }

    @Override
    public List<AclEntry> getAcl() {
      return acl;
    }

    @Override
    public UserPrincipal getOwner() {
      return OWNER;
    }

    @Override
    public void setOwner(UserPrincipal owner) {}

    @Override
    public String name() {
      return "acl";
    }

    @Override
    public Class<AclFileAttributeView> viewType() {
      return AclFileAttributeView.class;
    }

    @Override
    public FileAttributeView view(FileLookup file, ImmutableMap<String, FileAttributeView> views) {
      return this;
    }

    @Override
    public ImmutableSet<String> fixedAttributes() {
      return ImmutableSet.of("acl");
    }

    @Override
    public Object get(File file, String attribute) {
      return acl;
    }

    @Override
    public void set(File file, String view, String attribute, Object value, boolean create) {}
  }
}
