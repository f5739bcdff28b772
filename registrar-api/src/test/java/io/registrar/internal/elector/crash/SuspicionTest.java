package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.elector.crash.Suspicion.Finding;
import io.registrar.internal.elector.crash.Suspicion.Plain;
import io.registrar.internal.elector.crash.Suspicion.Reached;
import io.registrar.internal.elector.crash.Suspicion.Refused;
import io.registrar.internal.elector.crash.Suspicion.Step;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * The rule: a standby deposes the leadership that it reached last, if and only if that connection
 * was lost, that very address has refused since, all within the last second, and after the refusal
 * came nothing but at most one renewal.
 */
class SuspicionTest {
  private static final List<InetSocketAddress> ADDRESSES =
      List.of(
          new InetSocketAddress("127.0.0.1", 1),
          new InetSocketAddress("127.0.0.1", 2),
          new InetSocketAddress("127.0.0.2", 1));
  private static final long SECOND = 1_000_000_000;

  private record Event(Finding finding, long at) {}

  @Test
  void deposesExactlyWhenTheRuleSaysSo() {
    int deposals = 0;
    int secondLooks = 0;
    for (int seed = 0; seed < 3_000; seed++) {
      Random random = new Random(seed);
      long now = seed % 2 == 0 ? random.nextLong() : Long.MAX_VALUE - 2 * SECOND;
      List<Event> history = new ArrayList<>();
      Suspicion suspicion = Suspicion.NONE;
      for (int i = 0; i < 40; i++) {
        now += random.nextLong(random.nextInt(8) == 0 ? 2 * SECOND : SECOND / 5);
        Finding finding = any(random);
        history.add(new Event(finding, now));
        suspicion = suspicion.after(finding, now);
        Optional<Reached> deposed =
            suspicion.step() == Step.DEPOSE ? suspicion.leader() : Optional.empty();
        assertThat(deposed).as("seed %d, event %d", seed, i).isEqualTo(toDepose(history));
        deposals += deposed.isPresent() ? 1 : 0;
        secondLooks += deposed.isPresent() && finding == Plain.RENEWED ? 1 : 0;
      }
    }
    assertThat(deposals).isGreaterThan(500);
    assertThat(secondLooks).isGreaterThan(50);
  }

  private static Finding any(Random random) {
    InetSocketAddress address = ADDRESSES.get(random.nextInt(ADDRESSES.size()));
    return switch (random.nextInt(12)) {
      case 0, 1 -> new Reached(address, "term-" + random.nextInt(3));
      case 2, 3, 4, 5 -> new Refused(address);
      case 6, 7 -> Plain.LOST;
      case 8, 9 -> Plain.RENEWED;
      case 10 -> Plain.INCONCLUSIVE;
      default -> Plain.DONE;
    };
  }

  private static Optional<Reached> toDepose(List<Event> history) {
    int start = history.size() - 1;
    while (start >= 0 && !(history.get(start).finding() instanceof Reached)) {
      start--;
    }
    if (start < 0) {
      return Optional.empty();
    }
    Reached leader = (Reached) history.get(start).finding();
    List<Event> since = history.subList(start, history.size());
    List<Event> fromLoss = since.stream().dropWhile(it -> it.finding() != Plain.LOST).toList();
    List<Finding> fromRefusal =
        fromLoss.stream()
            .map(Event::finding)
            .dropWhile(it -> !it.equals(new Refused(leader.address())))
            .toList();
    boolean holds =
        !fromRefusal.isEmpty()
            && since.stream().noneMatch(it -> it.finding() == Plain.DONE)
            && history.get(history.size() - 1).at() - fromLoss.get(0).at() <= SECOND
            && (fromRefusal.size() == 1
                || fromRefusal.subList(1, fromRefusal.size()).equals(List.of(Plain.RENEWED)));
    return holds ? Optional.of(leader) : Optional.empty();
  }
}
