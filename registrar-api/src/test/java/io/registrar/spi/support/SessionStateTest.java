package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SessionStateTest {
  private boolean snapshotIsOver = true;
  private final SessionState state = new SessionState(7, () -> snapshotIsOver);

  static List<StorageException> finalFailures() {
    return List.of(
        new CommitUnknownException("no reply"),
        new DamagedException("a bad checksum"),
        new IncompatibleException("a newer format"));
  }

  @ParameterizedTest
  @MethodSource("finalFailures")
  void laterCallsAreClosedWithTheFirstFailureAsTheirCause(StorageException first) {
    failCommit(first);
    state.recordFailure(new FencedException("later"));

    assertThatThrownBy(() -> state.commit(() -> 1))
        .isInstanceOf(ClosedException.class)
        .cause()
        .isSameAs(first);
  }

  @Test
  void aFencedSessionStaysFencedWhenItIsClosed() {
    FencedException fenced = new FencedException("fenced by epoch 8");
    assertThatThrownBy(
            () ->
                state.confirm(
                    () -> {
                      throw fenced;
                    }))
        .isSameAs(fenced);
    state.close();

    assertThatThrownBy(() -> state.commit(() -> 1))
        .isInstanceOf(FencedException.class)
        .isNotSameAs(fenced)
        .hasMessage("fenced by epoch 8");
  }

  @Test
  void itContinuesAfterAnOutageAndAnOpenSnapshot() throws StorageException {
    failCommit(new UnavailableException("no connection"));
    snapshotIsOver = false;
    assertThatIllegalStateException().isThrownBy(() -> state.commit(() -> 1));
    snapshotIsOver = true;

    assertThat(state.commit(() -> 1)).isOne();
  }

  @Test
  void aClosedSessionRefusesCalls() {
    state.close();

    assertThatThrownBy(() -> state.confirm(() -> {}))
        .isInstanceOf(ClosedException.class)
        .hasMessage("the session of epoch 7 was closed");
    assertThat(state.hasFailed()).isFalse();
  }

  private void failCommit(StorageException failure) {
    assertThatThrownBy(
            () ->
                state.commit(
                    () -> {
                      throw failure;
                    }))
        .isSameAs(failure);
  }
}
