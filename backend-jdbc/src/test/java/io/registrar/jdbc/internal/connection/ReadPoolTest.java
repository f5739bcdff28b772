package io.registrar.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.TestDatabase;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool learns about its server on its first connection, which may be cut like any other. */
@Tag("slow")
class ReadPoolTest {
  /** Fewer bytes than the reply to a query has. */
  private static final int STEP = 50;

  @Test
  void aCutAnywhereInTheFirstReadLeavesThePoolUsable() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (TcpProxy proxy = TcpProxy.to(database.server().address())) {
      Map<String, String> far =
          Map.of("jdbc_url", PostgresServer.url(proxy.address(), database.name()));
      long replies;
      try (Storage storage = database.open(far)) {
        long before = proxy.passed(Direction.TO_CLIENT);
        storage.read(TestDatabase.TIMEOUT).close();
        replies = proxy.passed(Direction.TO_CLIENT) - before;
      }
      for (long bytes = 0; bytes < replies; bytes += STEP) {
        try (Storage storage = database.open(far)) {
          proxy.cutAfter(Direction.TO_CLIENT, bytes);
          Throwable cut = catchThrowable(() -> storage.read(Duration.ofSeconds(2)).close());
          assertThat(cut == null || cut instanceof UnavailableException).as("%s", cut).isTrue();
          proxy.heal();
          assertThat(catchThrowable(() -> storage.read(TestDatabase.TIMEOUT).close()))
              .as("a read after a cut at byte %d", bytes)
              .isNull();
        }
      }
    }
  }
}
