package io.registrar.zookeeper.internal.client;

import io.registrar.spi.OptionSpelling;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How to connect to an ensemble.
 *
 * @param address which ensemble
 * @param credentials to authenticate with
 * @param access who may do what with the nodes that we create
 * @param sessionTimeout after which the ensemble expires the session of a silent client
 * @param clientConfig a file of ZooKeeper's own client settings, such as for TLS
 * @param spelling how messages name an option
 */
public record ConnectionSettings(
    ZooKeeperUrl address,
    Optional<DigestCredentials> credentials,
    Access access,
    Duration sessionTimeout,
    Optional<Path> clientConfig,
    OptionSpelling spelling) {

  /** A copy with another session timeout. */
  public ConnectionSettings withSessionTimeout(Duration other) {
    return new ConnectionSettings(address, credentials, access, other, clientConfig, spelling);
  }

  /** The authenticated identity, for messages. */
  String identity() {
    return credentials
        .map(DigestCredentials::toString)
        .orElse("an anonymous client (no credentials were given)");
  }
}
