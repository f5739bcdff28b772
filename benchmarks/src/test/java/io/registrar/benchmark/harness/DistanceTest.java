package io.registrar.benchmark.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DistanceTest {
  private static final Duration ROUND_TRIP = Duration.ofMillis(200);

  @Test
  void anAnswerTakesARoundTripAndTheEndFollowsIt() throws Exception {
    try (ServerSocket member = listen();
        Relay relay = Relay.to(member.getLocalPort(), ROUND_TRIP);
        Socket near = new Socket(Loopback.HOST, relay.port())) {
      long start = System.nanoTime();
      near.getOutputStream().write(1);
      try (Socket far = member.accept()) {
        far.getOutputStream().write(far.getInputStream().read() + 1);
      }
      assertThat(near.getInputStream().readAllBytes()).containsExactly(2);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(ROUND_TRIP);
    }
  }

  @Test
  void manyBytesArriveInOrderAndShareTheirDelay() throws Exception {
    byte[] sent = new byte[16 << 20]; // 128 round trips, if each chunk waited for the last
    new Random(1).nextBytes(sent);
    try (ServerSocket member = listen();
        Relay relay = Relay.to(member.getLocalPort(), ROUND_TRIP);
        Socket near = new Socket(Loopback.HOST, relay.port());
        Socket far = member.accept()) {
      FutureTask<byte[]> read =
          new FutureTask<>(() -> far.getInputStream().readNBytes(sent.length));
      new Thread(read, "reader").start();
      long start = System.nanoTime();
      near.getOutputStream().write(sent);
      assertThat(read.get()).isEqualTo(sent);
      assertThat((System.nanoTime() - start) / ROUND_TRIP.toNanos()).isLessThan(64);
    }
  }

  @Test
  void withoutTheOptionMembersKnowEachOtherByTheirOwnPorts() throws IOException {
    Trial trial = new Trial(Path.of("."), new BenchmarkOptions());
    assertThat(Distance.knownPorts(trial, List.of(1, 2, 3))).containsExactly(1, 2, 3);
  }

  @Test
  void aNegativeRoundTripIsRefused() {
    BenchmarkOptions options =
        CommandLine.populateCommand(new BenchmarkOptions(), "--round_trip_millis=-1");
    assertThatThrownBy(options::validate).hasMessageContaining("--round_trip_millis");
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 0, InetAddress.getByName(Loopback.HOST));
  }
}
