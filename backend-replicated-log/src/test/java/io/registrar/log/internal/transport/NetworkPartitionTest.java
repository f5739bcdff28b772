package io.registrar.log.internal.transport;

import static io.registrar.log.internal.transport.TestPeer.awaitBoth;
import static io.registrar.log.internal.transport.TestPeer.awaitDelivery;
import static io.registrar.log.internal.transport.TestPeer.options;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.transport.socket.NetworkLimits;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.paxos.Bytes;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests connections that stay open but carry too little data, or none. */
@Tag("slow")
class NetworkPartitionTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int MEBIBYTE = 1 << 20;

  private static TestPeer start(int id, Duration silence) throws IOException {
    NetworkTiming timing =
        new NetworkTiming(
            Duration.ofMillis(50),
            silence,
            Duration.ofSeconds(1),
            Duration.ofMillis(20),
            Duration.ofMillis(200));
    NetworkLimits limits = new NetworkLimits(2 * MEBIBYTE, 4 * MEBIBYTE, 100, 64, 32);
    return TestPeer.start(
        TestPeer.limited(options(id, 0).withTiming(timing), limits), Optional.of(TestPeer.OURS));
  }

  @Test
  void whereOneWayIsCutTheConnectionEndsAndIsDialedAgain() throws IOException {
    Duration silence = Duration.ofSeconds(1);
    try (ProxiedPair pair = ProxiedPair.between(start(1, silence), start(2, silence))) {
      pair.holdFromOneToTwo();
      Deadline.after(LONG)
          .await(
              "both have given up",
              () ->
                  pair.one.reach(pair.two) == PeerState.Reach.NONE
                      && pair.two.reach(pair.one) == PeerState.Reach.NONE);
      pair.heal();
      awaitBoth(pair.one, pair.two);
      awaitDelivery(pair.one, pair.two, "again");
      awaitDelivery(pair.two, pair.one, "likewise");
      assertThat(pair.one.ended).as("its process lives").isEmpty();
    }
  }

  @Test
  void whereOneOfTwoConnectionsIsHeldTheOtherIsTaken() throws IOException {
    Duration silence = Duration.ofSeconds(1);
    try (ProxiedPair pair = ProxiedPair.between(start(1, silence), start(2, silence))) {
      for (Direction direction : Direction.values()) {
        pair.toTwo.hold(direction);
      }
      awaitDelivery(pair.one, pair.two, "the other way");
      awaitDelivery(pair.two, pair.one, "and back");
      Deadline.after(LONG)
          .await(
              "the held one is given up",
              () -> pair.one.reach(pair.two) == PeerState.Reach.ACCEPTED);
      awaitDelivery(pair.one, pair.two, "still");
      assertThat(pair.one.ended).as("its process lives").isEmpty();
    }
  }

  @Test
  void stalledPeerFillsOnlyItsOwnQueue() throws IOException {
    Duration never = Duration.ofMinutes(10);
    try (ProxiedPair pair = ProxiedPair.between(start(1, never), start(2, never));
        TestPeer three = start(3, never)) {
      TestPeer one = pair.one;
      three.knows(one);
      awaitBoth(one, three);
      pair.holdFromOneToTwo();
      Bytes large = Bytes.of(new byte[MEBIBYTE]);
      long most = 0;
      for (int i = 0; i < 100; i++) {
        one.network.send(pair.two.id, large);
        most = Math.max(most, waiting(pair));
      }
      assertThat(most).isPositive().isLessThanOrEqualTo(4L * MEBIBYTE);
      long dropped = one.network.counters().peers().get(pair.two.id).framesDropped();
      assertThat(dropped).isPositive();
      for (int i = 0; i < 200; i++) {
        one.network.send(pair.two.id, TestPeer.bytes("small"));
      }
      for (int i = 0; i < 50; i++) {
        awaitDelivery(one, three, "not delayed " + i);
      }
      assertThat(waiting(pair)).as("still held").isPositive();
      assertThat(one.network.counters().peers().get(three.id).framesDropped()).isZero();
      pair.heal();
      awaitDelivery(one, pair.two, "after all");
      Deadline.after(LONG).await("the queue is empty", () -> waiting(pair) == 0);
    }
  }

  private static long waiting(ProxiedPair pair) {
    return pair.one.network.counters().peers().get(pair.two.id).bytesWaiting();
  }
}
