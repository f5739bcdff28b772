package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.JsonCodec;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a storage wants to be remembered outside of its engine, from one start to the next. */
class WitnessStorageStateTest {
  @TempDir private Path work;

  private final ScriptedStorage storage = new ScriptedStorage(Capability.DURABLE);

  /** The witness as programs read it that remembered nothing for a storage. */
  private record Earlier(String backend, String registry, long epoch, long version) {}

  @Test
  void stateIsRestoredAtTheNextStart() throws Exception {
    storage.toRemember = Map.of("timeline", 3L, "system_id", Long.MAX_VALUE);
    Registrar.recover(storage, options()).close();
    assertThat(storage.recalled).isEmpty();
    Registrar.recover(storage, options()).close();
    assertThat(storage.recalled).isEqualTo(storage.toRemember);
  }

  @Test
  void stateChangedWithoutACommitIsWritten() throws Exception {
    try (Registrar registrar = Registrar.recover(storage, options())) {
      storage.toRemember = Map.of("timeline", 4L);
      assertThat(registrar.registry().version()).isEqualTo(1);
    }
    new RegistryReader(storage, options()).read();
    assertThat(storage.recalled).containsEntry("timeline", 4L);
  }

  @Test
  void aStandbyThatReadsHasItToo() throws Exception {
    storage.toRemember = Map.of("timeline", 3L);
    Registrar.recover(storage, options()).close();
    new RegistryReader(storage, options()).read();
    assertThat(storage.recalled).containsEntry("timeline", 3L);
  }

  @Test
  void earlierProgramsReadTheWitnessAndTheirsIsRead() throws Exception {
    storage.toRemember = Map.of("timeline", 3L);
    Registrar.recover(storage, options()).close();
    Path file = witness().file();
    JsonCodec<Earlier> earlier = JsonCodec.of(Earlier.class);
    Earlier seen = earlier.decode(Files.readAllBytes(file));
    assertThat(seen.version()).isEqualTo(1);

    Files.write(file, earlier.encode(seen, null));
    Registrar.recover(storage, options()).close();
    assertThat(storage.recalled).isEmpty();
    assertThat(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
        .contains("\"timeline\":3");
  }

  private Witness witness() {
    return Witness.in(work, "fake");
  }

  private RegistrarOptions options() {
    return RegistrarOptions.leading(new MasterInfo("m1", "localhost", "", "test"))
        .witness(witness())
        .build();
  }
}
