package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileOwnershipWithoutPosixTest {
  @Test
  void aUserCalledRootIsLikeAnyOther() throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "needs a user called root");
    try (FileSystem disk = Jimfs.newFileSystem(Configuration.windows())) {
      assertThatNoException()
          .isThrownBy(() -> FileOwnership.preserve(List.of(disk.getPath("C:\\work"))).close());
    }
  }
}
