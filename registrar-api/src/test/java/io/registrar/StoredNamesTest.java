package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.registrar.witness.LastSeen;
import io.registrar.internal.registrar.witness.WitnessFile;
import io.registrar.record.AgentState;
import io.registrar.record.Drain;
import io.registrar.record.JsonCodec;
import io.registrar.record.Machine;
import io.registrar.record.MasterInfo;
import io.registrar.record.ResourceProvider;
import io.registrar.spi.Capability;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is stored by name keeps the name that the first release gave it. */
class StoredNamesTest {
  private record Stored(Object value) {}

  /** The witness as the first release reads it. */
  private record FirstWitness(String backend, String registry, long epoch, long version) {}

  private static List<String> names(Enum<?>... constants) {
    JsonCodec<Stored> codec = JsonCodec.of(Stored.class);
    return Arrays.stream(constants)
        .map(it -> new String(codec.encode(new Stored(it), null), StandardCharsets.UTF_8))
        .map(json -> json.substring("{'value':'".length(), json.length() - "'}".length()))
        .toList();
  }

  @Test
  void enumsInRecords() {
    assertThat(names(AgentState.values())).contains("REGISTERED", "UNREACHABLE", "GONE");
    assertThat(names(Drain.State.values())).contains("DRAINING", "DRAINED");
    assertThat(names(Machine.Mode.values())).contains("DRAINING", "DOWN");
    assertThat(names(ResourceProvider.State.values())).contains("ADMITTED", "REMOVED");
    assertThat(names(RegistryState.values())).contains("ACTIVE", "IMPORTING", "MOVED");
  }

  @Test
  void aWitnessIsReadByTheFirstReleaseAndOneOfItsOwnIsRead(@TempDir Path work) throws Exception {
    WitnessFile witness = new WitnessFile(Witness.in(work, "leveldb"));
    witness.write(new LastSeen("leveldb", "id", 3, 7, Map.of(), 1, null));
    JsonCodec<FirstWitness> first = JsonCodec.of(FirstWitness.class);
    FirstWitness seen = first.decode(Files.readAllBytes(witness.file()));
    assertThat(seen).isEqualTo(new FirstWitness("leveldb", "id", 3, 7));
    Files.write(witness.file(), first.encode(seen, null));
    assertThat(witness.lastInThisBackend().orElseThrow().version()).isEqualTo(7);
  }

  @Test
  void aWitnessOfANewerFormatIsRefused(@TempDir Path work) throws Exception {
    Witness witness = Witness.in(work, "leveldb");
    Files.writeString(
        witness.file(),
        "{'backend':'leveldb','registry':'id','epoch':3,'version':7,'format':2}"
            .replace('\'', '"'));
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "h", "", "")).witness(witness).build();
    assertThatThrownBy(() -> Registrar.recover(new ScriptedStorage(Capability.DURABLE), options))
        .isInstanceOf(RecoveryException.class)
        .hasMessageContaining("format 2")
        .hasMessageContaining("start the newer program");
  }
}
