package io.registrar.log.internal.transport.socket;

import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.function.UnaryOperator;

/**
 * The network's configuration.
 *
 * @param self this member's id
 * @param listen the listen address; port 0 picks a free port
 * @param security how peers are authenticated
 * @param limits size and count limits
 * @param timing timeouts and intervals
 * @param spelling how messages name an option of the storage
 */
public record NetworkOptions(
    MemberId self,
    InetSocketAddress listen,
    Security security,
    NetworkLimits limits,
    NetworkTiming timing,
    UnaryOperator<String> spelling) {
  /** The spelling where the log is not opened as a storage. */
  public static final UnaryOperator<String> FLAGS = name -> "--" + name;

  /** The defaults: loopback only. */
  public static NetworkOptions of(MemberId self, InetSocketAddress listen) {
    return new NetworkOptions(
        self,
        listen,
        new Security.LoopbackOnly(),
        NetworkLimits.DEFAULT,
        NetworkTiming.DEFAULT,
        FLAGS);
  }

  public NetworkOptions withSecurity(Security changed) {
    return new NetworkOptions(self, listen, changed, limits, timing, spelling);
  }

  public NetworkOptions withTiming(NetworkTiming changed) {
    return new NetworkOptions(self, listen, security, limits, changed, spelling);
  }

  public NetworkOptions withSpelling(UnaryOperator<String> changed) {
    return new NetworkOptions(self, listen, security, limits, timing, changed);
  }
}
