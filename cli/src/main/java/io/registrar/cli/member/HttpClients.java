package io.registrar.cli.member;

import io.registrar.internal.tools.login.MasterAccess;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * [Internal] An HTTP client for each scheme, made at its first use, because TLS is slow to set up.
 */
public final class HttpClients {
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final MasterAccess access;
  private final Map<Boolean, HttpClient> bySecurity = new HashMap<>();

  HttpClients(MasterAccess access) {
    this.access = access;
  }

  synchronized HttpClient of(URI url) {
    boolean secure = !"http".equalsIgnoreCase(url.getScheme());
    HttpClient client = bySecurity.get(secure);
    if (client == null) {
      HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT);
      if (secure) {
        builder.sslContext(access.tls());
      } else { // the JDK would load its default context, although it needs none
        builder
            .sslContext(new SSLContext(null, null, "none") {})
            .sslParameters(new SSLParameters());
      }
      client = builder.build();
      bySecurity.put(secure, client);
    }
    return client;
  }

  /** The JVM's exit waits 0.3 s for a thread that polls, and Java 17 cannot close a client. */
  public static void stopThreads() {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().startsWith("HttpClient-")
          && thread.getName().endsWith("-SelectorManager")) {
        thread.interrupt();
      }
    }
  }
}
