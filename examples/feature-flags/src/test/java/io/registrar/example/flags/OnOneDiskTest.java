package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.leader.StorageSource;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Storage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnOneDiskTest {
  @TempDir private Path work;

  @Test
  void flagsSurviveARestart() throws Exception {
    OnOneDisk.main(new String[] {work.toString(), "dark-mode", "on"});
    OnOneDisk.main(new String[] {work.toString(), "beta", "off"});
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("test", "", "", ""))
            .types(List.of(Flag.TYPE))
            .build();
    try (Storage storage = StorageSource.named("leveldb", work, Map.of()).open();
        Registrar registrar = Registrar.recover(storage, options)) {
      assertThat(registrar.registry().all(Flag.TYPE))
          .containsExactly(new Flag("beta", "off"), new Flag("dark-mode", "on"));
    }
  }
}
