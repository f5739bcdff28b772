package io.registrar.campaign.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each rule refuses a history that breaks it, and only it. */
class CheckerTest {
  private static final Write FIRST = new Write(1, 7, Write.ANY, 10);
  private static final Write SECOND = new Write(2, 7, 1, 20);
  private static final Write THIRD = new Write(3, 7, 9, 30);
  private static final State AFTER_FIRST = new State(1, State.chained(0, 1), State.share(7, 1, 10));
  private static final State AFTER_SECOND =
      new State(2, State.chained(AFTER_FIRST.chain(), 2), State.share(7, 2, 20));

  private static final Write KEYED = new Write(Write.KEYED_EVERY, 7, 1, 20);
  private static final State AFTER_KEYED =
      new State(
          2,
          State.chained(AFTER_FIRST.chain(), KEYED.number()),
          State.share(7, KEYED.number(), 20));

  private final History history = new History();

  @BeforeEach
  void acknowledgeTheFirst() {
    history.add(new Call(FIRST, "m", 10, 20, new Answer.Applied(1, 0)));
  }

  @Test
  void anUnknownWriteMayTakeEffectOrNot() {
    history.add(new Call(SECOND, "m", 30, 40, new Answer.Unknown("died")));
    history.add(new Call(THIRD, "m", 30, 40, new Answer.Refused(1, AFTER_FIRST.chain(), 1)));
    history.add(new Sighting("reader", 50, AFTER_FIRST));
    history.check(AFTER_FIRST);
    history.placed(2, 2, "listener");
    history.check(AFTER_SECOND);
    refuses(new State(2, AFTER_SECOND.chain(), 0), "not that of its writes");
  }

  @Test
  void anAcknowledgedWriteIsLost() {
    refuses(State.EMPTY, "acknowledged write is lost");
  }

  @Test
  void anotherWriteTakesItsPosition() {
    history.add(new Call(THIRD, "m", 30, 40, new Answer.Applied(1, 0)));
    refuses(AFTER_FIRST, "another has its position");
  }

  @Test
  void aWriteTakesEffectTwice() {
    history.placed(2, 1, "listener");
    refuses(AFTER_SECOND, "twice");
  }

  @Test
  void aFailedWriteTakesEffect() {
    history.add(new Call(SECOND, "m", 30, 40, new Answer.Failed("unreachable")));
    history.placed(2, 2, "listener");
    refuses(AFTER_SECOND, "reported as without effect");
  }

  @Test
  void aCompareAndSetIgnoresTheValue() {
    history.add(new Call(THIRD, "m", 30, 40, new Answer.Applied(2, 1)));
    refuses(AFTER_SECOND, "on another value");
  }

  @Test
  void aWriteSeesAnotherValue() {
    history.add(new Call(SECOND, "m", 30, 40, new Answer.Applied(2, 0)));
    refuses(AFTER_SECOND, "another value than it replaced");
  }

  @Test
  void theOrderContradictsTheClock() {
    history.add(new Call(SECOND, "m", 1, 5, new Answer.Applied(2, 1)));
    refuses(AFTER_SECOND, "began later");
  }

  @Test
  void aRefusalRestsOnACommitThatFailed() {
    history.add(new Call(THIRD, "m", 30, 40, new Answer.Refused(2, AFTER_SECOND.chain(), 2)));
    refuses(AFTER_FIRST, "never took effect");
  }

  @Test
  void aDeposedLeaderRefusesByAnOldState() {
    history.add(new Call(THIRD, "deposed", 15, 40, new Answer.Refused(0, 0, 0)));
    history.check(AFTER_FIRST);
    history.add(new Call(SECOND, "deposed", 30, 40, new Answer.Refused(0, 0, 0)));
    refuses(AFTER_FIRST, "overlooks");
  }

  @Test
  void aStateThatWasShownIsTakenBack() {
    history.add(new Sighting("listener", 50, AFTER_SECOND));
    refuses(AFTER_FIRST, "taken back");
  }

  @Test
  void aPartOfACommitIsShown() {
    history.add(new Sighting("listener", 50, new State(1, AFTER_FIRST.chain(), 0)));
    refuses(AFTER_FIRST, "not that of its position");
  }

  @Test
  void aReaderGoesBack() {
    history.add(new Sighting("reader", 50, AFTER_FIRST));
    history.add(new Sighting("reader", 60, State.EMPTY));
    refuses(AFTER_FIRST, "went back");
  }

  @Test
  void aRepeatTellsWhatBecameOfAnUnknownWrite() {
    history.add(new Call(KEYED, "m", 25, 26, new Answer.Failed("standby")));
    history.add(new Call(KEYED, "m", 30, 40, new Answer.Unknown("died")));
    history.add(new Call(KEYED, "n", 50, 60, repeated(2, 1)));
    history.check(AFTER_KEYED);
    refuses(AFTER_FIRST, "its write is lost");
  }

  @Test
  void aRepeatTakesEffectAgain() {
    history.add(new Call(KEYED, "m", 30, 40, new Answer.Unknown("died")));
    history.placed(2, KEYED.number(), "listener");
    history.add(new Call(KEYED, "n", 50, 60, new Answer.Applied(3, KEYED.number())));
    refuses(new State(3, 0, 0), "twice");
  }

  @Test
  void aRepeatGetsAnotherResult() {
    history.add(new Call(KEYED, "m", 30, 40, new Answer.Applied(2, 1)));
    history.add(new Call(KEYED, "n", 50, 60, repeated(2, 0)));
    refuses(AFTER_KEYED, "another result than the first");
  }

  @Test
  void aRepeatIsDecidedAnew() {
    history.add(new Call(KEYED, "m", 30, 40, new Answer.Applied(2, 1)));
    history.add(
        new Call(KEYED, "n", 50, 60, new Answer.Refused(2, AFTER_KEYED.chain(), KEYED.number())));
    refuses(AFTER_KEYED, "refused after its write had taken effect");
  }

  @Test
  void aRepeatFindsTheReceiptOfAFailedWrite() {
    history.add(new Call(KEYED, "m", 30, 40, new Answer.Failed("unreachable")));
    history.add(new Call(KEYED, "n", 50, 60, repeated(2, 1)));
    refuses(AFTER_KEYED, "reported as without effect");
  }

  @Test
  void aCurrentReadMayMissOnlyWhatWasAcknowledgedAfterItBegan() {
    history.add(read(15, State.EMPTY));
    history.add(read(25, AFTER_FIRST));
    history.add(new CurrentRead("n", 25, CurrentRead.LIMIT, Optional.empty()));
    history.check(AFTER_FIRST);
    history.add(read(25, State.EMPTY));
    refuses(AFTER_FIRST, "misses an acknowledged write");
  }

  @Test
  void aCurrentReadMissesWhatOnlyARepeatAcknowledged() {
    history.add(new Call(KEYED, "m", 30, 40, new Answer.Unknown("died")));
    history.add(new Call(KEYED, "n", 50, 60, repeated(2, 1)));
    history.add(read(70, AFTER_FIRST));
    refuses(AFTER_KEYED, "misses an acknowledged write");
  }

  @Test
  void aCurrentReadShowsWhatNeverTookEffect() {
    history.add(read(25, AFTER_SECOND));
    refuses(AFTER_FIRST, "taken back");
  }

  @Test
  void aCurrentReadFailsTooLate() {
    history.add(new CurrentRead("n", 25, CurrentRead.LIMIT.multipliedBy(2), Optional.empty()));
    refuses(AFTER_FIRST, "outlasted");
  }

  @Test
  void aLeakIsToldFromASpike() {
    Usage.requireNoGrowth(
        "m", LongStream.range(0, 15).mapToObj(i -> new Usage(0, i == 14 ? 99 : 30, 0)).toList());
    List<Usage> leaking =
        LongStream.range(0, 15).mapToObj(i -> new Usage(0, 30 + 2 * i, 0)).toList();
    assertThatThrownBy(() -> Usage.requireNoGrowth("m", leaking))
        .hasMessageContaining("threads grows");
  }

  private static Answer repeated(long position, long found) {
    return new Answer.Repeated(new Answer.Applied(position, found));
  }

  private static CurrentRead read(long began, State state) {
    return new CurrentRead("n", began, Duration.ZERO, Optional.of(state));
  }

  private void refuses(State last, String rule) {
    assertThatThrownBy(() -> history.check(last))
        .isInstanceOf(Violation.class)
        .hasMessageContaining(rule);
  }
}
