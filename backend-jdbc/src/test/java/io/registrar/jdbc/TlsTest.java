package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.fixture.tls.CertificateAuthority.Issued;
import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver's own parameters for TLS, against a server that takes no other connections. */
@Tag("slow")
class TlsTest {
  private static final Duration SHORT = Duration.ofSeconds(8);

  /** A server without a name that fits may be replaced by one that has it, and is asked so long. */
  private static final Duration UNNAMED = Duration.ofSeconds(4);

  private static final String DONE = "done";
  private static final String NOT_DONE = "UnavailableException";
  private static final String UNKNOWN = "CommitUnknownException";

  @TempDir private static Path directory;
  private static Issued own;
  @AutoClose private static PostgresServer server;

  @BeforeAll
  static void start() throws Exception {
    own = new CertificateAuthority(directory.resolve("own")).issue("server", "127.0.0.1");
    server = PostgresServer.startNew();
    server.requireTls(own.certificate(), own.key());
  }

  @Test
  void trustedServerIsUsedOverTlsAndAnUntrustedOneIsRefused() throws Exception {
    CertificateAuthority foreign = new CertificateAuthority(directory.resolve("foreign"));
    TestDatabase database = TestDatabase.on(server);
    try (Storage storage = open(database, "?sslmode=verify-full&sslrootcert=" + own.authority())) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
    }
    assertThatThrownBy(
            () -> open(database, "?sslmode=verify-full&sslrootcert=" + foreign.certificate()))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("PKIX");
    // The certificate is for 127.0.0.1 alone.
    assertThatThrownBy(
            () ->
                opened(
                    database,
                    database.url().replace("127.0.0.1", "localhost")
                        + "?sslmode=verify-full&sslrootcert="
                        + own.authority(),
                    UNNAMED))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("localhost");
    assertThatThrownBy(() -> open(database, "?sslmode=disable"))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("no encryption");
  }

  /**
   * The socket's buffers are full, and the writer waits while it holds TLS's lock, for which an
   * ordinary close would wait too.
   */
  @Tag("slow")
  @Test
  void aCommitThatTheServerStopsReadingEndsInTimeAndSoDoesTheNext() throws Exception {
    TestDatabase database = TestDatabase.on(server);
    try (Storage storage = open(database, "?sslmode=require")) {
      StorageSession session = TestDatabase.lead(storage);
      List<String> ends = new ArrayList<>();
      for (String round : List.of("first", "second")) {
        // Of the same timeout, so that the next one begins with its own bytes.
        session.commit(TestDatabase.put("a", round), SHORT);
        try (StoppedBackends stopped = StoppedBackends.of(database)) {
          assertThat(stopped.processes()).isNotEmpty();
          StorageSession now = session;
          CompletableFuture<String> call = CompletableFuture.supplyAsync(() -> commit(now));
          // If there is time for it, the commit is sent again to a process that is not stopped.
          ends.add(call.get(60, TimeUnit.SECONDS));
        }
        if (ends.contains(UNKNOWN)) {
          session = TestDatabase.lead(storage);
        }
      }
      assertThat(ends).allMatch(end -> List.of(DONE, NOT_DONE, UNKNOWN).contains(end));
      Map<String, String> records = TestDatabase.records(storage);
      assertThat(records).containsEntry("a", "second");
      if (ends.contains(DONE)) {
        assertThat(records).containsKey("large0");
      } else if (!ends.contains(UNKNOWN)) {
        assertThat(records).doesNotContainKey("large0");
      }
    }
  }

  private static String commit(StorageSession session) {
    try {
      session.commit(large(), SHORT);
      return DONE;
    } catch (StorageException e) {
      return e.getClass().getSimpleName();
    }
  }

  /** More than a socket's buffers take. */
  private static Batch large() {
    Batch.Builder batch = Batch.of(Header.EMPTY);
    for (int i = 0; i < 6; i++) {
      batch.put(new RecordKey("test", "large" + i), new byte[4 << 20]);
    }
    return batch.build();
  }

  private static Storage open(TestDatabase database, String parameters) throws StorageException {
    return opened(database, database.url() + parameters, TestDatabase.TIMEOUT);
  }

  private static Storage opened(TestDatabase database, String url, Duration timeout)
      throws StorageException {
    return new JdbcStorageProvider().open(database.settings(Map.of("jdbc_url", url)), timeout);
  }
}
