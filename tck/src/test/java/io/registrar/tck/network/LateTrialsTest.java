package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.internal.CallTime;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LateTrialsTest {
  private static final Combination UNREAD = Combination.unreadRequest();
  private static final Throwable LATE =
      new Finding("5.4", "late")
          .initCause(
              new TooLate(
                  new CallTime(
                      "commit", Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ZERO)));

  private final List<Combination> controls = new ArrayList<>();
  private Optional<Duration> withoutFault = Optional.of(Duration.ofMillis(100));
  private final LateTrials trials =
      new LateTrials(
          (it, call) -> {
            controls.add(it);
            return withoutFault;
          });

  @Test
  void aProvenHangIsBeyondEveryExcuse() {
    failTwice(UNREAD);

    Finding hang = trials.provenHang(UNREAD, LATE).orElseThrow();

    assertThat(hang.rules()).containsExactly("5.4");
    assertThat(TooLate.explains(UNREAD.failed(hang, 1))).isFalse();
    assertThat(controls)
        .hasSize(3)
        .containsOnly(Combination.withoutFault(SpiCall.COMMIT_FULL, StartState.USUAL));
  }

  @Test
  void aRepeatThatPassesOrAFailureWithoutTheFaultEndsTheRow() {
    failTwice(UNREAD);
    trials.passed(UNREAD);
    failTwice(UNREAD);
    withoutFault = Optional.empty();
    failTwice(UNREAD);
    withoutFault = Optional.of(Duration.ZERO);
    failTwice(UNREAD);
  }

  @Test
  void aTrialWithoutAFaultProvesNoHang() {
    Combination healthy = Combination.withoutFault(SpiCall.COMMIT, StartState.USUAL);
    failTwice(healthy);
    failTwice(healthy);

    assertThat(controls).isEmpty();
  }

  @Test
  void theTrialForComparisonHasNoFaultInItsStateAndNeedsNoneItself() {
    for (SpiCall call : SpiCall.values()) {
      for (StartState state : StartState.values()) {
        if (state.fits(call)) {
          trials.provenHang(
              new Combination(
                  call, state, Exchange.MID_REQUEST, Fate.REQUEST_LOST, Interference.NOTHING),
              LATE);
        }
      }
    }
    List<Combination> made = List.copyOf(controls);
    made.forEach(it -> trials.provenHang(it, LATE));

    assertThat(controls)
        .isEqualTo(made)
        .allMatch(it -> it.state().fits(it.call()))
        .noneMatch(it -> it.restartsTheEngine() || it.state().followsAnUnknownOutcome())
        .noneMatch(it -> it.state() == StartState.CONNECTIONS_CUT);
  }

  private void failTwice(Combination it) {
    assertThat(trials.provenHang(it, LATE)).isEmpty();
    assertThat(trials.provenHang(it, LATE)).isEmpty();
  }

  @Test
  void loadDoesNotExcuseATrialThatWasJudgedOnACalmMachine() {
    TooLate late = new TooLate("a commit took too long");
    assertThat(TooLate.explains(late)).isTrue();
    assertThat(TooLate.explains(Combination.unreadRequest().failed(late, 1))).isFalse();
  }
}
