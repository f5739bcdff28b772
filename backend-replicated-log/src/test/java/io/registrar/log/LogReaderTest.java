package io.registrar.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member does not take what it has learned so far for the whole log. */
@Timeout(180)
class LogReaderTest {
  private static final Duration CALL = Duration.ofMinutes(1);
  private static final Duration BRIEFLY = Duration.ofMillis(50);

  @TempDir private Path root;

  private final Map<MemberId, InetSocketAddress> members =
      Map.of(new MemberId(1), freeAddress(), new MemberId(2), freeAddress());

  @Test
  void aFollowerKnowsTheEndOnlyFromAMajority() throws Exception {
    try (ReplicatedLog follower = open(2)) {
      LogReader reader = follower.reader();
      long last = 0;
      try (ReplicatedLog leader = open(1)) {
        LogWriter writer = leader.writer("test", CALL);
        for (int entries = 1; entries <= 5; entries++) {
          last = writer.append("entry".getBytes(UTF_8), CALL);
          assertThat(reader.end(CALL)).isGreaterThanOrEqualTo(last);
          assertThat(reader.read(0, last, CALL)).hasSize(entries);
        }
      }

      long unknown = last + 100;
      assertThatThrownBy(() -> reader.end(BRIEFLY)).isInstanceOf(LogUnavailableException.class);
      assertThatThrownBy(() -> reader.read(0, unknown, BRIEFLY))
          .isInstanceOf(LogUnavailableException.class)
          .hasMessageContaining("this member knows the log through");
    }
  }

  private ReplicatedLog open(int id) throws IOException {
    LogOptions alone = LogOptions.alone(root.resolve("log" + id));
    MemberId self = new MemberId(id);
    return ReplicatedLog.open(
        new LogOptions(
            alone.directory(),
            alone.memory(),
            self,
            Optional.of(members.get(self)),
            members,
            alone.security(),
            alone.pace(),
            alone.beginning()));
  }

  private static InetSocketAddress freeAddress() {
    return InetSocketAddress.createUnresolved("127.0.0.1", FreePorts.next());
  }
}
