package io.registrar.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.procedure.Step.Action;
import io.registrar.procedure.Step.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Documented steps in any order, killed half-way, repeated or delayed, never give two active
 * registries or a master that forgets, and the manual always leads out.
 *
 * <p>{@code -Dtest.seed=N -Dtest.cases=1} replays a failure.
 */
class ProceduresTest {
  private static final long FIRST_SEED = ThisRun.seed(1);
  private static final int COUNT = ThisRun.cases(15, 400);
  private static final int LENGTH = 24;

  @TempDir private Path directory;
  private final Set<Action> succeeded = EnumSet.of(Action.REPEAT);

  @Test
  @Search
  void noOrderOfStepsGivesTwoLeadersOrLosesRecordsUnnoticed() throws IOException {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + COUNT; seed++) {
      List<Step> steps = Step.sequence(seed, LENGTH);
      Optional<AssertionError> failure = failureOf(steps);
      if (failure.isPresent()) {
        AssertionError shortest = shrink(steps, failure.get());
        throw new AssertionError("seed " + seed + ", shrunk:\n" + shortest.getMessage(), shortest);
      }
    }
    if (COUNT >= 100) {
      assertThat(succeeded).as("steps that ever succeed").contains(Action.values());
    }
  }

  private Optional<AssertionError> failureOf(List<Step> steps) throws IOException {
    try (Site site = new Site(directory)) {
      try {
        site.take(new Step(Action.LEAD, 0, 0, Fault.NONE, 0));
        site.take(new Step(Action.WRITE, 0, 0, Fault.NONE, 0));
        for (Step step : steps) {
          site.take(step);
        }
        new RecoveryProcedure(site).follow();
        succeeded.addAll(site.succeeded);
        return Optional.empty();
      } catch (Exception | AssertionError e) {
        return Optional.of(new AssertionError(String.join("\n", site.trace) + "\n" + e, e));
      }
    }
  }

  /** Leaves out one step after another while the rest still fails. */
  private AssertionError shrink(List<Step> steps, AssertionError failure) throws IOException {
    for (int i = steps.size() - 1; i >= 0; i--) {
      List<Step> fewer = new ArrayList<>(steps);
      fewer.remove(i);
      Optional<AssertionError> still = failureOf(fewer);
      if (still.isPresent()) {
        return shrink(fewer, still.get());
      }
    }
    return failure;
  }
}
