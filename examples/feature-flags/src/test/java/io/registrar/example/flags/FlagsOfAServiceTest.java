package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leader.LeaderElector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlagsOfAServiceTest {
  @TempDir private Path work;

  @Test
  void aSingleMasterMigratesAtItsStartAndShutsTheOldVersionOut() throws Exception {
    OnOneDisk.main(new String[] {work.toString(), "billing.retry", "on"});

    FlagsOfAService.main(new String[] {work.toString(), "billing"});

    assertThatThrownBy(() -> OnOneDisk.main(new String[] {work.toString(), "a", "b"}))
        .hasMessageContaining("migration 1");
    try (LeaderElector elector =
        LeaderElector.on("leveldb", work, Map.of()).migrations(ServiceFlag.BY_SERVICE).start()) {
      assertThat(elector.awaitLead(Duration.ofMinutes(1)).registry().all(ServiceFlag.TYPE))
          .containsExactly(new ServiceFlag("billing", "retry", "on"));
    }
  }

  @Test
  void theManualShowsThatCode() throws Exception {
    String source =
        Files.readString(Path.of("src/main/java/io/registrar/example/flags/ServiceFlag.java"));

    assertThat(Path.of("../../docs/migrations.md"))
        .content()
        .contains(source.substring(source.indexOf("/**")));
  }
}
