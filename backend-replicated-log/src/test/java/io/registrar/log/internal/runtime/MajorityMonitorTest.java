package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.transport.SocketPeerNetwork;
import io.registrar.log.net.Security;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.tck.fault.internal.FreePorts;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A member that finds too few others says whom it seeks where. */
@Timeout(60)
class MajorityMonitorTest {
  @TempDir private Path directory;

  @Test
  void reportsExpectedAndRespondingMembers() throws Exception {
    Map<MemberId, InetSocketAddress> members = new TreeMap<>();
    for (int id = 1; id <= 3; id++) {
      members.put(new MemberId(id), free());
    }
    LogOptions options =
        new LogOptions(
            directory.resolve("log"),
            directory.resolve("ensemble"),
            new MemberId(1),
            Optional.of(members.get(new MemberId(1))),
            members,
            new Security.LoopbackOnly(),
            Pace.DEFAULT,
            LogOptions.Beginning.ALLOWED);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    Logger log = (Logger) LoggerFactory.getLogger(MajorityMonitor.class);
    lines.start();
    log.addAppender(lines);
    try (LogNode node = LogNode.open(options, new Nobody())) {
      new MajorityMonitor(
              node.loop(),
              (SocketPeerNetwork) node.network(),
              new TreeSet<>(members.keySet()),
              Duration.ZERO,
              name -> "--" + name)
          .run();
    } finally {
      log.detachAppender(lines);
    }
    assertThat(lines.list).hasSize(1);
    assertThat(lines.list.get(0).getFormattedMessage())
        .contains("member 1 reaches too few members", "3 of 3 are needed; reachable: 1.")
        .contains("member 2 at " + MemberAddress.write(members.get(new MemberId(2))))
        .contains("member 3 at " + MemberAddress.write(members.get(new MemberId(3))))
        .contains("registrar member move", "--log_members");
  }

  private static InetSocketAddress free() {
    return InetSocketAddress.createUnresolved("127.0.0.1", FreePorts.next());
  }

  /** Takes no interest in the log. */
  private static final class Nobody implements ReplicaListener {
    @Override
    public void reset(Footing footing) {}

    @Override
    public void chosen(Position position, Entry entry, Delivery.Effect effect) {}

    @Override
    public void onDelivery(Delivery delivery) {}

    @Override
    public void onNote(MemberId from, Bytes note) {}

    @Override
    public void ended() {}
  }
}
