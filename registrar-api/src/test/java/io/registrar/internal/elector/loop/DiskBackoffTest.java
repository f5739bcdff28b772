package io.registrar.internal.elector.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.term.EndReason;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiskBackoffTest {
  private static final EndReason FULL =
      EndReason.notElected(new ClosedException("it failed", new IOException("No space left")));

  private final Optional<OpenStorage> alone =
      Optional.of(
          new OpenStorage(
              new InMemoryStorage(),
              RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build(),
              Optional.empty()));

  @Test
  void aSingleMasterRetriesAFailingDiskQuicklyAndThenRarely() {
    List<Long> pauses = pauses(FULL, alone);
    assertThat(pauses.subList(0, 8)).allMatch(millis -> millis <= 2_000);
    assertThat(pauses.subList(8, 20)).allMatch(millis -> millis >= 5_000 && millis <= 10_000);
  }

  /** A standby on a shared disk takes over by opening the storage. */
  @Test
  void openingsAndOtherFailuresAreRetriedQuickly() {
    assertThat(pauses(FULL, Optional.empty())).allMatch(millis -> millis <= 2_000);
    assertThat(pauses(EndReason.RESIGNED, alone)).allMatch(millis -> millis <= 2_000);
  }

  @Test
  void aServerWithoutAnElectionIsRetriedQuickly() {
    Storage server =
        new ForwardingStorage(new InMemoryStorage()) {
          @Override
          public Set<Capability> capabilities() {
            return Set.of(Capability.SHARED);
          }
        };
    var open = new OpenStorage(server, alone.orElseThrow().options(), Optional.empty());
    var down = EndReason.notOpened(new UnavailableException("it is down", new ConnectException()));
    assertThat(pauses(down, Optional.of(open))).allMatch(millis -> millis <= 2_000);
  }

  private static List<Long> pauses(EndReason why, Optional<OpenStorage> open) {
    Backoff backoff = new Backoff();
    return Stream.generate(() -> backoff.nextMillis(why, open)).limit(20).toList();
  }
}
