package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class ProcessDeathTest {
  @TempDir Path work;

  @Test
  void secondProcessSeesTheHolderAndOpensAfterItDies() throws Exception {
    try (ChildJvm holder = ChildPrograms.start("hold", work)) {
      String pid = holder.await("open").split(" ")[1];
      try (ChildJvm second = ChildPrograms.start("open", work)) {
        assertThat(second.await("InUseException"))
            .contains("process " + pid)
            .contains(" on ")
            .contains("since");
      }
      // The attempt has not taken the lock away from the holder.
      try (ChildJvm third = ChildPrograms.start("open", work)) {
        third.await("InUseException");
      }
      holder.kill();
      try (ChildJvm heir = ChildPrograms.start("open", work)) {
        heir.await("open");
      }
    }
  }

  @Test
  void aProgramThatOnlyKnowsLevelsOwnLockIsNoticed() throws Exception {
    TestStores.smallStore(work);
    try (ChildJvm holder = ChildPrograms.start("hold", work)) {
      holder.await("open");
      // As if by a program that does not look at OWNER.
      java.nio.file.Files.delete(TestStores.files(work).resolve("OWNER"));
      try (ChildJvm second = ChildPrograms.start("open", work)) {
        assertThat(second.await("InUseException")).contains("LOCK");
      }
    }
  }
}
