package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.Agent;
import io.registrar.record.MasterInfo;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.spi.StorageCatalog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpWarmUpTest {
  /** In play, the real port, which may be taken, and who may come do not count. */
  @Test
  void agentsRegisterWithAWarmUpMaster() throws Exception {
    MasterFlags flags =
        new FlagReader(StorageCatalog.discover())
            .read(
                new String[] {"--registry=in_memory", "--ip=192.0.2.1", "--registry_strict=true"},
                RunningMaster.NO_LOGINS)
            .orElseThrow();
    MasterInfo self = new MasterInfo("m1", "localhost", "http://127.0.0.1:5050", "");
    try (Registrar registrar =
        Registrar.recover(new InMemoryStorage(), RegistrarOptions.leading(self).build())) {
      HttpWarmUp.run(flags, registrar);
      assertThat(registrar.registry().count(Agent.TYPE)).isEqualTo(20);
    }
  }
}
