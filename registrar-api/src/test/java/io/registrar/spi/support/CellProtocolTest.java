package io.registrar.spi.support;

import static io.registrar.spi.support.SimulatedCell.HOP;
import static io.registrar.spi.support.SimulatedCell.MS;
import static io.registrar.spi.support.SimulatedContender.POLL;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.spi.support.SimulatedCell.Weather;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The rules of {@link CellProtocol}, by simulation. After every event, at most one leads.
 *
 * <p>After a change to the election, simulate more seeds: {@code bin/test registrar-api
 * CellProtocolTest -Dtest.cases=20000}.
 */
class CellProtocolTest {
  private static final int SEEDS = ThisRun.cases(40, 240);
  private static final long FIRST_SEED = ThisRun.seed(0);

  /** To notice a change, and to answer it. */
  private static final long AT_ONCE = POLL + 8 * HOP;

  private static final long LONGEST_LEASE = 4300 * MS;

  @Test
  @Search
  void neverTwoLeadAndOneDoesWhenItIsCalm() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      try {
        new Run(seed).all();
      } catch (AssertionError e) {
        throw new AssertionError("-Dtest.seed=" + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private static final class Run {
    private final SimulatedCell cell;
    private final List<SimulatedContender> all = new ArrayList<>();

    Run(long seed) {
      cell = new SimulatedCell(seed);
      for (int n = 0; n < 4; n++) {
        all.add(new SimulatedContender(cell, "master-" + n));
      }
    }

    void all() {
      mustElect(AT_ONCE, "in an absent cell");
      storm();
      mustKeep(mustElect(LONGEST_LEASE + 2 * AT_ONCE, "after the storm"));
      resignation();
      cutOff();
      cell.weather = Weather.MUTE_WRITES;
      resignation();
      cell.weather = Weather.CALM;
      deletion();
    }

    private void storm() {
      cell.weather = Weather.STORM;
      for (int n = 0; n < 60; n++) {
        run(cell.random.nextLong(1500 * MS));
        int which = cell.random.nextInt(all.size());
        SimulatedContender one = all.get(which);
        switch (cell.random.nextInt(6)) {
          case 0 -> { // it restarts under its old name
            one.dead = true;
            all.set(which, new SimulatedContender(cell, one.candidate.id()));
          }
          case 1, 2 -> one.resign(one.term());
          default -> one.campaigns = cell.random.nextInt(4) > 0;
        }
      }
      cell.weather = Weather.CALM;
      all.forEach(one -> one.campaigns = true);
      run(5000 * MS + LONGEST_LEASE); // what was late arrives
    }

    private void resignation() {
      SimulatedContender old = leader().orElseThrow();
      long term = old.term();
      old.campaigns = cell.random.nextBoolean();
      all.forEach(SimulatedContender::lookSlowly);
      old.resign(term);
      assertThat(old.leads()).as("leads after resigning").isFalse();
      SimulatedContender next = mustElect(3 * AT_ONCE, "after a resignation");
      old.campaigns = true;
      old.resign(term);
      mustKeep(next);
    }

    /** To the others it has died, but it leads until its own clock tells it. */
    private void cutOff() {
      SimulatedContender old = leader().orElseThrow();
      old.cutOff = true;
      long bound = old.lease.toNanos() * 105 / 100 + 2 * AT_ONCE;
      boolean replaced = cell.runUntil(bound, () -> leader().filter(it -> it != old).isPresent());
      assertThat(replaced).as("replaces a silent leader").isTrue();
      all.remove(old);
      mustKeep(leader().orElseThrow());
    }

    /** Against the cell's contract; but the leader learns at its next read. */
    private void deletion() {
      SimulatedContender old = leader().orElseThrow();
      all.forEach(one -> one.campaigns = false);
      cell.content = Optional.empty();
      assertThat(cell.runUntil(AT_ONCE, () -> !old.leads())).as("notices a lost cell").isTrue();
    }

    private SimulatedContender mustElect(long within, String when) {
      assertThat(cell.runUntil(within, () -> leader().isPresent())).as("elects " + when).isTrue();
      return leader().orElseThrow();
    }

    private void mustKeep(SimulatedContender one) {
      long term = one.term();
      boolean lost =
          cell.runUntil(
              LONGEST_LEASE + cell.random.nextLong(LONGEST_LEASE),
              () -> leader().isEmpty() || one.term() != term || !one.leads());
      assertThat(lost).as("an unhindered leader lost its lease").isFalse();
      assertThat(all).allMatch(it -> it.state.leader().equals(Optional.of(one.candidate)));
      assertThat(all).noneMatch(it -> it.state.doubtsLeader());
    }

    private void run(long time) {
      cell.runUntil(
          time,
          () -> {
            leader(); // fails if there are two
            return false;
          });
    }

    private Optional<SimulatedContender> leader() {
      return all.stream()
          .filter(SimulatedContender::leads)
          .reduce(
              (one, other) -> {
                throw new AssertionError("two lead at " + cell.now / MS + " ms");
              });
    }
  }
}
