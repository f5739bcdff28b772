package io.registrar.campaign.cluster;

import io.registrar.fixture.net.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** An ensemble of three. Faults of a server's disk strike its transaction log. */
public final class ZooKeeperSite extends Site {
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(3).toList();

  ZooKeeperSite(Path home, List<Master> masters) throws IOException {
    List<String> shared =
        new ArrayList<>(
            List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "clientPortAddress=127.0.0.1",
                "admin.enableServer=false"));
    for (int id = 1; id <= ports.size(); id++) {
      shared.add("server." + id + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next());
    }
    for (int id = 1; id <= ports.size(); id++) {
      Path data = Files.createDirectory(home.resolve("zookeeper" + id));
      Files.writeString(data.resolve("myid"), Integer.toString(id));
      List<String> lines = new ArrayList<>(shared);
      lines.addAll(List.of("dataDir=" + data, "clientPort=" + ports.get(id - 1)));
      Path configuration = Files.write(data.resolve("zoo.cfg"), lines);
      servers()
          .add(
              new Machine(
                  "zookeeper" + id,
                  home,
                  data.resolve("version-2/log."),
                  Machine.java(ZooKeeperSite.class, configuration.toString())));
      link(masters, servers().get(id - 1), ports.get(id - 1));
    }
  }

  /** Runs a server with this configuration file, until the standard input ends. */
  public static void main(String[] arguments) throws IOException {
    syncNewestLogs(Path.of(arguments[0]).resolveSibling("version-2"));
    new Thread(() -> QuorumPeerMain.main(arguments)).start();
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }

  /**
   * A server builds on what its killed predecessor had written, but never syncs that. A kernel
   * writes it back within seconds, whereas {@link Hardware} would lose it at any later power loss.
   * Two logs can be unsynced, because a server begins the next before it syncs the last.
   */
  private static void syncNewestLogs(Path directory) throws IOException {
    File[] logs = Files.createDirectories(directory).toFile().listFiles(ZooKeeperSite::isLog);
    Arrays.sort(logs, Comparator.comparingLong(File::lastModified).reversed());
    for (File log : Arrays.stream(logs).limit(2).toList()) {
      try (FileChannel channel = FileChannel.open(log.toPath(), StandardOpenOption.WRITE)) {
        channel.force(false);
      }
    }
  }

  private static boolean isLog(File file) {
    return file.getName().startsWith("log.");
  }

  /** A server goes on after such an error, with a gap in its log (ZOOKEEPER-4882). */
  @Override
  public boolean serversBearDiskErrors() {
    return false;
  }

  @Override
  public List<String> settings(Master master, String registry, List<Master> members) {
    String hosts = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    return List.of("registry=zookeeper", "zk=zk://" + hosts + "/campaign");
  }
}
