package io.registrar.simulation.world;

import io.registrar.leader.StorageSource;
import io.registrar.simulation.Run;
import io.registrar.spi.BatchSize;
import java.time.Duration;

/** A storage on a server, with the traits that the seed has drawn. A move changes the server. */
public final class Database implements Backend {
  /** Its name in the network. */
  public static final String PLACE = "database";

  record Traits(
      boolean hasClock,
      boolean ignoresInterrupts,
      boolean hasHeadLookup,
      int commitsKept,
      Duration lease,
      BatchSize usualBatch) {}

  /** The one that the masters' flags name. */
  public DatabaseServer server;

  private final World world;
  private final Listener listener;
  private final Traits traits;

  public Database(World world, Listener listener) {
    Run run = world.run;
    this.world = world;
    this.listener = listener;
    this.traits =
        new Traits(
            run.oneIn(2),
            run.oneIn(2),
            !run.oneIn(4),
            run.any(5, 100, 1000),
            Duration.ofSeconds(run.any(3, 10)),
            new BatchSize(1 << 20, run.any(8, 4000)));
    this.server = new DatabaseServer(world, traits, listener);
  }

  public DatabaseServer emptyServer() {
    return new DatabaseServer(world, traits, listener);
  }

  @Override
  public boolean hasClock() {
    return traits.hasClock;
  }

  @Override
  public boolean hasHeadLookup() {
    return traits.hasHeadLookup;
  }

  @Override
  public StorageSource flagsFor(Host host) {
    return server.from(host);
  }

  @Override
  public String toString() {
    return traits.toString();
  }
}
