package io.registrar.tck;

import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.FileDamage;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.network.HookFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;

/**
 * A file-based registry written by a {@link Registrar}, with a pristine copy to restore. Damage to
 * the files must be detected by the storage, the digest or the witness, which protect it together
 * (rule 7.1).
 */
final class LedRegistry {
  /** Appears in each of its records. */
  static final String A_TEXT = "agent-";

  private static final int AGENTS = 40;
  private static final long OPERATION_SECONDS = 20;

  private final StorageTarget target;
  private final Path files;
  private final Path pristine;
  private final Path witnessDirectory;
  private byte[] witness = {};
  private List<Agent> agents = List.of();
  private RegistryContents state = RegistryContents.EMPTY;

  private LedRegistry(RegistryUnderTest underTest, Path files) {
    this.target = underTest.target();
    this.files = files;
    pristine = underTest.directory("pristine");
    witnessDirectory = underTest.directory("witness");
  }

  /** Writes a registry in two runs, so that the files reflect a restart. */
  static LedRegistry written(RegistryUnderTest underTest, Path files) throws Exception {
    LedRegistry led = new LedRegistry(underTest, files);
    led.write(0, AGENTS / 2);
    led.write(AGENTS / 2, AGENTS);
    if (!Files.exists(files) || led.files().isEmpty()) {
      throw new HookFailed(
          "withFiles",
          "names "
              + files
              + ", which holds no data after commits; name the directory of the registry's files");
    }
    FileDamage.copyTree(files, led.pristine);
    try (Storage storage = led.target.openSteadily()) {
      led.state = RegistryUnderTest.read(storage);
    }
    // An opening may have left files of its own.
    led.restore();
    // A storage that refuses every copy would seem to detect every damage.
    led.requireAccepted();
    led.restore();
    return led;
  }

  private void requireAccepted() throws Exception {
    try (Storage storage = target.openSteadily();
        Registrar registrar = Registrar.recover(storage, options())) {
      Assertions.assertEquals(agents, agentsOf(registrar), "the agents in an undamaged copy");
    } catch (StorageException | RecoveryException refused) {
      if (TooLate.explains(refused)) {
        throw refused;
      }
      throw NotApplicable.notDecided("even an undamaged copy of the files is refused: " + refused);
    }
  }

  /** Its non-empty files. */
  List<Path> files() throws Exception {
    return FileDamage.filesBelow(files).stream()
        .filter(file -> file.toFile().length() > 0)
        .toList();
  }

  /** Writes more, so that the copy becomes an older state. */
  void writeMore() throws Exception {
    write(AGENTS, AGENTS + 5);
  }

  /** Restores the files and the witness to their state after writing. */
  void restore() throws Exception {
    setBack();
    Files.write(Witness.in(witnessDirectory, "tck").file(), witness);
  }

  /** Restores the files from the copy, but not the witness. */
  void setBack() throws Exception {
    FileDamage.copyTree(pristine, files);
  }

  boolean refuses() throws Exception {
    try (Storage storage = target.openSteadily();
        Registrar registrar = Registrar.recover(storage, options())) {
      return registrar.registry().version() < 0;
    } catch (StorageException | RecoveryException refused) {
      return true;
    }
  }

  /** Damages the files while they are closed. */
  @FunctionalInterface
  interface Harm {
    void befall() throws IOException;
  }

  /**
   * Fails unless the storage refuses the damaged files as the contract requires, or returns all
   * that was written, or returns something else that a registrar then refuses.
   */
  void mustDetectOrSurvive(Harm harm, String what) throws Exception {
    restore();
    harm.befall();
    if (!isWholeOrRefused(what)) {
      restore();
      harm.befall();
      mustRefuseOrBeWhole(what);
    }
  }

  /**
   * Whether the storage handles the harm without a registrar's checks: it either fails, or gives
   * all that was written, both in a read and in a new session's snapshot.
   */
  private boolean isWholeOrRefused(String what) {
    try (Storage storage = target.openSteadily()) {
      RegistryContents read = RegistryUnderTest.read(storage);
      StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
      RegistryContents fence = RegistryContents.drain(session.snapshot());
      return read.equals(state) && fence.equals(state);
    } catch (StorageException refused) {
      Assertions.assertNotNull(refused.getMessage(), "a refusal says why");
      return true;
    } catch (RegistryContents.RepeatedKey changedIntoAnother) {
      // Like any other changed byte, this may be left for the registrar to detect.
      return false;
    } catch (RuntimeException | Error e) {
      throw new AssertionError(what + ", and the storage threw " + e + ", which nobody expects", e);
    }
  }

  /** Fails if a registrar recovers agents other than those written. */
  private void mustRefuseOrBeWhole(String harm) throws Exception {
    List<Agent> found;
    try (Storage storage = target.openSteadily();
        Registrar registrar = Registrar.recover(storage, options())) {
      found = agentsOf(registrar);
    } catch (StorageException | RecoveryException refused) {
      Assertions.assertNotNull(refused.getMessage(), "a refusal says why");
      return;
    }
    Assertions.assertEquals(agents, found, harm + ", and other agents were served without a word");
  }

  private void write(int from, int to) throws Exception {
    try (Storage storage = target.openSteadily();
        Registrar registrar = Registrar.recover(storage, options())) {
      for (int i = from; i < to; i++) {
        AgentInfo info =
            new AgentInfo("host-" + i, 5051, Map.of("rack", "r" + i % 7), Map.of("cpus", 8.0));
        registrar
            .apply(new AdmitAgent(A_TEXT + i, info), Principal.MASTER)
            .get(OPERATION_SECONDS, TimeUnit.SECONDS);
      }
      agents = agentsOf(registrar);
    }
    Assertions.assertEquals(to, agents.size(), "agents that were admitted");
    witness = Files.readAllBytes(Witness.in(witnessDirectory, "tck").file());
  }

  private static List<Agent> agentsOf(Registrar registrar) {
    return registrar.registry().all(Agent.TYPE).collect(Collectors.toList());
  }

  private RegistrarOptions options() {
    return RegistrarOptions.leading(new MasterInfo("tck", "localhost", "", "test"))
        .witness(Witness.in(witnessDirectory, "tck"))
        .build();
  }
}
