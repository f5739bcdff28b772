package io.registrar.server.master;

import com.google.inject.Guice;
import com.google.inject.Injector;
import io.registrar.Registrar;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.route.Extension;
import io.registrar.failover.FailoverOptions;
import io.registrar.server.master.flag.MasterFlags;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/**
 * Warms up a standby by registering a few agents with a temporary server on a loopback port, so
 * that the classes are loaded before a real takeover.
 */
final class HttpWarmUp {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final int AGENTS = 20;
  private static final String AGENT = "{\"hostname\":\"localhost\",\"port\":5051}";

  private HttpWarmUp() {}

  /**
   * Runs the warm-up.
   *
   * @param registrar the registrar of a temporary registry
   */
  static void run(MasterFlags flags, Registrar registrar) throws IOException, InterruptedException {
    Injector injector = Guice.createInjector(new MasterModule(flags.forWarmUp()));
    try (AgentReregistration agentReregistration = injector.getInstance(AgentReregistration.class);
        AdminPort port = injector.getInstance(AdminPort.class)) {
      agentReregistration.begin(registrar, FailoverOptions.DEFAULT);
      port.served().leads(registrar);
      register(port.server(injector.getInstance(Extension.class)).start());
    }
  }

  /** Registers some agents with a master. */
  static void register(URI master) throws IOException, InterruptedException {
    HttpClient agents = HttpClient.newHttpClient();
    for (int n = 0; n < AGENTS; n++) {
      // Only the second form goes through the router, which must be loaded too.
      String path = n % 2 == 0 ? "/agents/" : "/agent?id=";
      HttpRequest request =
          HttpRequest.newBuilder(master.resolve(path + "rehearsal-" + n))
              .timeout(REQUEST_TIMEOUT)
              .PUT(BodyPublishers.ofString(AGENT))
              .build();
      int status = agents.send(request, BodyHandlers.discarding()).statusCode();
      if (status != 201) {
        throw new IOException("a warm-up request returned status " + status);
      }
    }
  }
}
