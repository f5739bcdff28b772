package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A client's requests to a {@link DatabaseServer}. Each, and each reply, may be late or lost. */
final class Connection {
  /** Runs at the server. */
  interface Request<T> {
    T perform() throws StorageException;
  }

  /** What becomes of a request that arrives when its sender has given up. */
  enum Late {
    IS_DROPPED,
    TAKES_EFFECT,
    /** It takes effect, and a close does not end the wait for it. */
    COMMITS
  }

  enum Interrupts {
    END_THE_WAIT,
    IGNORED
  }

  private final Run run;
  private final Link there;
  private final Link back;
  private final List<CompletableFuture<?>> endedByClose = new ArrayList<>();
  private boolean closed;

  Connection(World world, Host host) {
    this.run = world.run;
    this.there = world.storage.link(host.name, Database.PLACE);
    this.back = world.storage.link(Database.PLACE, host.name);
  }

  <T> T call(Duration timeout, Request<T> request) throws StorageException {
    return call(timeout, Late.IS_DROPPED, Interrupts.END_THE_WAIT, request);
  }

  <T> T call(Duration timeout, Late late, Interrupts interrupts, Request<T> request)
      throws StorageException {
    requireOpen();
    if (there.state == Link.State.REFUSING) {
      throw new UnavailableException("the connection was refused");
    }
    CompletableFuture<Request<T>> reply = new CompletableFuture<>();
    there.carry(
        () -> {
          if (late != Late.IS_DROPPED || !reply.isDone()) {
            Request<T> outcome = outcomeOf(request);
            back.carry(() -> reply.complete(outcome));
          }
        });
    boolean isReset = there.losesOne() || back.losesOne();
    await(
        reply,
        isReset ? Duration.ofNanos(Math.min(timeout.toNanos(), there.delay())) : timeout,
        late,
        interrupts);
    if (!reply.cancel(false)) {
      return reply.join().perform();
    } else if (late == Late.COMMITS) {
      run.note("commit in doubt", "");
      throw new CommitUnknownException("the database has not answered the commit");
    }
    requireOpen();
    throw new UnavailableException("the database has not answered");
  }

  private static <T> Request<T> outcomeOf(Request<T> request) {
    try {
      T result = request.perform();
      return () -> result;
    } catch (StorageException e) {
      return () -> {
        throw e;
      };
    }
  }

  void await(CompletableFuture<?> done, Duration timeout, Late late, Interrupts interrupts) {
    long end = run.now() + timeout.toNanos();
    Thread waiting = Thread.currentThread();
    done.whenComplete((result, failure) -> LockSupport.unpark(waiting));
    if (late != Late.COMMITS) {
      endedByClose.add(done);
    }
    boolean interrupted = Thread.interrupted();
    while (!done.isDone()
        && run.now() < end
        && (!interrupted || interrupts == Interrupts.IGNORED)) {
      LockSupport.parkNanos(end - run.now());
      interrupted |= Thread.interrupted();
    }
    endedByClose.remove(done);
    if (interrupted) {
      waiting.interrupt();
    }
  }

  boolean isCut() {
    return there.isCut() || back.isCut();
  }

  boolean isClosed() {
    return closed;
  }

  void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the connection was closed");
    }
  }

  void close() {
    closed = true;
    List.copyOf(endedByClose).forEach(it -> it.cancel(false));
  }
}
