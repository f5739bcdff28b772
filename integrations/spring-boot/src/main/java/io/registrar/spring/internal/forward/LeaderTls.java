package io.registrar.spring.internal.forward;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;

/**
 * How a standby checks the leader's certificate. It follows Boot's reloads of the bundles.
 *
 * <p>A server with {@code server-name-bundles} refuses a request whose {@code Host} belongs to
 * another certificate than its connection does. For such a host the standby therefore asks for the
 * certificate of that name, and also trusts the chain that it has itself in that name's bundle.
 */
final class LeaderTls {
  private final String trusted;
  private final ObjectProvider<SslBundles> bundles;
  private final Map<String, String> bundleByServerName = new HashMap<>();
  private final Map<String, Sockets> byBundle = new ConcurrentHashMap<>();

  private record Sockets(List<SslBundle> from, SSLSocketFactory factory) {}

  /**
   * @param trusted the bundle whose trust store checks the leader; empty for the JVM's
   */
  LeaderTls(String trusted, ObjectProvider<SslBundles> bundles, Environment settings) {
    this.trusted = trusted;
    this.bundles = bundles;
    Binder binder = Binder.get(settings);
    for (int i = 0; ; i++) {
      String entry = "server.ssl.server-name-bundles[" + i + "].";
      BindResult<String> name = binder.bind(entry + "server-name", String.class);
      if (!name.isBound()) {
        break;
      }
      bundleByServerName.put(
          name.get().toLowerCase(Locale.ROOT),
          binder.bind(entry + "bundle", String.class).orElse(""));
    }
    sockets(""); // a wrong bundle stops the start
  }

  /** Returns the SNI name for this host, or an empty string to use the leader's address. */
  String serverNameFor(String host) {
    return bundleOf(host).isEmpty() ? "" : host;
  }

  /**
   * @param serverName as {@link #serverNameFor} gives it
   */
  SSLSocketFactory sockets(String serverName) {
    String own = bundleOf(serverName);
    List<SslBundle> now =
        Stream.of(trusted, own)
            .filter(it -> !it.isEmpty())
            .map(it -> bundles.getObject().getBundle(it))
            .toList();
    return byBundle.compute(
            own,
            (same, last) ->
                last != null && last.from.equals(now) ? last : make(now, !own.isEmpty()))
        .factory;
  }

  /** As Tomcat chooses: by the name, or else by a wildcard for its first label. */
  private String bundleOf(String host) {
    if (!host.matches("[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63}){0,16}")) {
      return "";
    }
    String wildcard = host.replaceFirst("^[^.]*", "*");
    return bundleByServerName.getOrDefault(host, bundleByServerName.getOrDefault(wildcard, ""));
  }

  private Sockets make(List<SslBundle> from, boolean withOwnChain) {
    try {
      TrustManager[] trust =
          trusted.isEmpty() ? trustIn(null) : from.get(0).getManagers().getTrustManagers();
      if (withOwnChain) {
        trust = trustIn(anchors(trust, from.get(from.size() - 1).getStores().getKeyStore()));
      }
      // Send no client certificate: the leader would take it for the end user's login.
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust, null);
      return new Sockets(from, tls.getSocketFactory());
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("check registrar.forward.ssl-bundle: " + e, e);
    }
  }

  private static KeyStore anchors(TrustManager[] trust, @Nullable KeyStore own)
      throws GeneralSecurityException, IOException {
    List<Certificate> all = new ArrayList<>();
    for (TrustManager one : trust) {
      if (one instanceof X509TrustManager x509) {
        all.addAll(List.of(x509.getAcceptedIssuers()));
      }
    }
    if (own != null) {
      for (String alias : Collections.list(own.aliases())) {
        all.addAll(own.isKeyEntry(alias) ? List.of(own.getCertificateChain(alias)) : List.of());
      }
    }
    KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
    anchors.load(null, null);
    for (int i = 0; i < all.size(); i++) {
      anchors.setCertificateEntry("anchor-" + i, all.get(i));
    }
    return anchors;
  }

  private static TrustManager[] trustIn(@Nullable KeyStore anchors)
      throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(anchors);
    return factory.getTrustManagers();
  }
}
