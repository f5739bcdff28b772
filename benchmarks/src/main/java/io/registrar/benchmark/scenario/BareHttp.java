package io.registrar.benchmark.scenario;

import io.javalin.Javalin;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.util.List;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The reference master's HTTP library with a handler that only echoes the request's body. */
final class BareHttp {
  private BareHttp() {}

  static void run(Trial trial) throws Exception {
    Subprocess server = Subprocess.java(BareHttp.class, List.of());
    int port = (int) server.readNumber();
    HttpScenario scenario = new HttpScenario(trial);
    long start = System.nanoTime();
    scenario.registerAll(port);
    trial.report("cold", Measurements.secondsSince(start));
    scenario.reportRates(port, server.process(), trial.options().warmUpSeconds);
  }

  public static void main(String[] arguments) throws IOException {
    Javalin javalin =
        Javalin.create(
            config -> {
              // The settings of the reference master.
              config.http.responseBufferSize = 2048;
              config.jetty.threadPool = new QueuedThreadPool(64, 8);
              config.jetty.addConnector(
                  (server, http) -> {
                    http.setHeaderCacheSize(0);
                    ServerConnector connector =
                        new ServerConnector(server, new HttpConnectionFactory(http));
                    connector.setHost(Loopback.HOST);
                    connector.setAcceptQueueSize(Integer.MAX_VALUE);
                    return connector;
                  });
              config.routes.put("/agents/{id}", ctx -> ctx.result(ctx.bodyAsBytes()));
            });
    System.out.println(javalin.start().port());
    Subprocess.exitWithParent();
  }
}
