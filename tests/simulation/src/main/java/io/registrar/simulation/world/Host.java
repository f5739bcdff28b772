package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.VirtualProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A machine with a disk and clocks, on which one process runs at a time. */
public final class Host {
  /** The most by which a monotonic clock is fast or slow, in parts of a million. */
  public static final long MOST_DRIFT = 500;

  /** What a process's end does to its machine. */
  public enum Loss {
    NOTHING,
    /** The monotonic clock begins anew. */
    REBOOT,
    /** Also what was not synced may be gone. */
    POWER,
    DISK
  }

  public final String name;
  public final Disk disk;

  VirtualProcess process;

  /** What its admin port does; null while that is closed. */
  Http.@Nullable Server server;

  /** Run when the process ends, as the kernel resets its connections. */
  final List<Runnable> atExit = new ArrayList<>();

  private final World world;
  private int starts;

  Host(World world, String name) {
    this.world = world;
    this.name = name;
    this.disk = new Disk(world.run, world.run.directory.resolve(name));
    this.process = new VirtualProcess(world.run.scheduler, name);
    process.drift = world.run.any(0L, MOST_DRIFT, -MOST_DRIFT);
  }

  /** The last process must have {@linkplain #exit ended}. */
  public VirtualProcess startProcess(Loss since) throws IOException {
    Run run = world.run;
    VirtualProcess next = new VirtualProcess(run.scheduler, name + "." + ++starts);
    next.wallSkew = process.wallSkew;
    next.drift = process.drift;
    next.nanoOffset =
        since == Loss.NOTHING ? process.nanoOffset : run.below(1000) * Run.SECOND - run.now();
    disk.remount(since);
    process = next;
    return next;
  }

  public void setClockAhead(long nanos) {
    process.wallSkew = nanos;
  }

  public void serve(Http.@Nullable Server calls) {
    server = calls;
  }

  /** Ends its process, and returns how many sockets that had open. */
  public int exit() {
    process.kill();
    server = null;
    List.copyOf(atExit).forEach(Runnable::run);
    atExit.clear();
    List<SimulatedSocket> own = world.sockets.stream().filter(it -> it.host == this).toList();
    own.forEach(SimulatedSocket::close);
    return own.size();
  }
}
