package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Witness;
import io.registrar.cli.snapshot.AcceptSystemVerb;
import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.testing.ForwardingStorage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What {@code accept-system} refuses, and what it leaves alone. */
class AcceptSystemCommandTest {
  private final Terminal terminal = new Terminal();

  @Test
  void itNeedsBothSystemsAndOneLocation() {
    assertThat(terminal.fail(ExitStatus.USAGE, "accept-system", "7", "--from=flags"))
        .contains("NEW");
    assertThat(terminal.fail(ExitStatus.USAGE, "accept-system", "7", "8")).contains("give either");
    assertThat(
            terminal.fail(
                ExitStatus.USAGE, "accept-system", "7", "8", "--from=flags", "--registry=jdbc"))
        .contains("give either");
  }

  @Test
  void anotherStorageIsNotOpened(@TempDir Path work) {
    assertThat(
            terminal.fail(
                ExitStatus.CANNOT_RUN,
                "accept-system",
                "7",
                "8",
                "--registry=leveldb",
                "--work_dir=" + work))
        .contains("only --registry=jdbc");
    assertThat(work).isEmptyDirectory();
  }

  /** The master is running, and may be unable to read a file that root has replaced. */
  @Test
  void theMastersWitnessIsNotWritten(@TempDir Path database, @TempDir Path work) throws Exception {
    Witness witness = Witness.in(work, "jdbc");
    LevelDbMaster.admits(database, "a1");
    try (Storage storage = LevelDbMaster.open(database)) {
      witness.begin(storage, Duration.ofSeconds(30));
    }
    String before = Files.readString(witness.file());
    LevelDbMaster.admits(database, "a2");
    StorageProvider jdbc = new AsJdbc(new AcceptingServer(LevelDbMaster.open(database)));

    int status =
        new CommandLine(new AcceptSystemVerb(StorageCatalog.of(List.of(jdbc))).spec())
            .setOut(new PrintWriter(new StringWriter()))
            .execute("7", "8", "--registry=jdbc", "--work_dir=" + work);

    assertThat(status).isZero();
    assertThat(Files.readString(witness.file())).isEqualTo(before);
  }

  private static final class AcceptingServer extends ForwardingStorage
      implements ReplaceableServer {
    AcceptingServer(Storage storage) {
      super(storage);
    }

    @Override
    public boolean acceptSystem(long old, long next, Duration timeout) {
      return true;
    }
  }

  private record AsJdbc(Storage storage) implements StorageProvider {
    @Override
    public String name() {
      return "jdbc";
    }

    @Override
    public String description() {
      return "Stands in for a database.";
    }

    @Override
    public int contractVersion() {
      return CONTRACT_VERSION;
    }

    @Override
    public List<StorageOption<?>> options() {
      return List.of(StorageOption.text("jdbc_accept_system", "ID", "Ignored."));
    }

    @Override
    public Storage open(StorageSettings settings, Duration timeout) {
      return storage;
    }
  }
}
