package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.internal.CallTime;
import io.registrar.tck.fault.internal.CallWatch;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.Finding;
import io.registrar.tck.plain.PlainStorageProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests takeovers with a simulated clock and machine load. */
class StoppedHoldersTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final StoppedHolders holders = new StoppedHolders(LIMIT, this::acquire, Machine::new);
  @AutoClose private Storage storage;
  private StorageSession session;
  private boolean starved = true;
  private Duration stoodStill = Duration.ZERO;
  private Duration now = Duration.ZERO;
  private int refusals;

  @BeforeEach
  void open(@TempDir Path directory) throws StorageException {
    storage = StorageTarget.of(PlainStorageProvider.class, directory).open();
    session = RegistryUnderTest.lead(storage);
  }

  @Test
  void aTakeoverInTimeNeedsNoFurtherOne() throws Exception {
    assertThat(takeOver(0)).containsSame(session);

    assertThat(holders.needAnother()).isFalse();
    holders.mustNotHaveBlocked();
  }

  @Test
  void threeBlockedTakeoversBreakTheRuleEvenIfOtherStopsMissTheLock() throws Exception {
    for (int blocked = 0; blocked < 2; blocked++) {
      assertThat(takeOver(3)).isEmpty();
      assertThat(takeOver(0)).isPresent();
      assertThat(holders.needAnother()).isTrue();
    }

    assertThatThrownBy(() -> takeOver(3))
        .isInstanceOf(Finding.class)
        .hasMessageContaining("rule 3.4")
        .matches(failure -> !TooLate.explains(failure));
  }

  @Test
  void takeoversThatStallsExplainEndWithoutAVerdict() throws Exception {
    stoodStill = Duration.ofSeconds(10);
    do {
      assertThat(takeOver(3)).isEmpty();
    } while (holders.needAnother());

    assertThatThrownBy(holders::mustNotHaveBlocked)
        .isInstanceOf(MachineTooBusy.class)
        .hasMessageContainingAll("stood still for 10,000 ms", "locked");
  }

  @Test
  void aSingleRefusalGivesNoVerdictEither() throws Exception {
    assertThat(takeOver(1)).isPresent();

    assertThatThrownBy(holders::mustNotHaveBlocked).isInstanceOf(MachineTooBusy.class);
  }

  @Test
  void onACalmMachineTheFirstRefusalFails() {
    starved = false;

    assertThatThrownBy(() -> takeOver(1))
        .hasMessageContaining("locked")
        .matches(failure -> Finding.in(failure).orElseThrow().rules().equals(List.of("3.4")))
        .matches(failure -> !TooLate.explains(failure));
  }

  private Optional<StorageSession> takeOver(int refused) throws Exception {
    refusals = refused;
    return holders.takeOver(() -> refusals = 0);
  }

  private StorageSession acquire() throws UnavailableException {
    if (refusals-- > 0) {
      now = now.plus(LIMIT).plusMillis(1);
      throw new UnavailableException("locked");
    }
    return session;
  }

  private final class Machine implements CallWatch {
    private final Duration began = now;

    @Override
    public CallTime timeOf(String call, Duration limit) {
      return new CallTime(call, limit, now.minus(began), stoodStill);
    }

    @Override
    public Optional<String> starvation() {
      return Optional.of("a crowd").filter(any -> starved);
    }
  }
}
