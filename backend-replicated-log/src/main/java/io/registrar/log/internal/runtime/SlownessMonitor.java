package io.registrar.log.internal.runtime;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.log.internal.runtime.loop.DiskDelay;
import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names this member's disk and links when they come near the limits within which the log keeps its
 * leader, and the members that hold its log back. Run each second, it also logs them, once a minute
 * each. Thread-safe.
 */
final class SlownessMonitor implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(SlownessMonitor.class);

  /** How long a peer may take to acknowledge a packet when it has nothing to send. */
  private static final Duration ACKNOWLEDGEMENT = Duration.ofSeconds(1);

  private final ThrottledLog log = new ThrottledLog(LOG, Duration.ofMinutes(1));
  private final MemberId self;
  private final Duration election;
  private final DiskDelay disk;
  private final Supplier<Map<MemberId, PeerState>> links;
  private final Supplier<List<MemberId>> holdingBack;
  private final String timeoutOption;

  SlownessMonitor(
      MemberId self,
      Pace pace,
      DiskDelay disk,
      Supplier<Map<MemberId, PeerState>> links,
      Supplier<List<MemberId>> holdingBack,
      UnaryOperator<String> spelling) {
    this.self = self;
    this.election = pace.election();
    this.disk = disk;
    this.links = links;
    this.holdingBack = holdingBack;
    this.timeoutOption = spelling.apply("log_election_timeout");
  }

  List<String> describe() {
    return List.copyOf(find().values());
  }

  @Override
  public void run() {
    find().forEach((part, warning) -> log.warn(part, "{}", warning));
  }

  /** The disk is listed under this member's id, and a link under that of its other end. */
  private Map<Object, String> find() {
    Map<Object, String> slow = new LinkedHashMap<>();
    Duration write = disk.longest(System.nanoTime());
    if (write.compareTo(election) >= 0) {
      slow.put(
          self,
          "the disk of member "
              + self.value()
              + " is slow: a synced write has taken "
              + seconds(write)
              + ", and commits wait for a majority of the disks; check that disk");
    }
    links
        .get()
        .forEach(
            (peer, link) -> {
              if (link.roundTrip().compareTo(election.dividedBy(3)) >= 0) {
                slow.put(peer, distant(peer, link.roundTrip()));
              } else if (link.queueTime().compareTo(election.plus(ACKNOWLEDGEMENT)) >= 0) {
                slow.put(peer, thin(peer, link.queueTime()));
              }
            });
    holdingBack.get().forEach(peer -> slow.put(lagging(peer), lagging(peer)));
    return slow;
  }

  private String lagging(MemberId peer) {
    return "member "
        + peer.value()
        + " catches up so slowly that it holds back the log of member "
        + self.value()
        + ", and must begin again from a snapshot if it falls further behind; check its disk, and"
        + " that its link carries three times the writes";
  }

  private String distant(MemberId peer, Duration roundTrip) {
    return link(peer)
        + "a round trip takes "
        + seconds(roundTrip)
        + ", and a lease needs less than half of "
        + timeoutOption
        + "; check the link and that member, or raise the timeout on all members";
  }

  private String thin(MemberId peer, Duration waited) {
    return link(peer)
        + "a message has taken "
        + seconds(waited)
        + " to arrive; check the link's bandwidth and MTU, and that member";
  }

  private String link(MemberId peer) {
    return "the link between member " + self.value() + " and member " + peer.value() + " is slow: ";
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }
}
