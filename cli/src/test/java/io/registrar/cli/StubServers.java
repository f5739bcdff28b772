package io.registrar.cli;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/** HTTP servers on loopback that answer as a test tells them. Each is known by its URL. */
public final class StubServers implements AutoCloseable {
  private final Map<String, HttpServer> running = new HashMap<>();

  /** Starts one that answers at this path and below it. */
  public String start(String path, HttpHandler handler) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(path, handler);
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    running.put(url, server);
    return url;
  }

  public void addPath(String url, String path, HttpHandler handler) {
    running.get(url).createContext(path, handler);
  }

  public void stop(String url) {
    running.get(url).stop(0);
  }

  @Override
  public void close() {
    running.keySet().forEach(this::stop);
  }
}
