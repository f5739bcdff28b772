package io.registrar.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A master on the replicated log, which runs on the libraries of 2.1.0 too. It answers each line of
 * its input with that line and its {@link #report}, and closes at the line {@code close}.
 */
public final class LogMaster {
  static final RecordType<Row> ROW = RecordType.json("row", Row.class, Row::id);

  record Row(String id, String text) {}

  private LogMaster() {}

  /** Takes the work directory, the member's id, and all members. */
  public static void main(String[] given) throws Exception {
    try (LeaderElector master = start(Path.of(given[0]), given[1], given[2]);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = in.readLine();
          line != null && !line.equals("close");
          line = in.readLine()) {
        if (line.equals("stand down")) {
          master.standDown();
        }
        System.out.println(line + ": " + report(master));
      }
    }
  }

  static LeaderElector start(Path home, String id, String members) {
    Map<String, String> settings =
        Map.of("log_replica_id", id, "log_members", members, "log_election_timeout", "5secs");
    return LeaderElector.on("replicated_log", home, settings).types(ROW).start();
  }

  /** The damage that it has found, and its current records with the length of each. */
  static String report(LeaderElector master) throws Exception {
    String rows =
        master
            .current(Duration.ofMinutes(2))
            .all(ROW)
            .map(row -> row.id() + "=" + row.text().length())
            .sorted()
            .collect(Collectors.joining(" "));
    return master.storageGauges().get("log_damages") + " damaged, " + rows;
  }
}
