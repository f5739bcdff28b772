package io.registrar.log.internal.transport;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the certificate that is current when a handshake starts. Each alias names one version of
 * the files, so a handshake during rotation cannot mix two. Thread-safe.
 */
final class ReloadingKey extends X509ExtendedKeyManager {
  private final Supplier<PemMaterial> source;
  private @Nullable PemMaterial latest;
  private @Nullable PemMaterial before;
  private long readings;

  ReloadingKey(Supplier<PemMaterial> source) {
    this.source = source;
  }

  private synchronized @Nullable String choose(String... keyTypes) {
    PemMaterial now = source.get();
    if (now != latest) {
      before = latest;
      latest = now;
      readings++;
    }
    for (String type : keyTypes) {
      if (type.equalsIgnoreCase(now.key().getAlgorithm())) {
        return Long.toString(readings);
      }
    }
    return null;
  }

  private synchronized @Nullable PemMaterial at(String alias) {
    return alias.equals(Long.toString(readings)) ? latest : before;
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return choose(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return choose(keyType);
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    PemMaterial material = at(alias);
    return material == null ? null : material.chain().toArray(new X509Certificate[0]);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    PemMaterial material = at(alias);
    return material == null ? null : material.key();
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
