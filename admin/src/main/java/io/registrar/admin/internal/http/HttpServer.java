package io.registrar.admin.internal.http;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.util.JavalinBindException;
import io.javalin.util.JavalinException;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.config.ListenFlags;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.net.ThisMachine;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/** The HTTP server, which dispatches requests to the resources. */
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

  private final ListenFlags listen;
  private final AccessRules access;
  private final Javalin javalin;

  public HttpServer(
      AdminSettings settings,
      QueuedThreadPool threads,
      AccessFilter accessFilter,
      PrivateKinds privateKinds,
      CrossOriginFilter origins,
      Optional<Handler.Wrapper> shortcut,
      LeaderRedirect leaderRedirect,
      List<Resource> resources) {
    this.listen = settings.listen();
    this.access = settings.access();
    this.javalin =
        Javalin.create(
            config -> {
              // Each handler is inserted before the earlier ones, so the shortcut is behind all
              // filters.
              config.jetty.modifyServer(server -> shortcut.ifPresent(server::insertHandler));
              configure(config, threads);
              config.jetty.modifyServer(server -> server.insertHandler(origins));
              config.jetty.addConnector(this::connector);
              config.appData(PrivateKinds.KEY, privateKinds);
              Routes routes = new Routes(config.routes, accessFilter, leaderRedirect);
              leaderRedirect.install(config.routes, routes);
              resources.forEach(resource -> resource.install(routes));
              ErrorMapper.install(config.routes);
            });
  }

  /** The method and path of every route. */
  public Set<String> routes() {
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
    String host = listen.ip().getHostAddress();
    try {
      javalin.start(host, listen.port());
    } catch (JavalinException e) {
      throw new IOException(whyNotStarted(e), e);
    }
    access.tls().ifPresent(tls -> tls.warnOfExpiry(Instant.now()));
    String scheme = access.plain() == AccessRules.Plain.REFUSED ? "https" : "http";
    return URI.create(scheme + "://" + ListenFlags.inUrl(listen.ip()) + ":" + javalin.port());
  }

  /** Javalin's own message calls the port taken, whatever the system has said. */
  private String whyNotStarted(JavalinException failure) {
    String system = Causes.message(Causes.find(failure, Throwable.class).orElse(failure));
    if (ThisMachine.lacks(listen.ip())) {
      return ThisMachine.LACKS_ADDRESS + " (" + system + ")";
    }
    return failure instanceof JavalinBindException
        ? "the port is in use, or not allowed (" + system + ")"
        : Causes.message(failure);
  }

  /** Stops accepting requests, waits for those in flight, and shuts down. Idempotent. */
  @Override
  public void close() {
    javalin.stop();
  }

  public ServerConnector connector(Server server, HttpConfiguration http) {
    ServerConnector connector =
        access
            .tls()
            .map(files -> TlsPort.at(server, http, files, access.plain()))
            .orElseGet(() -> new ServerConnector(server, new HttpConnectionFactory(http)));
    connector.setHost(listen.ip().getHostAddress());
    connector.setPort(listen.port());
    connector.setAcceptQueueSize(ACCEPT_BACKLOG);
    ConnectionBudget.impose(server, connector);
    return connector;
  }

  private static void configure(JavalinConfig config, QueuedThreadPool threads) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.router.ignoreTrailingSlashes = false;
    config.http.prefer405over404 = true;
    config.http.asyncTimeout = 0; // each commit has its own timeout
    config.http.responseBufferSize = COPY_BUFFER_BYTES;
    config.jetty.threadPool = threads;
    if (threads.isDaemon()) { // the scheduler of Javalin's own server is never a daemon
      config.unsafe.jettyInternal.server =
          new Server(threads, new ScheduledExecutorScheduler("http-timer", true), null);
    }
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
