package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.leader.StorageSource;
import io.registrar.record.MasterInfo;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.FileDamage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verbs find the witness of a named registry, and leave those of the others alone. */
@Tag("slow")
class NamedWitnessTest {
  private static final RegistryName BLUE = new RegistryName("blue");

  private final Terminal terminal = new Terminal();
  @TempDir private Path directory;
  private Path work;
  private String file;

  @BeforeEach
  void paths() {
    work = directory.resolve("work");
    file = directory.resolve("snapshot").toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"beside another", "alone with registry.witness", "a reference master"})
  void aLossIsNamedAndAccepted(String blueIs) throws Exception {
    boolean beside = blueIs.startsWith("beside");
    Witness witness = beside ? named() : plain();
    lead(BLUE, witness);
    if (beside) {
      lead(RegistryName.DEFAULT, plain());
    } else if (blueIs.endsWith("master")) {
      Files.createFile(work.resolve("master.lock"));
    }
    onBlue("snapshot", "save", file);
    lead(BLUE, witness);
    FileDamage.deleteTree(work.resolve("registry.leveldb/blue.db"));

    String said = onBlue("snapshot", "restore", file, "--replace");
    assertThat(said).contains("unless they saw a later version", "former leader first and alone");
    RecoveryException refusal =
        catchThrowableOfType(RecoveryException.class, () -> lead(BLUE, witness));
    String loss = refusal.loss().orElseThrow().toString();
    assertThat(said).contains("accept-loss " + loss);
    onBlue("accept-loss", loss);

    lead(BLUE, witness);
    assertThat(Files.exists(named().file())).isEqualTo(beside);
    if (beside) {
      lead(RegistryName.DEFAULT, plain());
    }
  }

  @Test
  void aRestoreIntoANewDirectoryBeginsAWitnessThatCanBeRenamed() throws Exception {
    restoreIntoANewDirectory();

    Files.move(plain().file(), named().file());
    lead(RegistryName.DEFAULT, plain());
    lead(BLUE, named());
  }

  @Test
  void aMoveLeavesTheOtherRegistryAlone() throws Exception {
    lead(BLUE, named());
    lead(RegistryName.DEFAULT, plain());
    Path flags =
        Files.writeString(
            directory.resolve("flags"), "registry=leveldb\nregistry_name=blue\nwork_dir=" + work);
    terminal.succeed(
        "migrate",
        "--from=" + flags,
        "--registry=replicated_log",
        "--registry_name=blue",
        "--work_dir=" + work);

    lead(BLUE, Witness.in(work, "replicated_log", BLUE));
    lead(RegistryName.DEFAULT, plain());
  }

  @Test
  void aMoveAndItsUndoingSayThatTheNameChanges() throws Exception {
    lead(BLUE, plain());
    Path flags =
        Files.writeString(
            directory.resolve("flags"), "registry=leveldb\nregistry_name=blue\nwork_dir=" + work);
    String from = "--from=" + flags;
    String to = "--work_dir=" + directory.resolve("next");
    String renamed = "--registry_name=registry";

    assertThat(terminal.succeed("migrate", from, "--registry=leveldb", to, renamed))
        .containsSubsequence(
            "from 'blue' to 'registry'", "records were moved", "leveldb --registry_name=registry");
    assertThat(directory.resolve("next").resolve(Witness.FILE_NAME)).exists();
    assertThatThrownBy(() -> lead(BLUE, plain())).hasMessageContaining("--registry_name=registry");
    assertThat(terminal.succeed("migrate", from, "--registry=leveldb", to, renamed, "--back"))
        .containsSubsequence(
            "from 'registry' to 'blue'", "is back", "leveldb --registry_name=blue");
  }

  @Test
  void aRestoreDemandsTheName() throws Exception {
    lead(BLUE, plain());
    onBlue("snapshot", "save", file);
    Path store = work.resolve("registry.leveldb");
    FileDamage.deleteTree(store);

    assertThat(
            terminal.fail(
                ExitStatus.USAGE,
                "snapshot",
                "restore",
                file,
                "--registry=leveldb",
                "--work_dir=" + work))
        .contains("--registry_name=NAME is needed");
    assertThat(store).doesNotExist();
  }

  @Test
  void aMoveKeepsTheName() throws Exception {
    lead(BLUE, named());
    Path from =
        Files.writeString(
            work.resolve("flags"), "registry=leveldb\nregistry_name=blue\nwork_dir=" + work);

    assertThat(
            terminal.succeed(
                "migrate",
                "--from=" + from,
                "--registry=leveldb",
                "--work_dir=" + work.resolve("new")))
        .contains("--registry_name=blue")
        .doesNotContain("name changes");
  }

  @Test
  void witnessesShareNoTemporaryFile() throws Exception {
    Files.createDirectories(work.resolve("registry.witness.new"));
    lead(BLUE, named());
    assertThat(named().file()).exists();
  }

  private void restoreIntoANewDirectory() throws Exception {
    lead(BLUE, named());
    onBlue("snapshot", "save", file);
    FileDamage.deleteTree(work);
    onBlue("snapshot", "restore", file);
  }

  private String onBlue(String... verb) {
    Stream<String> place =
        Stream.of("--registry=leveldb", "--registry_name=blue", "--work_dir=" + work);
    return terminal.succeed(Stream.concat(Stream.of(verb), place).toArray(String[]::new));
  }

  private Witness named() {
    return Witness.in(work, "leveldb", BLUE);
  }

  private Witness plain() {
    return Witness.in(work, "leveldb");
  }

  private void lead(RegistryName name, Witness witness) throws Exception {
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).witness(witness).build();
    try (Storage storage = StorageSource.named(witness.backend(), name, work, Map.of()).open()) {
      Registrar.recover(storage, options).close();
    }
  }
}
