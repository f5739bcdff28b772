package io.registrar.tck.wire;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.wire.WireMessage.Get;
import io.registrar.tck.wire.WireMessage.Page;
import io.registrar.tck.wire.WireMessage.Reply;
import io.registrar.tck.wire.WireMessage.Write;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An engine on the loopback address that knows nothing of registries: spaces of keys with all their
 * revisions, conditional writes, and keys that expire.
 */
public final class WireServer implements AutoCloseable {
  /** The one space that is kept only in memory. */
  static final String SCRIPTS = "scripts";

  private static final int PAGE = 500;

  private final Map<String, Space> spaces = new ConcurrentHashMap<>();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());

  /** Listens on a free port. */
  public WireServer() throws IOException {
    Daemons.start("wire-server", this::accept);
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /** Does what clients would see of a restart: their connections and their scripts are gone. */
  public void restart() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    spaces.remove(SCRIPTS);
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private void accept() {
    try {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        Daemons.start("wire-connection", () -> serve(client));
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void serve(Socket client) {
    clients.add(client);
    try (client) {
      client.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(client.getInputStream());
      while (!listener.isClosed()) {
        answer(WireMessage.receive(in)).send(client);
      }
    } catch (IOException clientHasGone) {
      return;
    } finally {
      clients.remove(client);
    }
  }

  private Reply answer(WireMessage request) {
    if (request instanceof Get get) {
      return space(get.space()).get(get);
    } else if (request instanceof Page page) {
      return space(page.space()).page(page);
    }
    Write write = (Write) request;
    return space(write.space()).write(write);
  }

  private Space space(String name) {
    return spaces.computeIfAbsent(name, any -> new Space());
  }

  private record Value(String text, @Nullable Deadline life) {}

  private static final class Space {
    private final TreeMap<String, TreeMap<Long, Value>> keys = new TreeMap<>();
    private long revision;

    synchronized Reply get(Get get) {
      TreeMap<String, String> values = new TreeMap<>();
      get.keys().forEach(key -> values.put(key, value(key, get.revision())));
      return new Reply(true, Math.min(revision, get.revision()), values);
    }

    synchronized Reply page(Page page) {
      TreeMap<String, String> values = new TreeMap<>();
      for (String key : keys.tailMap(page.after(), false).keySet()) {
        if (!key.startsWith(page.prefix()) || values.size() == PAGE) {
          break;
        }
        String value = value(key, page.revision());
        if (!value.equals(WireMessage.ABSENT)) {
          values.put(key, value);
        }
      }
      return new Reply(true, Math.min(revision, page.revision()), values);
    }

    synchronized Reply write(Write write) {
      boolean holds =
          write.expected().entrySet().stream()
              .allMatch(it -> value(it.getKey(), revision).equals(it.getValue()));
      if (holds) {
        revision++;
        Deadline life =
            write.lifeMillis() == 0 ? null : Deadline.after(Duration.ofMillis(write.lifeMillis()));
        write
            .writes()
            .forEach(
                (key, text) ->
                    keys.computeIfAbsent(key, any -> new TreeMap<>())
                        .put(revision, new Value(text, life)));
      }
      return new Reply(holds, revision, new TreeMap<>());
    }

    private String value(String key, long at) {
      Map.Entry<Long, Value> entry = keys.containsKey(key) ? keys.get(key).floorEntry(at) : null;
      boolean lives =
          entry != null
              && (entry.getValue().life() == null || !entry.getValue().life().hasPassed());
      return lives ? entry.getValue().text() : WireMessage.ABSENT;
    }
  }
}
