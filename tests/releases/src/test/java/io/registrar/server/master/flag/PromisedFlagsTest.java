package io.registrar.server.master.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.release.PromisedLines;
import io.registrar.server.master.ExitCode;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The master and the storages take the flags that they took, with the same defaults. */
class PromisedFlagsTest {
  @Test
  void flagsOfTheMasterAndOfEveryStorage() throws IOException {
    TreeSet<String> today = new TreeSet<>();
    MasterFlags.OPTIONS.forEach(option -> today.add("reference-master " + shown(option)));
    for (StorageProvider provider : StorageCatalog.discover().providers()) {
      for (StorageOption<?> option : provider.options()) {
        today.add("--registry=" + provider.name() + " " + shown(option));
      }
    }
    PromisedLines.check("flags", today);
  }

  private static String shown(StorageOption<?> option) {
    return option + option.defaultText().map(value -> "=" + value).orElse("");
  }

  @Test
  void exitStatuses() {
    assertThat(
            List.of(
                ExitCode.OK,
                ExitCode.FAULT,
                ExitCode.USAGE,
                ExitCode.CANNOT_START,
                ExitCode.LOST_LEADERSHIP,
                ExitCode.OUTCOME_UNKNOWN,
                ExitCode.STORAGE_FAILED,
                ExitCode.TOO_MANY_MISSING,
                ExitCode.MOVED))
        .extracting(ExitCode::status)
        .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8);
  }
}
