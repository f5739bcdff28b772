package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Candidate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderAnnouncerTest {
  @Test
  void announcementsGoOnAfterAnError() throws InterruptedException {
    CountDownLatch sent = new CountDownLatch(3);
    Duration brief = Duration.ofMillis(10);
    try (LeaderAnnouncer announcer =
        new LeaderAnnouncer(
            brief,
            brief,
            () -> List.of(new MemberId(2)),
            (to, note) -> {
              sent.countDown();
              throw new OutOfMemoryError("as the test asks");
            })) {
      announcer.leads(new Candidate("ann", ""));
      assertThat(sent.await(20, TimeUnit.SECONDS)).isTrue();
    }
  }
}
