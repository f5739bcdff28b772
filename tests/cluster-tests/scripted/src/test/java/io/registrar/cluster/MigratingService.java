package io.registrar.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryEdit;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.UnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Stream;

/**
 * One instance of a service in version 0, 1 (migrated) or 2 (migrated back). It writes while it
 * leads, reads all the time, and prints what a test must check. Its arguments are the version, the
 * storage, the work directory, and the storage's options.
 */
public final class MigratingService {
  static final int RECORDS = 50_000;

  /** A file of this name beside the work directory kills the next converter, once. */
  static final String DOOM = "doom";

  record Old(String id, String team, long runs) {
    static final RecordType<Old> TYPE = RecordType.json("build", Old.class, Old::id);

    Build upgraded() {
      return new Build(team.substring(0, 2), id, runs);
    }
  }

  record Build(String team, String name, long runs) {
    static final RecordType<Build> TYPE =
        RecordType.json("build", Build.class, it -> it.team + "/" + it.name);

    Old downgraded() {
      return new Old(name, team, runs);
    }
  }

  private static final List<Migration> MIGRATIONS =
      List.of(
          Migration.of(1, "by team").convert(Old.TYPE, Build.TYPE, Old::upgraded),
          Migration.of(2, "back").convert(Build.TYPE, Old.TYPE, Build::downgraded));

  private final boolean isNew;
  private final LeaderElector elector;
  private long seen;

  private MigratingService(String[] given) {
    int version = Integer.parseInt(given[0]);
    isNew = version == 1;
    Map<String, String> options = new HashMap<>();
    Stream.of(given).skip(3).map(it -> it.split("=", 2)).forEach(it -> options.put(it[0], it[1]));
    elector =
        LeaderElector.on(given[1], Path.of(given[2]), options)
            .types(isNew ? Build.TYPE : Old.TYPE)
            .migrations(MIGRATIONS.subList(0, version).toArray(Migration[]::new))
            .start();
  }

  public static void main(String[] given) throws Exception {
    MigratingService service = new MigratingService(given);
    Thread commands = new Thread(service::obey);
    commands.setDaemon(true);
    commands.start();
    Path doom = Path.of(given[2]).resolveSibling(DOOM);
    for (int turn = 0; ; turn++) {
      boolean converts =
          service.elector.warnings().stream().anyMatch(it -> it.contains("is running"))
              && ElectorView.of(service.elector).standing().phase() == Standing.Phase.TAKING_OVER;
      if (converts && Files.deleteIfExists(doom)) {
        Runtime.getRuntime().halt(9);
      }
      if (turn % 20 == 0) {
        System.out.println("health " + service.elector.health().explanation());
        service.writeAndRead();
      }
      Thread.sleep(5);
    }
  }

  private void obey() {
    for (Scanner in = new Scanner(System.in, UTF_8); in.hasNext(); ) {
      String command = in.next();
      if (command.equals("stop")) {
        elector.close();
        System.exit(0);
      }
      Registrar leader = elector.registrar().orElseThrow();
      if (command.equals("mend")) {
        leader.apply(put(1, 2, "t1")).join();
        continue;
      }
      for (int from = 0; from < RECORDS; from += 1_000) {
        leader.apply(put(from, from + 1_000, null)).join();
      }
      leader.apply(put(1, 2, "")).join();
      System.out.println("filled");
    }
    Runtime.getRuntime().halt(0);
  }

  private static Operation<Boolean> put(int from, int to, String team) {
    return edit -> {
      for (int i = from; i < to; i++) {
        edit.put(Old.TYPE, new Old("u" + i, team == null ? "t" + i % 10 : team, 0));
      }
      return true;
    };
  }

  private void writeAndRead() throws InterruptedException {
    try {
      Optional<Registrar> leader = elector.registrar();
      if (leader.isPresent()) {
        System.out.println("leads");
        Outcome<Long> outcome = leader.get().applyAndWait(this::count);
        if (outcome instanceof Outcome.Applied<Long> applied) {
          seen = applied.result();
          System.out.println("acknowledged " + seen);
        }
      }
      check(elector.current(Duration.ofSeconds(1)));
    } catch (RegistrarException | UnavailableException e) {
      System.out.println("unavailable");
    }
  }

  private long count(RegistryEdit edit) throws Refusal {
    Optional<Old> counter =
        isNew ? edit.get(Build.TYPE, "t0/u0").map(Build::downgraded) : edit.get(Old.TYPE, "u0");
    Optional<?> last = isNew ? edit.get(Build.TYPE, "t9/u49999") : edit.get(Old.TYPE, "u49999");
    if (last.isEmpty()) {
      throw new Refusal(Refusal.Cause.UNKNOWN, "not filled yet");
    }
    Old next = new Old("u0", "t0", counter.orElseThrow().runs + 1);
    if (isNew) {
      edit.put(Build.TYPE, next.upgraded());
    } else {
      edit.put(Old.TYPE, next);
    }
    return next.runs;
  }

  private void check(Registry records) {
    Optional<Old> counter =
        isNew
            ? records.get(Build.TYPE, "t0/u0").map(Build::downgraded)
            : records.get(Old.TYPE, "u0");
    long runs = counter.map(Old::runs).orElse(0L);
    int count = records.records().count("build");
    if (runs < seen || ((runs > 0 || isNew) && count != RECORDS)) {
      System.out.println("WRONG: " + count + " records, and " + runs + " runs after " + seen);
    }
    seen = runs;
  }
}
