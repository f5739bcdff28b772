package io.registrar.log.sim.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.log.sim.oracle.Violation;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The protocol core on poor links and disks. {@code -Dtest.seed} and {@code -Dtest.cases} choose
 * the seeds, and {@code -Dendurance.hardships} restricts what they may draw.
 *
 * <p>R2: the leader keeps its lease, unless its majority needs a member that is syncing a fetched
 * snapshot. R3: a leader is elected, and its commits and reads take at most a few of the rounds
 * that the disks and links demand. R4: what waits for a disk stays within its bound. R5: the leader
 * truncates its log, however slowly a member catches up.
 *
 * <p>{@code -Dendurance.trace=true} prints every message.
 */
class EnduranceTest {
  private static final long FROM = ThisRun.seed(1);
  private static final long SEEDS = ThisRun.cases(50, 150);

  @Test
  @Tag("slow")
  @Search
  void theLeaderStaysAndCommitsWhileTheHardshipsLast() {
    List<String> failures =
        LongStream.range(FROM, FROM + SEEDS)
            .parallel()
            .mapToObj(EnduranceTest::failureOf)
            .flatMap(Optional::stream)
            .toList();

    assertThat(failures).isEmpty();
  }

  /** One follower installs a snapshot on a slow disk while the other's link is narrow. */
  @Test
  void theLeaseEndsIfTheMajorityNeedsAMemberThatIsSyncingAFetchedSnapshot() {
    long seed = 1_006_337_838;
    Conditions conditions = Conditions.draw(seed, EnumSet.allOf(Hardship.class));

    assertThat(new Endurance(seed, conditions).run())
        .isEqualTo(Endurance.Outcome.LEASE_LOST_TO_A_SNAPSHOT);
  }

  private static Optional<String> failureOf(long seed) {
    Conditions conditions = Conditions.draw(seed, allowed());
    try {
      new Endurance(seed, conditions).run();
      return Optional.empty();
    } catch (Violation e) {
      String failure = "seed " + seed + " breaks " + e.getMessage() + ", under " + conditions;
      System.out.println(failure);
      return Optional.of(failure);
    }
  }

  private static Set<Hardship> allowed() {
    String names = System.getProperty("endurance.hardships", "");
    return names.isEmpty()
        ? EnumSet.allOf(Hardship.class)
        : EnumSet.copyOf(Arrays.stream(names.split(",")).map(Hardship::valueOf).toList());
  }
}
