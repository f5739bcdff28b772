package io.registrar.example.master.http;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.util.JavalinBindException;
import io.javalin.util.JavalinException;
import io.registrar.example.master.access.AccessRules;
import io.registrar.example.master.flag.MasterFlags;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.URI;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;

/** The HTTP server, which dispatches requests to the resources. */
@Singleton
public final class HttpServer implements AutoCloseable {
  /** Longer than the default commit timeout, so that in-flight requests can complete. */
  private static final long STOP_MILLIS = 30_000;

  /** After a failover all agents connect at once. Linux lowers this to net.core.somaxconn. */
  private static final int ACCEPT_BACKLOG = 65_535;

  /**
   * Javalin allocates such a buffer for every answer, 32 KiB by default. It must not be less than
   * 1,500 bytes: the size of the first write decides whether an answer is compressed.
   */
  private static final int COPY_BUFFER_BYTES = 2048;

  private final MasterFlags flags;
  private final Javalin javalin;

  @Inject
  HttpServer(
      MasterFlags flags,
      HttpThreads threads,
      AccessFilter accessFilter,
      CrossOriginFilter origins,
      RegistrationShortcut shortcut,
      LeaderRedirect leaderRedirect,
      Set<Resource> resources) {
    this.flags = flags;
    this.javalin =
        Javalin.create(
            config -> {
              // Each handler is inserted before the earlier ones, so the shortcut is behind all
              // filters.
              config.jetty.modifyServer(server -> server.insertHandler(shortcut));
              configure(config, threads);
              config.jetty.modifyServer(server -> server.insertHandler(origins));
              config.jetty.addConnector(this::connector);
              Routes routes =
                  new Routes(
                      config.routes,
                      (ctx, permission, agent) -> {
                        accessFilter.admit(ctx, permission, agent);
                        return !leaderRedirect.redirectIfWrite(ctx);
                      },
                      (ctx, permission, agent) -> {
                        accessFilter.admit(ctx, permission, agent);
                        return true;
                      });
              leaderRedirect.install(config.routes, routes);
              resources.forEach(resource -> resource.install(routes));
              ErrorMapper.install(config.routes);
            });
  }

  /** The method and path of every route. */
  Set<String> routes() {
    return javalin.unsafe.internalRouter.allHttpHandlers().stream()
        .map(parsed -> parsed.endpoint)
        .filter(endpoint -> endpoint.method.isHttpMethod())
        .map(endpoint -> endpoint.method + " " + endpoint.path)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Starts listening.
   *
   * @return the server's address
   * @throws IOException if the address cannot be bound
   */
  public URI start() throws IOException {
    String host = flags.ip().getHostAddress();
    try {
      javalin.start(host, flags.port());
    } catch (JavalinBindException e) {
      throw new IOException("the port is in use, or not allowed", e);
    } catch (JavalinException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
    ExposureWarning.log(flags.ip(), flags.access());
    flags.access().tls().ifPresent(tls -> ExposureWarning.log(tls, Instant.now()));
    String shown = flags.ip() instanceof Inet6Address ? "[" + host + "]" : host;
    String scheme = flags.access().plain() == AccessRules.Plain.REFUSED ? "https" : "http";
    return URI.create(scheme + "://" + shown + ":" + javalin.port());
  }

  /** Stops accepting requests, waits for those in flight, and shuts down. Idempotent. */
  @Override
  public void close() {
    javalin.stop();
  }

  ServerConnector connector(Server server, HttpConfiguration http) {
    ServerConnector connector =
        flags
            .access()
            .tls()
            .map(files -> TlsPort.at(server, http, files, flags.access().plain()))
            .orElseGet(() -> new ServerConnector(server, new HttpConnectionFactory(http)));
    connector.setHost(flags.ip().getHostAddress());
    connector.setPort(flags.port());
    connector.setAcceptQueueSize(ACCEPT_BACKLOG);
    ConnectionBudget.impose(server, connector);
    return connector;
  }

  private static void configure(JavalinConfig config, HttpThreads threads) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.router.ignoreTrailingSlashes = false;
    config.http.prefer405over404 = true;
    config.http.asyncTimeout = 0; // each commit has its own timeout
    config.http.responseBufferSize = COPY_BUFFER_BYTES;
    config.jetty.threadPool = threads.pool();
    config.jetty.modifyServer(HttpServer::configureServer);
    config.jetty.modifyHttpConfiguration(HttpServer::configureHttp);
  }

  private static void configureServer(Server server) {
    server.setStopTimeout(STOP_MILLIS);
    server.insertHandler(new MethodOverrideFilter());
    server.insertHandler(new GracefulHandler());
    server.setErrorHandler(new JettyErrors());
  }

  /** Ids are arbitrary: Jetty must not refuse or normalise paths that the resources decode. */
  private static void configureHttp(HttpConfiguration http) {
    http.setUriCompliance(UriCompliance.UNSAFE);
    http.setSendServerVersion(false);
    // The cache takes 100 KB for each connection, and matches values regardless of case.
    http.setHeaderCacheSize(0);
  }
}
