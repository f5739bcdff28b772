package io.registrar.campaign.embedder;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.LeaderTask;
import io.registrar.record.RecordType;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * The README's program with large writes and an end, for {@code tests/windows/run}.
 *
 * <p>Its arguments are {@code STORAGE DIRECTORY SALES [OPTION=VALUE]...}. The directory is encoded
 * as in a URL, so that no code page can change it. The program closes its elector after that many
 * sales, or once the file {@code DIRECTORY.stop} exists.
 */
public final class Seller {
  /** About a hundred of these fill a segment of the log. */
  private static final String FILLING = "x".repeat(300_000);

  record Show(String name, int sold, String filling) {}

  private static final RecordType<Show> SHOW = RecordType.json("show", Show.class, Show::name);

  private Seller() {}

  private static int sell(RegistryEdit edit) throws Refusal {
    int next = edit.get(SHOW, "gala").map(Show::sold).orElse(0) + 1;
    edit.put(SHOW, new Show("gala", next, ""));
    edit.put(SHOW, new Show("part" + next % 20, next, FILLING));
    return next;
  }

  public static void main(String[] arguments) throws InterruptedException {
    Path directory = Path.of(URLDecoder.decode(arguments[1], StandardCharsets.UTF_8));
    AtomicInteger left = new AtomicInteger(Integer.parseInt(arguments[2]));
    Map<String, String> options =
        Arrays.stream(arguments)
            .skip(3)
            .map(option -> option.split("=", 2))
            .collect(Collectors.toMap(option -> option[0], option -> option[1]));
    LeaderTask task =
        registrar -> {
          if (left.get() > 0) {
            System.out.println("sold ticket " + registrar.applyAndWait(Seller::sell).result());
            left.decrementAndGet();
          }
        };
    LeaderElector elector =
        LeaderElector.on(arguments[0], directory, options)
            .types(SHOW)
            .listener(LeaderListener.every(Duration.ofMillis(50), task))
            .start();
    Path stop = Path.of(directory + ".stop");
    while (left.get() > 0 && !elector.ended().isDone() && !Files.exists(stop)) {
      Thread.sleep(100);
    }
    elector.close();
    LeaderEnd end = elector.ended().join();
    System.out.println("ended " + end.reason() + ": " + end.explanation());
    System.exit(end.reason() == LeaderEnd.Reason.CLOSED ? 0 : 1);
  }
}
