package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.cluster.BusyMasters.Disk;
import io.registrar.fixture.process.Ports;
import io.registrar.tck.fault.FileDamage;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's "Keep the masters' copies", with the page's commands. */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeptCopyTest {
  @TempDir private Path home;

  @Test
  void theCopyOfAMasterWithoutALogIsRestored() throws Exception {
    ManualSection page = ManualSection.of("disasters.md", "Deleted files");
    OperatorShell shell = new OperatorShell(home);
    String member = "--log_members=" + new Ports().members(2) + " --log_replica_id=";
    String restored = "--registry=leveldb --work_dir=" + home.resolve("work1");
    try (BusyMasters masters = new BusyMasters(home)) {
      shell.set("M", masters.url(1));
      masters.start(1, Disk.KEPT, member + 1);
      masters.start(2, Disk.KEPT, member + 2);
      await().atMost(BusyMasters.SOON).until(() -> masters.admit("kept"));
      await()
          .atMost(BusyMasters.SOON)
          .until(() -> shell.run("curl -s $M/agents || true").contains("kept"));
      masters.stop(2);
      await()
          .atMost(BusyMasters.SOON)
          .until(() -> shell.run("curl -s $M/registry").contains("ageMillis"));
      FileDamage.deleteTree(home.resolve("work1/replicated_log"));

      shell.run(page.first("snapshot save"), 3);
      assertThat(home.resolve("rescued.snapshot")).doesNotExist();
      assertThat(shell.run(page.first("/watch"))).doesNotContain("STOP");
      shell.run(page.first("copy.snapshot"));
      masters.stop(1);
      shell.run(
          "registrar snapshot restore copy.snapshot --replace --registry_name=registry "
              + restored);
      masters.start(1, Disk.KEPT, "--registry=leveldb").leading();
      assertThat(masters.admit("later")).isTrue();
      masters.stop(1);
      assertThat(masters.lostIn(restored)).isEmpty();

      shell.run("sed -i s/kept/changed/ copy.events\n" + page.first("copy.snapshot"), 4);
    }
  }
}
