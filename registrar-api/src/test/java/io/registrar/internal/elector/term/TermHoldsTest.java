package io.registrar.internal.elector.term;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.watch.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A term that is asked to end does so on the thread that releases its last hold. */
class TermHoldsTest {
  @AutoClose private final BareTerm bare;
  private final Term term;

  TermHoldsTest() throws Exception {
    bare = new BareTerm();
    term = bare.term;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void eachHoldCountsOnce(int count) {
    hold().close();
    List<Watch> holds = Stream.generate(this::hold).limit(count).toList();
    term.endWhenReleased(EndReason.HANDED_OVER);
    assertThat(term.ending.hold()).isEmpty();
    for (Watch hold : holds) {
      assertThat(term.isOver()).isFalse();
      hold.close();
      hold.close();
    }
    assertThat(term.ending.over).isCompletedWithValue(EndReason.HANDED_OVER);
  }

  @Test
  void aLostLeadGrantsNoHoldAndWaitsForNone() {
    hold();
    term.end(EndReason.LEASE_LOST);
    assertThat(term.ending.hold()).isEmpty();
    assertThat(term.ending.awaitHolds()).isCompletedWithValue(true);
    assertThat(LeadingRegistrar.of(bare.registrar).isEnding()).isTrue();
  }

  @Test
  void aSuccessorIsNamedOnlyWhileTheTermLasts() {
    List<Boolean> wasOver = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      term.endAfter(() -> wasOver.add(term.isOver()), EndReason.SLOW_DISK);
    }
    assertThat(wasOver).containsExactly(false);
  }

  private Watch hold() {
    return term.ending.hold().orElseThrow();
  }
}
