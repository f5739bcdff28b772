package io.registrar.server.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.record.MasterInfo;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.StoredRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SetAsideTest {
  @TempDir private Path work;

  @Test
  void aRecordThatTheMasterCannotReadIsSetAsideByItsFlag() throws Exception {
    try (RunningMaster master = start()) {
      assertThat(master.put("/agents/a1", RunningMaster.AGENT).status()).isEqualTo(201);
    }
    writeForeign("a 2,3");
    String flag = "--registry_set_aside=agent/a%202%2C3";
    assertThatThrownBy(this::start)
        .isInstanceOf(CannotStartException.class)
        .hasMessageContainingAll("agent/a 2,3", "cannot be read by this program", flag);
    try (RunningMaster master = start(flag)) {
      assertThat(master.get("/agents").json().path("agents")).hasSize(1);
      assertThat(master.get("/registry").json().path("records").path("registrar-set-aside"))
          .hasSize(1);
    }
    start().close();
  }

  @Test
  void aMasterThatTakesRepairsStaysUpForOne() throws Exception {
    writeForeign("a1");
    try (RunningMaster master = start("--allow_repairs=true")) {
      String route = "/record/set-aside?kind=agent&id=a1";
      String digest =
          await()
              .until(() -> master.post(route + "&dry_run=true"), it -> it.status() == 200)
              .json()
              .at("/before/digest")
              .asText();
      assertThat(master.post(route + "&replaces=" + digest).status()).isEqualTo(200);
      assertThat(master.awaitLeads().get("/agents").json().path("agents")).isEmpty();
    }
  }

  /** Stores an agent as some other program may have written it. A put would refuse it. */
  private void writeForeign(String id) throws Exception {
    StorageProvider provider = StorageCatalog.discover().named("leveldb");
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "h", "", ""))
            .witness(Witness.in(work, "leveldb"))
            .build();
    StorageSettings settings = StorageSettings.read(provider, RegistryName.DEFAULT, work, Map.of());
    try (Storage storage = provider.open(settings, Duration.ofSeconds(10));
        Registrar registrar = Registrar.recover(storage, options)) {
      byte[] value = ("{\"id\":\"" + id + "\",\"state\":\"PAUSED\"}").getBytes(UTF_8);
      registrar
          .applyAndWait(
              draft -> {
                ((Draft) draft).putStored(new StoredRecord(new RecordKey("agent", id), value));
                return id;
              },
              Principal.MASTER)
          .result();
    }
  }

  private RunningMaster start(String... flags) throws Exception {
    String[] all = Arrays.copyOf(flags, flags.length + 2);
    all[flags.length] = "--registry=leveldb";
    all[flags.length + 1] = "--work_dir=" + work;
    return RunningMaster.start(StorageCatalog.discover(), all);
  }
}
