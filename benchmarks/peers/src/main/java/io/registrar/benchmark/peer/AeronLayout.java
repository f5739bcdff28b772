package io.registrar.benchmark.peer;

import static io.registrar.benchmark.harness.Loopback.HOST;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where the three members of Aeron Cluster listen and keep their files.
 *
 * @param disk the directory for the logs
 * @param memory the directory for the buffers that a member's parts share
 * @param ports for each member in turn, those of ingress, consensus, log, catch-up and archive
 */
record AeronLayout(Path disk, Path memory, List<String> ports) {
  static final int MEMBERS = 3;
  private static final int PORTS_EACH = 5;

  static AeronLayout onFreePorts(Path disk, Path memory) throws IOException {
    List<DatagramSocket> sockets = new ArrayList<>();
    try {
      while (sockets.size() < MEMBERS * PORTS_EACH) {
        sockets.add(new DatagramSocket(new InetSocketAddress(HOST, 0)));
      }
      return new AeronLayout(
          disk, memory, sockets.stream().map(it -> "" + it.getLocalPort()).toList());
    } finally {
      sockets.forEach(DatagramSocket::close);
    }
  }

  /** Reads what {@link #arguments} gives, from an index on. */
  static AeronLayout parse(String[] arguments, int from) {
    return new AeronLayout(
        Path.of(arguments[from]),
        Path.of(arguments[from + 1]),
        List.of(arguments[from + 2].split(",", -1)));
  }

  List<String> arguments() {
    return List.of(disk.toString(), memory.toString(), String.join(",", ports));
  }

  String buffers(int member) {
    return memory.resolve("member-" + member).toString();
  }

  File files(int member, String part) {
    return disk.resolve(part + "-" + member).toFile();
  }

  String archive(int member) {
    return HOST + ":" + ports.get((member + 1) * PORTS_EACH - 1);
  }

  /** All members, as Aeron spells them. */
  String members() {
    return IntStream.range(0, MEMBERS).mapToObj(this::member).collect(joining("|"));
  }

  private String member(int id) {
    return ports.subList(id * PORTS_EACH, (id + 1) * PORTS_EACH).stream()
        .map(port -> HOST + ":" + port)
        .collect(joining(",", id + ",", ""));
  }
}
