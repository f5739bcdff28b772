package io.registrar.architecture;

import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

/** An application that starts one part of Registrar, under a loader with other libraries. */
public record Host(String part, Path work, int zkPort) implements Callable<Object> {
  public record Seat(String id) {}

  private static final class Constants {
    static final RecordType<Seat> SEAT = RecordType.json("seat", Seat.class, Seat::id);
  }

  @Override
  public Object call() throws Exception {
    // No SQL storage gets as far as to need an answer.
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String at = "//127.0.0.1:" + silent.getLocalPort() + "/shop";
      return switch (part) {
        case "constant" -> Constants.SEAT.kind();
        case "type" -> RecordType.json("seat", Seat.class, Seat::id).kind();
        case "jdbc" -> lead(part, Map.of("jdbc_url", "jdbc:postgresql:" + at));
        case "zookeeper" -> lead(part, Map.of("zk", "zk://127.0.0.1:" + zkPort + "/shop"));
        default -> lead("in_memory", Map.of());
      };
    }
  }

  private String lead(String storage, Map<String, String> options) throws Exception {
    try (LeaderElector elector = LeaderElector.on(storage, work, options).address("host").start()) {
      elector.awaitLead(Duration.ofMinutes(1));
      if (part.equals("admin")) {
        AdminServer.start(elector, Map.of("port", "0")).close();
      }
      return "led";
    }
  }
}
