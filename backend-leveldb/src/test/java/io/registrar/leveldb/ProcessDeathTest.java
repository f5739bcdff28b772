package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leveldb.ChildPrograms.Child;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ProcessDeathTest {
  @TempDir Path work;

  @Test
  void secondProcessSeesTheHolderAndOpensAfterItDies() throws Exception {
    try (Child holder = Child.start("hold", work)) {
      String pid = holder.await("open").split(" ")[1];
      try (Child second = Child.start("open", work)) {
        assertThat(second.await("InUseException"))
            .contains("process " + pid)
            .contains(" on ")
            .contains("since");
      }
      // The attempt has not taken the lock away from the holder.
      try (Child third = Child.start("open", work)) {
        third.await("InUseException");
      }
      holder.kill();
      try (Child heir = Child.start("open", work)) {
        heir.await("open");
      }
    }
  }

  @Test
  void aProgramThatOnlyKnowsLevelsOwnLockIsNoticed() throws Exception {
    TestStores.smallStore(work);
    try (Child holder = Child.start("hold", work)) {
      holder.await("open");
      // As if by a program that does not look at OWNER.
      java.nio.file.Files.delete(TestStores.files(work).resolve("OWNER"));
      try (Child second = Child.start("open", work)) {
        assertThat(second.await("InUseException")).contains("LOCK");
      }
    }
  }
}
