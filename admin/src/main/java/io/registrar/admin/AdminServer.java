package io.registrar.admin;

import io.registrar.RegistrarOptions;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.call.CallRoute;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.config.EmbedderOptions;
import io.registrar.admin.internal.config.ListenFlags;
import io.registrar.admin.internal.route.Extension;
import io.registrar.internal.base.library.Library;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.net.ThisMachine;
import io.registrar.internal.elector.named.CallServer;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.spi.OptionSpelling;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * [For embedders] Gives a master what its operators need, on an HTTP port of its own: the {@code
 * registrar} command, the console, metrics, probes and backups.
 *
 * <pre>{@code
 * AdminServer.start(elector, Map.of("port", "5050", "backup_dir", "/backups"));
 * }</pre>
 *
 * <p>Start one beside each master's elector. It runs until it or the elector is closed. Close the
 * elector before the process exits, so that requests in flight, such as a move, can finish.
 *
 * <p>Unlike the elector, an open port keeps the JVM alive: a master whose {@code main} has died
 * goes on leading. With the option {@code daemon=true}, it does not.
 *
 * <p>An elector may have several ports. Standbys redirect to the newest that is open, and answer
 * 503 once the leader has closed all. Ports that name the same {@code backup_dir} or {@code
 * audit_file} share one schedule or writer, which runs with the options of the oldest open port.
 * Nothing else is shared.
 *
 * <p>The options are those of the reference master's flags that concern its port, its logins and
 * its backups, with {@code -} or {@code _} between words; {@code docs/admin.md} lists them. The
 * port is 5050 on loopback by default. With {@code credentials}, reads and changes need a login.
 * Thread-safe.
 */
public final class AdminServer implements AutoCloseable {
  private final AdminPort port;
  private final URI address;
  private final Runnable unfollow;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private AdminServer(ElectorView elector, AdminPort port, URI address) {
    this.port = port;
    this.address = address;
    port.attach(elector, address);
    this.unfollow = elector.follow(() -> elector.registrar().ifPresent(port.served()::leads));
  }

  /**
   * Starts listening; the elector need not have opened its storage.
   *
   * @throws IllegalArgumentException if an option is unknown or malformed, or if the port would be
   *     open to other machines without logins and the options do not say so
   * @throws IOException if the port is in use, or no interface has the address
   */
  public static AdminServer start(LeaderElector elector, Map<String, String> options)
      throws IOException {
    return start(elector, options, OptionSpelling.KEYS);
  }

  /** As {@link #start(LeaderElector, Map)}, with messages that name options in this spelling. */
  public static AdminServer start(
      LeaderElector elector, Map<String, String> options, OptionSpelling spelling)
      throws IOException {
    try {
      return listen(ElectorView.of(elector), options, spelling);
    } catch (LinkageError e) {
      throw Library.explain(e, AdminServer.class, Library.JETTY, Library.JACKSON);
    }
  }

  private static AdminServer listen(
      ElectorView elector, Map<String, String> options, OptionSpelling spelling)
      throws IOException {
    RegistrarOptions program = elector.placement().options();
    List<RecordType<?>> types =
        Stream.concat(
                program.types().stream(), program.migrations().stream().flatMap(Migration::types))
            .toList();
    AdminSettings settings = EmbedderOptions.read(options, spelling, types);
    if (elector.closing().isDone()) {
      throw new IllegalStateException("the elector is closed");
    }
    ListenFlags listen = settings.listen();
    AdminPort port = new AdminPort(settings);
    try {
      CallServer calls = elector.calls().server;
      Extension extension =
          calls.operations().isEmpty()
              ? Extension.NONE
              : new CallRoute(settings, calls, port.access(), port.threads());
      URI listening = port.server(extension).start();
      AdminServer server = new AdminServer(elector, port, listen.advertised(listening));
      // anyOf lets go of a server that is closed before its elector.
      CompletableFuture.anyOf(elector.closing(), server.closed).thenRun(server::close);
      return server;
    } catch (IOException e) {
      port.close();
      String at = ListenFlags.inUrl(listen.ip()) + ":" + listen.port();
      String hint =
          elector.placement().storageName().equals("replicated_log")
                  && !ThisMachine.lacks(listen.ip())
              ? "; the HTTP port must differ from the log's port in log_members and log_listen"
              : "";
      throw new IOException(
          "the admin port cannot listen on " + at + ": " + Causes.message(e) + hint, e);
    } catch (RuntimeException | LinkageError e) {
      port.close();
      throw e;
    }
  }

  /** Where operators reach this master: the {@code --master} of the {@code registrar} command. */
  public URI address() {
    return address;
  }

  /**
   * Withdraws the port's address, stops the backups that no other port asks for, completes the
   * requests in flight, and releases the port. Idempotent.
   */
  @Override
  public void close() {
    unfollow.run();
    port.close();
    closed.complete(null);
  }
}
