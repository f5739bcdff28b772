package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.leader.LeaderElector;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.scenario.Request.Verb;
import io.registrar.watch.Watch;
import java.net.ConnectException;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Clients that call operations, at any instance. Each compares its answer with the model. */
final class Callers {
  /** What a call may add to its timeout, to find the leader. The Javadoc says "a few seconds". */
  private static final Duration SLOW_LOOK_UP = Duration.ofSeconds(10);

  private final Run run;
  private final Cluster cluster;
  private final Model model;
  private final Clients clients;
  private long ids = 1_000_000;

  Callers(Cluster cluster, Clients clients) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.model = cluster.model;
    this.clients = clients;
  }

  Request request(Verb verb, String name, long number) {
    return new Request("" + ++ids, false, verb, name, number);
  }

  /** Repeats a request with a key until it has an answer, and sometimes after that. */
  void write() throws InterruptedException {
    Verb verb =
        run.any(
            Verb.COUNT,
            Verb.COUNT,
            Verb.READ,
            Verb.READ,
            Verb.PUSH,
            Verb.POP,
            Verb.POP,
            Verb.SET_TIMER);
    String id = "" + ++ids;
    Request request =
        new Request(
            id,
            verb != Verb.READ && run.oneIn(4),
            verb,
            verb == Verb.COUNT || verb == Verb.READ ? run.any("a", "b") : id,
            verb == Verb.SET_TIMER
                ? run.now() + run.between(run.any(10 * MS, 30 * SECOND), 2 * MINUTE)
                : run.below(3));
    long giveUp = run.now() + 10 * MINUTE;
    while ((!call(cluster.anyInstance(), request, clients.anyTimeout()).join() || run.oneIn(4))
        && request.keyed()
        && run.now() < giveUp) {
      sleep(run.between(MS, 20 * SECOND));
    }
  }

  void block(long nanos) throws InterruptedException {
    call(cluster.anyInstance(), request(Verb.BLOCK, "", nanos), clients.anyTimeout()).join();
    sleep(nanos);
  }

  /** Sometimes enough for a large batch, during whose commit the next is decided. */
  void burst(Instance at) {
    Consumer<Registrar> writes =
        registrar -> {
          for (int i = run.any(10, 10, 50, 600); i > 0; i--) {
            Request request = request(Verb.COUNT, "a", 0);
            registrar
                .apply(at.program.schema().operation(request))
                .whenComplete(
                    (outcome, failure) -> judge(request, 0, outcome == null ? failure : outcome));
          }
        };
    at.ask(
        "a burst",
        Duration.ofSeconds(10),
        it -> {
          it.registrar().ifPresent(writes);
          return true;
        });
  }

  /** Gives whether the call had an outcome. Some go straight to the registrar of a leader. */
  CompletableFuture<Boolean> call(Instance at, Request request, Duration timeout) {
    boolean mustSucceed = clients.calm;
    boolean direct = run.oneIn(4) && request.verb() != Verb.RENEW;
    boolean interrupted = !clients.calm && run.oneIn(30);
    long start = run.now();
    long least = model.acknowledged(start);
    Instance.Question<Outcome<Long>> question =
        elector -> {
          if (interrupted) {
            Thread caller = Thread.currentThread();
            run.after(
                run.between(10_000, SECOND),
                () -> run.start(at.process, "interrupter", caller::interrupt));
          }
          Optional<Registrar> own = direct ? elector.registrar() : Optional.empty();
          return own.isPresent()
              ? apply(elector, own.get(), at.program.schema().operation(request))
              : elector.applyAndWait(at.program.schema().call, request, timeout);
        };
    return at.ask("a call", timeout.plus(direct ? Duration.ofMinutes(10) : SLOW_LOOK_UP), question)
        .handle(
            (outcome, failure) -> {
              Object end = outcome == null ? failure : outcome;
              run.note(
                  "call " + end.getClass().getSimpleName(),
                  request.id() + " " + request.verb() + " at " + at.process.name);
              if (failure != null && failure.getMessage() != null) {
                run.trace("  " + failure.getMessage());
              }
              run.check(
                  outcome != null || !mustSucceed,
                  Promise.ALL_WORKS_ONCE_THE_FAULTS_HAVE_ENDED,
                  request,
                  failure);
              boolean mayEndEarly = direct || interrupted || !at.serves();
              run.check(
                  !(failure instanceof RegistrarException)
                      || mayEndEarly
                      || run.now() - start >= timeout.toNanos() / 1000 * 999,
                  Promise.A_CALL_GOES_ON_UNTIL_ITS_TIMEOUT,
                  request,
                  timeout,
                  failure);
              judge(request, least, end);
              return outcome != null;
            });
  }

  private static Outcome<Long> apply(
      LeaderElector elector, Registrar registrar, Operation<Long> operation)
      throws RegistrarException {
    Optional<Watch> hold = elector.holdLead();
    try {
      return registrar.applyAndWait(operation);
    } catch (InterruptedException e) {
      throw new OutcomeUnknownException("a registrar's caller was interrupted", e);
    } finally {
      hold.ifPresent(Watch::close);
    }
  }

  /**
   * @param least the version that was acknowledged when the call began
   */
  private void judge(Request request, long least, Object end) {
    if (end instanceof Outcome.Applied<?> it) {
      model.acknowledge(it.version());
    }
    Long result = model.state.results().get(request.id());
    if (end instanceof Outcome.Applied<?> it) {
      run.check(
          it.result().equals(result), Promise.AN_APPLIED_CALL_HAS_ITS_RESULT, request, it, result);
    } else if (end instanceof Outcome.Unchanged<?> it && request.verb() == Verb.READ) {
      long read = (Long) it.result();
      run.check(
          it.version() >= least
              && read >= model.at(least).counter(request.name())
              && read <= model.at(it.version()).counter(request.name()),
          Promise.A_CALL_THAT_ONLY_READS_IS_LINEARIZABLE,
          request,
          it,
          least);
    } else if (end instanceof Outcome.Unchanged<?> it) {
      run.check(
          request.keyed() && it.result().equals(result),
          Promise.A_REPEAT_HAS_THE_FIRST_RESULT,
          request,
          it,
          result);
    } else if (!isUnknown(end)) {
      run.check(
          isDenial(request, end), Promise.A_CALL_THROWS_ONLY_WHAT_THE_MANUAL_LISTS, request, end);
      if (!request.keyed()) {
        run.check(result == null, Promise.A_DENIED_CALL_HAS_NO_EFFECT, request, end);
        model.deniedCalls.add(request.id());
      }
    }
  }

  private static boolean isUnknown(Object end) {
    return end instanceof OutcomeUnknownException
        || (end instanceof SocketException && !(end instanceof ConnectException));
  }

  private static boolean isDenial(Request request, Object end) {
    return end instanceof Outcome.Refused<?>
        || end instanceof RegistrarException
        || end instanceof InterruptedException
        || end instanceof ConnectException
        || (end instanceof IllegalStateException
            && request.verb() == Verb.BLOCK); // at the operation limit
  }
}
