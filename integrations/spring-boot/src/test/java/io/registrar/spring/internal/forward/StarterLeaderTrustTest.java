package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.internal.base.net.Pem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mock.env.MockEnvironment;

/** To whom a standby gives a client's login. Each refused leader has one flaw only. */
class StarterLeaderTrustTest {
  private static final String ADDRESS = "127.0.0.1";
  private static final String SHOP = "shop.example";

  @TempDir private static Path work;
  private static CertificateAuthority trusted;
  private static SslBundle web;
  private static SslBundle shop;

  private final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry();
  private final List<HttpsServer> leaders = new ArrayList<>();
  private final List<SSLSession> sessions = new CopyOnWriteArrayList<>();
  private LeaderConnections connections;

  @BeforeAll
  static void issue() throws Exception {
    trusted = new CertificateAuthority(work.resolve("trusted"));
    var other = new CertificateAuthority(work.resolve("other"));
    web = bundle(trusted.issue("web", ADDRESS));
    shop = bundle(other.issue("shop", SHOP, ADDRESS));
  }

  @BeforeEach
  void standby() {
    bundles.registerBundle("web", web);
    bundles.registerBundle("shop", shop);
    var settings =
        new MockEnvironment()
            .withProperty("server.ssl.server-name-bundles[0].server-name", SHOP)
            .withProperty("server.ssl.server-name-bundles[0].bundle", "shop");
    var beans = new StaticListableBeanFactory(Map.of("bundles", bundles));
    connections =
        new LeaderConnections(
            new LeaderTls("web", beans.getBeanProvider(SslBundles.class), settings));
  }

  @AfterEach
  void stop() {
    connections.close();
    leaders.forEach(leader -> leader.stop(0));
  }

  @Test
  void theStandbyDoesNotLendItsOwnCertificate() throws Exception {
    assertThat(reach(leader(web), ADDRESS)).isEmpty();
    assertThatThrownBy(sessions.get(0)::getPeerCertificates)
        .isInstanceOf(SSLPeerUnverifiedException.class);
  }

  @Test
  void anotherHostIsRefusedEvenIfTheClientNamesIt() throws Exception {
    URI leader = leader(bundle(trusted.issue("elsewhere", "elsewhere.example")));
    assertRefused(leader, ADDRESS);
    assertRefused(leader, "elsewhere.example");
    assertRefused(leader, SHOP);
  }

  @Test
  void theChainOfAServerNameIsTrustedForThatNameAlone() throws Exception {
    URI leader = leader(shop);
    assertThat(reach(leader, SHOP)).isEmpty();
    assertRefused(leader, ADDRESS);
  }

  @Test
  void onlyTheTrustStoreOfTheForwardingBundleCounts() throws Exception {
    var stores =
        SslStoreBundle.of(
            shop.getStores().getKeyStore(), Pem.PASSWORD, web.getStores().getTrustStore());
    bundles.updateBundle("web", SslBundle.of(stores));

    assertRefused(leader(shop), ADDRESS);
  }

  @Test
  void aReplacedAuthorityIsTrustedNoLonger() throws Exception {
    assertThat(reach(leader(web), ADDRESS)).isEmpty();
    bundles.updateBundle("web", shop);
    assertRefused(leader(web), ADDRESS);
  }

  @ParameterizedTest
  @CsvSource({
    "a.shop.example, true",
    "shop.example, false",
    "ashop.example, false",
    "a.b.shop.example, false",
    "a.shop.example.other, false",
    ".shop.example, false",
    "*.shop.example, false",
    "a b.shop.example, false"
  })
  void aWildcardLendsItsChainToOneMoreLabel(String host, boolean lends) {
    LeaderTls tls = serving("*.Shop.example", "other.example");

    assertThat(tls.serverNameFor(host)).isEqualTo(lends ? host : "");
    assertThat(tls.sockets(host) != tls.sockets("")).isEqualTo(lends);
  }

  @Test
  void aNameWithABundleOfItsOwnDoesNotGetTheWildcards() {
    LeaderTls tls = serving("*.shop.example", "own.shop.example");

    assertThat(tls.sockets("own.shop.example")).isNotSameAs(tls.sockets("a.shop.example"));
  }

  private LeaderTls serving(String ofShop, String ofWeb) {
    var settings =
        new MockEnvironment()
            .withProperty("server.ssl.server-name-bundles[0].server-name", ofWeb)
            .withProperty("server.ssl.server-name-bundles[0].bundle", "web")
            .withProperty("server.ssl.server-name-bundles[1].server-name", ofShop)
            .withProperty("server.ssl.server-name-bundles[1].bundle", "shop");
    var beans = new StaticListableBeanFactory(Map.of("bundles", bundles));
    return new LeaderTls("web", beans.getBeanProvider(SslBundles.class), settings);
  }

  private void assertRefused(URI leader, String host) {
    assertThat(reach(leader, host).orElse(null))
        .as(host)
        .hasRootCauseInstanceOf(GeneralSecurityException.class);
  }

  /** Returns the failure, if any. A busy machine may miss the standby's short timeout. */
  private Optional<Throwable> reach(URI leader, String host) {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                Optional.ofNullable(
                    catchThrowable(() -> connections.invitedBy(leader, host, "").close())),
            failure ->
                !(NestedExceptionUtils.getRootCause(failure.orElse(null))
                    instanceof SocketTimeoutException));
  }

  private URI leader(SslBundle shown) throws IOException {
    HttpsServer server = HttpsServer.create(new InetSocketAddress(ADDRESS, 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(shown.createSslContext()) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters asking = getSSLContext().getDefaultSSLParameters();
            asking.setWantClientAuth(true);
            parameters.setSSLParameters(asking);
          }
        });
    server.createContext(
        "/",
        exchange -> {
          sessions.add(((HttpsExchange) exchange).getSSLSession());
          exchange.getRequestBody().close(); // or the server drops the connection
          exchange.getResponseHeaders().set(LeadQuestion.HEADER, LeadQuestion.SEND);
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    leaders.add(server);
    return URI.create("https://" + ADDRESS + ":" + server.getAddress().getPort());
  }

  private static SslBundle bundle(CertificateAuthority.Issued issued) throws IOException {
    return SslBundle.of(
        SslStoreBundle.of(
            Pem.identity(issued.certificate(), issued.key()),
            Pem.PASSWORD,
            Pem.authorities(issued.authority())));
  }
}
