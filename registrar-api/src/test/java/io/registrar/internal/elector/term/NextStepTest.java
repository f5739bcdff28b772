package io.registrar.internal.elector.term;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.elector.term.NextStep.Action;
import io.registrar.internal.elector.term.NextStep.Displaced;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.leader.AfterLostLead;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The whole table of what a master does after an attempt to lead. */
class NextStepTest {
  /** Remedy, choice, displaced and remote, with * for any; then looks, waits and action. */
  private static final String TABLE =
      """
      STAND_BY    *       *              *     0 false PAUSE
      FOLLOW_MOVE *       *              *     0 false FOLLOW_MOVE
      TRY_AGAIN   EXIT    NONE           *     1 false END
      TRY_AGAIN   STANDBY NONE           *     1 false PAUSE
      TRY_AGAIN   *       WORK_DIRECTORY true  1 false PAUSE
      TRY_AGAIN   *       WORK_DIRECTORY false 1 true  PAUSE
      TRY_AGAIN   *       STORAGE        *     1 true  PAUSE
      TRY_AGAIN   *       ONLY_COPY      *     1 false PAUSE
      OPEN_AGAIN  EXIT    NONE           *     1 false END
      OPEN_AGAIN  STANDBY NONE           *     1 false REOPEN
      OPEN_AGAIN  *       WORK_DIRECTORY true  1 false REOPEN
      OPEN_AGAIN  *       WORK_DIRECTORY false 1 true  REOPEN
      OPEN_AGAIN  *       STORAGE        *     1 true  REOPEN
      OPEN_AGAIN  *       ONLY_COPY      *     1 true  REOPEN
      NONE        *       NONE           *     1 false END
      NONE        *       WORK_DIRECTORY *     1 true  END
      NONE        *       STORAGE        *     1 true  END
      NONE        *       ONLY_COPY      *     1 true  END
      NEW_PROCESS *       NONE           *     1 false END
      NEW_PROCESS *       WORK_DIRECTORY *     1 true  END
      NEW_PROCESS *       STORAGE        *     1 true  END
      NEW_PROCESS *       ONLY_COPY      *     1 true  END
      REPAIR      *       NONE           *     1 false END
      REPAIR      *       WORK_DIRECTORY *     1 true  END
      REPAIR      *       STORAGE        *     1 true  END
      REPAIR      *       ONLY_COPY      *     1 true  END
      """;

  @Test
  void everyCaseHasOneRowAndFollowsIt() {
    for (Ending ending :
        EnumSet.complementOf(EnumSet.of(Ending.MOVED, Ending.TAKEOVER_FINDS_MOVE))) {
      for (AfterLostLead choice : AfterLostLead.values()) {
        for (Displaced displaced : Displaced.values()) {
          check(ending, choice, displaced, true);
          check(ending, choice, displaced, false);
        }
      }
    }
  }

  @Test
  void deletedFilesAreNoLossAfterAMove() {
    for (Ending move : List.of(Ending.MOVED, Ending.TAKEOVER_FINDS_MOVE)) {
      assertThat(NextStep.awaitsFiles(EndReason.of(move, "moved"), Displaced.ONLY_COPY)).isFalse();
    }
  }

  private static void check(Ending ending, AfterLostLead choice, Displaced found, boolean remote) {
    List<Object> given = List.of(ending.remedy, choice, found, remote);
    List<String[]> rows = new ArrayList<>(TABLE.lines().map(it -> it.split(" +")).toList());
    for (int i = 0; i < given.size(); i++) {
      int column = i;
      rows.removeIf(row -> !List.of("*", given.get(column).toString()).contains(row[column]));
    }
    assertThat(rows).as("the rows of %s", given).hasSize(1);
    String[] row = rows.get(0);
    AtomicInteger looks = new AtomicInteger();

    NextStep next =
        NextStep.after(
            EndReason.of(ending, "it has ended"),
            choice,
            () -> {
              looks.incrementAndGet();
              return found;
            },
            remote);

    assertThat(next)
        .as("after %s", given)
        .isEqualTo(new NextStep(Boolean.parseBoolean(row[5]), Action.valueOf(row[6])));
    assertThat(looks).as("the looks after %s", given).hasValue(Integer.parseInt(row[4]));
  }
}
