package io.registrar.cluster.life;

import static org.awaitility.Awaitility.await;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.admin.AdminServer;
import io.registrar.cli.CommandRun;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Migration;
import io.registrar.record.Registry;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One process of a program, with its admin port. */
final class Master implements AutoCloseable {
  private final LeaderElector elector;

  /** Started on first use, because most masters get no command. */
  private @Nullable AdminServer admin;

  /** Returns once it leads, has refused to, or was killed. */
  Master(Program program, World world) {
    elector =
        LeaderElector.on(
                world.storage, world.work(), Map.of(MortalStorage.PLACE.name(), world.place))
            .types(program.types())
            .migrations(program.migrations().toArray(Migration[]::new))
            .options(options -> options.trustedClock(world.clock))
            .afterLostLead(AfterLostLead.EXIT)
            .endIfUnreadable()
            .start();
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .atMost(World.PATIENCE)
        .until(() -> leads() || elector.ended().isDone() || world.storage.hasKilled());
  }

  boolean leads() {
    return elector.registrar().isPresent();
  }

  String explanation() {
    return elector.health().explanation();
  }

  Registry read() throws UnavailableException, InterruptedException {
    return elector.current(World.PATIENCE);
  }

  /** Empty if the master has ended before it answered. */
  <R> Optional<Outcome<R>> apply(Operation<R> operation) {
    return elector
        .registrar()
        .flatMap(
            it -> it.apply(operation).handle((done, lost) -> Optional.ofNullable(done)).join());
  }

  CommandRun command(List<String> arguments) throws IOException {
    if (admin == null) {
      admin = AdminServer.start(elector, Map.of("port", "0", "allow_repairs", "true"));
    }
    List<String> all = new ArrayList<>(arguments);
    all.add("--master=" + admin.address());
    return CommandRun.of(all);
  }

  @Override
  public void close() {
    elector.close(); // and its admin port
  }
}
