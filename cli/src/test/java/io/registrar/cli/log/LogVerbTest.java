package io.registrar.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.SingleVerb;
import io.registrar.fixture.net.FreePorts;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verb on a log that the storage has written. */
class LogVerbTest {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final byte[] VALUE = "the value of one record".getBytes(StandardCharsets.UTF_8);

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path work;

  @Test
  void intactLogIsSummarizedAndPrinted() throws Exception {
    open().close();
    assertThat(run("status", log())).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).contains("member", "ensemble", "entries", "segment 1");
    assertThat(run("verify", log())).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).contains("none damaged");
    assertThat(run("read", log())).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).contains("1 (file 1 at ", "Started", "Accepted");
  }

  @Test
  void aChangedByteIsNamed() throws Exception {
    open().close();
    Path file = segment();
    byte[] bytes = Files.readAllBytes(file);
    bytes[indexOf(bytes)] ^= 1;
    Files.write(file, bytes);
    assertThat(run("verify", log())).isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(out.toString()).contains("DAMAGED " + file);
    assertThat(run("read", log())).isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(run("status", log())).isEqualTo(ExitStatus.NOT_KEPT.status());
  }

  @Test
  void aLogThatIsOpenAndADirectoryWithoutOneAreRefused() throws Exception {
    try (Storage running = open()) {
      assertThat(running.capabilities()).isNotEmpty();
      assertThat(run("status", log())).isEqualTo(ExitStatus.CANNOT_RUN.status());
      assertThat(err.toString()).contains("registry.log");
    }
    assertThat(run("verify", work.toString())).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("holds no log");
    assertThat(run()).isEqualTo(ExitStatus.USAGE.status());
  }

  @Test
  void recoverNeedsConfirmationAndIsRefusedIfUnnecessary() throws Exception {
    open().close();
    assertThat(run("recover", log())).isEqualTo(ExitStatus.USAGE.status());
    assertThat(err.toString()).contains("--dry_run", "--the_others_are_lost_for_good");
    for (String mode : List.of("--dry_run", "--the_others_are_lost_for_good")) {
      assertThat(run("recover", mode, log())).isEqualTo(ExitStatus.CANNOT_RUN.status());
      assertThat(err.toString()).contains("member 1 is its only member already; just start it");
    }
    assertThat(run("verify", log())).isEqualTo(ExitStatus.OK.status());
  }

  @Test
  @Tag("slow")
  void recoverAsksAboutTheMountsAndAdvisesNoDeletion(@TempDir Path other) throws Exception {
    String members = "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    try (Storage first = open(work, Map.of("log_members", members));
        Storage second = open(other, Map.of("log_members", members, "log_replica_id", "2"))) {
      first.acquire("test", Floor.NONE, SOON).close();
      second.read(SOON).close();
    }
    assertThat(run("recover", "--dry_run", log())).isZero();
    assertThat(out.toString()).contains("volumes are not merely unmounted");
    assertThat(run("recover", "--the_others_are_lost_for_good", log())).isZero();
    assertThat(out.toString()).contains("Move their files aside");
  }

  @Test
  void initRefusesAMemberThatHasOrHadALog() throws Exception {
    open().close();
    assertThat(run("init", "--work_dir=" + work)).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(run("verify", log())).isZero();

    Files.move(Path.of(log()), work.resolve("lost"));
    assertThat(run("init", "--work_dir=" + work)).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("belongs to a log already");
  }

  @Test
  void initLeavesANewDirectoryAsTheMastersOwn() {
    Path fresh = work.resolve("fresh");
    assertThat(run("init", "--work_dir=" + fresh, "--registry_name=Blue")).isZero();
    assertThat(run("init", "--work_dir=" + fresh, "--registry_name=Blue")).isZero();
    assertThat(fresh.toFile().list())
        .containsExactlyInAnyOrder("master.lock", "replicated_log.+blue.ensemble");
  }

  @Test
  void recoveringFollowsALink() throws Exception {
    open().close();
    Path link = Files.createSymbolicLink(work.resolve("link"), Path.of(log()));
    Files.write(segment(), new byte[] {'x'}, StandardOpenOption.WRITE);

    assertThat(run("recover", "--dry_run", link.toString())).isNotZero();
    assertThat(err.toString()).contains("registry.log").doesNotContain(link.toString());
  }

  /** A storage of one member, after two commits. */
  private Storage open() throws Exception {
    Storage storage = open(work, Map.of());
    StorageSession session = storage.acquire("test", Floor.NONE, SOON);
    session.snapshot().close();
    for (int i = 0; i < 2; i++) {
      session.commit(
          Batch.of(Header.of(new byte[] {1})).put(new RecordKey("agent", "a" + i), VALUE).build(),
          SOON);
    }
    return storage;
  }

  private static Storage open(Path directory, Map<String, String> options) throws Exception {
    StorageProvider provider = StorageCatalog.discover().named("replicated_log");
    return provider.open(
        StorageSettings.read(provider, RegistryName.DEFAULT, directory, options), SOON);
  }

  private String log() {
    return work.resolve("replicated_log").resolve("registry.log").toString();
  }

  private Path segment() throws Exception {
    return FileDamage.filesBelow(Path.of(log())).stream()
        .filter(file -> indexOfQuietly(file) >= 0)
        .findFirst()
        .orElseThrow();
  }

  private static int indexOfQuietly(Path file) {
    try {
      return indexOf(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where the value first stands. */
  private static int indexOf(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1)
        .indexOf(new String(VALUE, StandardCharsets.ISO_8859_1));
  }

  private int run(String... arguments) {
    return SingleVerb.of(new LogVerb(), out, err).execute(arguments);
  }
}
