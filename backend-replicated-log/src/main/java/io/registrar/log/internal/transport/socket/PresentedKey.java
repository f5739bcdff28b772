package io.registrar.log.internal.transport.socket;

import io.registrar.internal.base.net.TlsMaterial;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Presents one certificate, even to a peer that names other authorities, so that it is logged. */
final class PresentedKey extends X509ExtendedKeyManager {
  private final TlsMaterial material;

  PresentedKey(TlsMaterial material) {
    this.material = material;
  }

  private @Nullable String choose(String... keyTypes) {
    String type = material.key().getAlgorithm();
    return Arrays.stream(keyTypes).anyMatch(type::equalsIgnoreCase) ? "own" : null;
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return material.chain().toArray(new X509Certificate[0]);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return material.key();
  }

  @Override
  public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return choose(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return choose(keyType);
  }
}
