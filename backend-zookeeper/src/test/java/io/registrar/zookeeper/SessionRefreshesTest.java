package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What a write proves, against a model of a follower that reports sessions when it is pinged. */
class SessionRefreshesTest {
  private static final int TIMEOUT = 6000;
  private static final Duration SESSION = Duration.ofNanos(TIMEOUT);
  private static final int PAUSE = TIMEOUT / 15;

  private record Request(long sent, long arrived, long answered) {}

  @Test
  void noWriteProvesMoreThanTheFollowerReportedBeforeForwardingIt() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      int halfTick = 1 + random.nextInt(TIMEOUT / 4);
      int phase = random.nextInt(halfTick);
      SessionRefreshes refreshes = new SessionRefreshes(0);
      List<Request> requests = new ArrayList<>();
      Deque<Request> open = new ArrayDeque<>();
      Request last = new Request(0, 0, 0);
      for (int i = 0; i < 50; i++) {
        long now = last.sent() + PAUSE + stall(random);
        while (!open.isEmpty() && open.getFirst().answered() <= now) {
          Request request = open.removeFirst();
          refreshes.answered(request.sent(), request.answered(), SESSION);
        }
        long arrived = Math.max(last.arrived(), now + stall(random));
        long lastPing = arrived - Math.floorMod(arrived - phase, halfTick);
        long reported =
            requests.stream()
                .mapToLong(Request::arrived)
                .filter(at -> at <= lastPing)
                .max()
                .orElse(0);

        assertThat(refreshes.provenByWrite(now, 0, SESSION))
            .as("seed %d, request %d", seed, i)
            .isLessThanOrEqualTo(reported);

        last = new Request(now, arrived, Math.max(last.answered(), arrived + stall(random)));
        requests.add(last);
        open.add(last);
      }
    }
  }

  @Test
  void aPromptlyAnsweredClientProvesARefreshFourRequestsAgo() {
    SessionRefreshes refreshes = new SessionRefreshes(0);
    for (long now = 0; now < 3 * TIMEOUT; now += PAUSE) {
      assertThat(refreshes.provenByWrite(now, 0, SESSION)).isEqualTo(Math.max(0, now - 4 * PAUSE));
      refreshes.answered(now, now + TIMEOUT / 100, SESSION);
    }
  }

  @Test
  void anIdleSessionCountsFromItsLastPingBeforeTheCandidacy() {
    SessionRefreshes refreshes = new SessionRefreshes(0);
    long candidacy = 10 * TIMEOUT;
    long pinged = candidacy - TIMEOUT / 3;

    assertThat(refreshes.provenByWrite(candidacy, candidacy, SESSION))
        .isEqualTo(pinged - TIMEOUT / 4);
    assertThat(refreshes.provenByWrite(candidacy + TIMEOUT, candidacy, SESSION)).isEqualTo(pinged);
  }

  private static int stall(Random random) {
    return random.nextInt(8) == 0 ? random.nextInt(TIMEOUT / 2) : 0;
  }
}
