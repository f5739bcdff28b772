package io.registrar.log.registry;

import io.registrar.log.paxos.MemberId;
import io.registrar.spi.StorageException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The process that a {@link RestartableMajority} kills. It opens members 2 and 3 of a log for the
 * line {@code open PORT1 PORT2 PORT3 DIRECTORY}, and closes them for the same line with {@code
 * close}.
 */
public final class MajorityHost {
  private MajorityHost() {}

  /** Takes the port of its {@link Switchboard}, and runs until its input ends. */
  public static void main(String[] arguments) throws Exception {
    Map<Path, List<LogStorage>> running = new HashMap<>();
    Switchboard.entrance(Integer.parseInt(arguments[0]));
    System.out.println("listening");
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", 5);
      Path root = Path.of(words[4]);
      List<Integer> ports = List.of(words).subList(1, 4).stream().map(Integer::valueOf).toList();
      if (words[0].equals("open")) {
        running.put(
            root, List.of(open(root, 2, ports.get(1), ports), open(root, 3, ports.get(2), ports)));
      } else {
        running.remove(root).forEach(LogStorage::close);
      }
      System.out.println("done");
    }
    Runtime.getRuntime().halt(0);
  }

  /** Opens a member that knows the three by these ports alone. */
  static LogStorage open(Path root, int id, int listen, List<Integer> ports)
      throws StorageException {
    Map<MemberId, InetSocketAddress> routes = new TreeMap<>();
    for (int to = 1; to <= 3; to++) {
      routes.put(new MemberId(to), Switchboard.local(ports.get(to - 1)));
    }
    return StallableEnsemble.openPinned(root, id, Switchboard.local(listen), routes);
  }
}
