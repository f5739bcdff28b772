package io.registrar.log.internal.runtime.monitor;

import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.transport.PeerState.Reach;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a member that listens on loopback while its peers are on other machines. Debian and
 * Ubuntu cause that by giving a machine's own name the address 127.0.1.1. Such a member still dials
 * the others, so it looks healthy. One thread checks, and any may read.
 */
final class LoopbackListener {
  private static final Logger LOG = LoggerFactory.getLogger(LoopbackListener.class);

  private final String text;
  private boolean forwarded;
  private volatile boolean warns;

  private LoopbackListener(String text) {
    this.text = text;
  }

  /** Empty unless the bound address is on loopback. */
  static Optional<LoopbackListener> at(
      InetSocketAddress bound, MemberId self, UnaryOperator<String> spelling) {
    if (!bound.getAddress().isLoopbackAddress()) {
      return Optional.empty();
    }
    String number = bound.getAddress().getHostAddress();
    return Optional.of(
        new LoopbackListener(
            "member "
                + self.value()
                + " listens at "
                + MemberAddress.write(bound)
                + (bound.getHostString().equals(number) ? "" : ", which here is " + number)
                + ", a loopback address that the members on other machines cannot dial: set "
                + spelling.apply("log_listen")
                + " to an address of this machine that they reach, or to 0.0.0.0:"
                + bound.getPort()
                + " for all of them"));
  }

  /**
   * @param connections those that this member has to each peer on another machine; asked only while
   *     they matter, since the answer takes a search of all network interfaces
   */
  void check(Supplier<List<Reach>> connections) {
    if (forwarded) {
      return;
    }
    List<Reach> elsewhere = connections.get();
    // One that got through shows that a proxy or a tunnel leads here, even after it has gone.
    forwarded = elsewhere.contains(Reach.ACCEPTED) || elsewhere.contains(Reach.BOTH);
    boolean warned = warns;
    warns = !forwarded && !elsewhere.isEmpty();
    if (warns && !warned) {
      LOG.warn(text);
    } else if (warned && forwarded) {
      LOG.info("a member on another machine has reached the loopback address, so it can stay");
    }
  }

  Optional<String> warning() {
    return warns ? Optional.of(text) : Optional.empty();
  }
}
