package io.registrar.log.net;

import java.nio.file.Path;

/** [For embedders] Which peers may connect, and how they are authenticated. */
public sealed interface Security {

  /** No authentication; listens on and connects to loopback addresses only. */
  record LoopbackOnly() implements Security {}

  /**
   * No authentication: any process that reaches the port is trusted. Only for a network in which
   * every host is trusted.
   */
  record Insecure() implements Security {}

  /**
   * Both ends present a certificate signed by the CA. The certificate of member 2 must have the DNS
   * name {@code member-2} among its subject alternative names; a client's certificate has no such
   * name.
   *
   * <p>A member refuses to start if its certificate does not name it or does not match the key. It
   * warns of a certificate that a peer rejects, that has expired, or that expires within two weeks.
   *
   * <p>A member reloads changed files, and closes the connections of peers that it no longer
   * trusts. While the files do not match each other, it logs that and keeps using the previous
   * contents.
   *
   * @param certificate PEM: this member's certificate, and any intermediate certificates
   * @param key PEM: its private key, PKCS #8, not encrypted
   * @param authority PEM: one or more certificates that are trusted
   */
  record MutualTls(Path certificate, Path key, Path authority) implements Security {}
}
