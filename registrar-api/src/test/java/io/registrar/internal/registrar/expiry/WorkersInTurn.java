package io.registrar.internal.registrar.expiry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;

/**
 * Living workers that each renew several leases one after another, through a fixed number of
 * request threads. They repeat a failed renewal, and tell a {@link LeasePromise} of each turn. One
 * instance serves one term.
 */
final class WorkersInTurn {
  record Shape(int workers, int leasesEach, int threads) {
    /** A shape in which up to so many turns lie between two renewals of a lease. */
    static Shape ofTurns(int turns, Random random) {
      int workersOnAThread = random.nextInt(1, turns + 1);
      int threads = random.nextInt(1, 3);
      return random.nextBoolean()
          ? new Shape(threads, turns, threads)
          : new Shape(threads * workersOnAThread, turns / workersOnAThread, threads);
    }
  }

  private record Request(int worker, int lease) {}

  private final Shape shape;
  private final Timeline time;
  private final SimulatedWriter writer;
  private final SimulatedWorkers leases;
  private final LeasePromise promise;

  /** For each thread, the request that it serves, and then those that wait for it. */
  private final List<Queue<Request>> threads = new ArrayList<>();

  WorkersInTurn(
      Shape shape,
      Timeline time,
      SimulatedWriter writer,
      SimulatedWorkers leases,
      LeasePromise promise) {
    this.shape = shape;
    this.time = time;
    this.writer = writer;
    this.leases = leases;
    this.promise = promise;
  }

  void start(Random random) {
    for (int i = 0; i < shape.threads; i++) {
      threads.add(new ArrayDeque<>());
    }
    for (int worker = 0; worker < shape.workers; worker++) {
      Request first = new Request(worker, 0);
      time.after(random.nextLong(leases.line()), () -> send(first));
    }
  }

  private void send(Request request) {
    int thread = request.worker % shape.threads;
    threads.get(thread).add(request);
    if (threads.get(thread).size() == 1) {
      serve(thread);
    }
  }

  private void serve(int thread) {
    Request request = threads.get(thread).element();
    String id = "turn" + request.worker + "-" + request.lease;
    var renewal = leases.ofALivingWorker(id);
    LeasePromise.Turn turn = promise.turnBegins(thread, leases.type.key(id));
    writer
        .submitAndWait(
            edit -> {
              turn.ran = time.now();
              return renewal.perform(edit);
            })
        .whenComplete(
            (outcome, failure) -> {
              turn.ran = Math.min(turn.ran, time.now());
              time.after(0, () -> answer(thread, failure == null));
            });
  }

  private void answer(int thread, boolean renewed) {
    Request done = threads.get(thread).remove();
    if (!threads.get(thread).isEmpty()) {
      serve(thread);
    }
    if (renewed) {
      int next = (done.lease + 1) % shape.leasesEach;
      time.after(next == 0 ? leases.line() : 0, () -> send(new Request(done.worker, next)));
    } else {
      time.after(200, () -> send(done));
    }
  }
}
