package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.internal.registrar.witness.WitnessFile;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk that the witness is on hangs: a pipe that nobody reads stands in its place. */
class HangingWitnessTest {
  private static final AgentInfo INFO = new AgentInfo("host-1", 5051, Map.of(), Map.of());

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void storageIsAbandonedAndTheMasterIsStillNotified() throws Exception {
    ScriptedStorage storage = new ScriptedStorage(Capability.DURABLE);
    Registrar registrar = recover(storage);
    Path pipe = directory.resolve(Witness.FILE_NAME + ".new");
    makePipe(pipe);
    try {
      registrar.apply(new AdmitAgent("a1", INFO), Principal.MASTER).get(10, TimeUnit.SECONDS);
      ScriptedStorage.Gate gate = storage.thenWait();
      CompletableFuture<?> inFlight = registrar.apply(new AdmitAgent("a2", INFO), Principal.MASTER);
      assertThat(inFlight)
          .failsWithin(Duration.ofSeconds(60))
          .withThrowableThat()
          .withCauseInstanceOf(OutcomeUnknownException.class);
      assertThat(registrar.terminated()).succeedsWithin(Duration.ofSeconds(10));
      gate.open.countDown();
    } finally {
      takeAway(pipe);
      registrar.close();
    }
    assertThat(witnessed(directory)).isEqualTo(registrar.registry().version());
  }

  @Test
  void aFencedMasterIsTold() throws Exception {
    ScriptedStorage storage = new ScriptedStorage(Capability.DURABLE);
    Registrar registrar = recover(storage);
    Path pipe = directory.resolve(Witness.FILE_NAME + ".new");
    makePipe(pipe);
    try {
      registrar.apply(new AdmitAgent("a1", INFO), Principal.MASTER).get(10, TimeUnit.SECONDS);
      storage.inner.acquire("another", Floor.NONE, Duration.ofSeconds(1));
      assertThat(registrar.apply(new AdmitAgent("a2", INFO), Principal.MASTER))
          .failsWithin(Duration.ofSeconds(10));
      assertThat(registrar.terminated()).succeedsWithin(Duration.ofSeconds(10));
    } finally {
      takeAway(pipe);
      registrar.close();
    }
  }

  @Test
  void witnessIsWrittenBeforeTheEndIsReported() throws Exception {
    ScriptedStorage storage = new ScriptedStorage(Capability.DURABLE);
    try (Registrar registrar = recover(storage)) {
      registrar.apply(new AdmitAgent("a1", INFO), Principal.MASTER).get(10, TimeUnit.SECONDS);
      long last = registrar.registry().version();
      CompletableFuture<Long> seen = registrar.terminated().thenApply(end -> witnessed(directory));
      storage.inner.acquire("another", Floor.NONE, Duration.ofSeconds(1));
      registrar.apply(new AdmitAgent("a2", INFO), Principal.MASTER);
      assertThat(seen).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(last);
    }
  }

  @Tag("slow")
  @Test
  void recoveryGivesUpIfTheFirstWriteHangs() throws Exception {
    Path pipe = directory.resolve(Witness.FILE_NAME + ".new");
    makePipe(pipe);
    try {
      assertTimeoutPreemptively(
          Duration.ofSeconds(60),
          () ->
              assertThatThrownBy(() -> recover(new ScriptedStorage(Capability.DURABLE)))
                  .isInstanceOf(RecoveryException.class)
                  .hasMessageContainingAll(Witness.FILE_NAME, "disk is hung"));
    } finally {
      takeAway(pipe);
    }
  }

  private static long witnessed(Path directory) {
    try {
      return new WitnessFile(Witness.in(directory, "scripted")).last().orElseThrow().version();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Registrar recover(ScriptedStorage storage) throws RecoveryException {
    return Registrar.recover(
        storage,
        RegistrarOptions.leading(new MasterInfo("m1", "localhost", "", "test"))
            .witness(Witness.in(directory, "scripted"))
            .storeTimeout(Duration.ofMillis(50))
            .build());
  }

  /** The disk is back: the write that hangs fails, and the next one finds no pipe. */
  private static void takeAway(Path pipe) throws IOException {
    Path aside = Files.move(pipe, pipe.resolveSibling("aside"));
    new RandomAccessFile(aside.toFile(), "rw").close(); // opens both ends, and waits for nobody
  }

  private static void makePipe(Path pipe) throws IOException, InterruptedException {
    try {
      Process made = new ProcessBuilder("mkfifo", pipe.toString()).start();
      assumeTrue(made.waitFor() == 0, "mkfifo makes no pipe here");
    } catch (IOException e) {
      assumeTrue(false, "there is no mkfifo here: " + e.getMessage());
    }
  }
}
