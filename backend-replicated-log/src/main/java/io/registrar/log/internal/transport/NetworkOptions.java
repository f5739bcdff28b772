package io.registrar.log.internal.transport;

import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;

/**
 * The network's configuration.
 *
 * @param self this member's id
 * @param listen the listen address; port 0 picks a free port
 * @param security how peers are authenticated
 * @param limits size and count limits
 * @param timing timeouts and intervals
 */
public record NetworkOptions(
    MemberId self,
    InetSocketAddress listen,
    Security security,
    NetworkLimits limits,
    NetworkTiming timing) {

  /** The defaults: loopback only. */
  public static NetworkOptions of(MemberId self, InetSocketAddress listen) {
    return new NetworkOptions(
        self, listen, new Security.LoopbackOnly(), NetworkLimits.DEFAULT, NetworkTiming.DEFAULT);
  }

  public NetworkOptions withSecurity(Security changed) {
    return new NetworkOptions(self, listen, changed, limits, timing);
  }

  public NetworkOptions withLimits(NetworkLimits changed) {
    return new NetworkOptions(self, listen, security, changed, timing);
  }

  public NetworkOptions withTiming(NetworkTiming changed) {
    return new NetworkOptions(self, listen, security, limits, changed);
  }
}
