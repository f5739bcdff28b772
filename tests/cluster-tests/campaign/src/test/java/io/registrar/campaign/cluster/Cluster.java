package io.registrar.campaign.cluster;

import io.registrar.campaign.check.Delays;
import io.registrar.campaign.check.DeposedLeaders;
import io.registrar.campaign.check.ExpiryRules;
import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Judges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The masters and servers of one campaign. */
public final class Cluster implements AutoCloseable {
  private final Engine engine;
  private final Judges judges;
  private final Site site;
  private final List<Master> masters = new ArrayList<>();
  private final Moments moments = new Moments(this);
  private final Thread atExit = new Thread(this::killAll);

  /**
   * Starts nothing before {@link #supervise}.
   *
   * @param events gets a line for each change in a master's life
   */
  public Cluster(Engine engine, Path home, History history, Consumer<String> events)
      throws IOException, SQLException {
    this.engine = engine;
    judges =
        new Judges(
            history,
            new ExpiryRules(engine.secondClock(), history::add),
            new DeposedLeaders(engine.lease(), history::add),
            new Delays());
    for (int id = 1; id <= engine.masters(); id++) {
      masters.add(new Master(id, home, judges, events, moments));
    }
    site = engine.site(home, masters);
    for (Master master : masters) {
      site.link(masters, master.machine(), master.adminPort());
    }
    Runtime.getRuntime().addShutdownHook(atExit); // a paused process would not notice the end
  }

  public Engine engine() {
    return engine;
  }

  public Judges judges() {
    return judges;
  }

  /** Tells the checker that clocks are about to be stepped. The result says that they are right. */
  public Runnable announceStep(List<Machine> machines, int seconds) {
    History history = judges.history();
    List<LongConsumer> ends =
        machines.stream()
            .map(it -> judges.expiry().step(it.toString(), seconds, history.now()))
            .toList();
    return () -> ends.forEach(end -> end.accept(history.now()));
  }

  public Moments moments() {
    return moments;
  }

  public Site site() {
    return site;
  }

  public List<Master> masters() {
    return masters;
  }

  public List<Machine> machines() {
    return Stream.concat(site.servers().stream(), masters.stream().map(Master::machine)).toList();
  }

  /** The machines that store the records. */
  public List<Machine> keepers() {
    return site.servers().isEmpty() ? machines() : site.servers();
  }

  /** One that believes that it leads. */
  public Optional<Master> leader() {
    return masters.stream().filter(Master::leads).findFirst();
  }

  /** Starts the programs that have ended. */
  public void supervise() throws IOException {
    for (Machine machine : machines()) {
      machine.supervise();
    }
  }

  private void killAll() {
    for (Machine machine : machines()) {
      try {
        machine.kill();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    killAll();
    Runtime.getRuntime().removeShutdownHook(atExit);
    site.close();
  }

  @Override
  public String toString() {
    return masters.stream()
        .map(it -> it.conversation().map(String::valueOf).orElse(it + ": down"))
        .collect(Collectors.joining("\n  "));
  }
}
