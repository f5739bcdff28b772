package io.registrar.internal.elector.named;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Request;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.internal.elector.named.CallMessage.Verb;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.Candidate;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Takes one message to whoever leads, and waits while an answer is likely. Thread-safe. */
final class LeaderLink {
  private static final Reply SILENCE = Reply.of(Status.IN_DOUBT, "the leader has not answered");
  private static final long LOOK_UP_MILLIS = 250;

  /**
   * Electors without a port reach each other here. An id is drawn at random for each elector, and a
   * caller has it from its own registry's election, so it never finds another registry's master.
   */
  private static final Map<String, CallServer> IN_PROCESS = new ConcurrentHashMap<>();

  private final LeaderElector elector;
  private final CallServer own;
  private final Future<?> closing;
  volatile Function<CallMessage, CompletableFuture<Reply>> toAnother = LeaderLink::inProcess;

  /** How long a call first waits for another master, before it takes the answer for lost. */
  volatile Duration firstPatience = Duration.ofSeconds(5);

  LeaderLink(LeaderElector elector, String self, CallServer own, Future<?> closing) {
    this.elector = elector;
    this.own = own;
    this.closing = closing;
    IN_PROCESS.put(self, own);
    var unused = elector.ended().thenRun(() -> IN_PROCESS.remove(self));
  }

  boolean isClosed() {
    return closing.isDone();
  }

  /** {@code NOT_DONE} if nothing was sent, and {@code IN_DOUBT} if no answer has come. */
  Reply send(Verb verb, HeldSlot slot, Request request, Deadline deadline, Duration patience)
      throws InterruptedException {
    try {
      Optional<String> leader = leader();
      if (leader.isEmpty() || deadline.hasPassed()) {
        return Reply.of(Status.NOT_DONE, "no leader is known");
      }
      CallMessage call = new CallMessage(leader.get(), verb, slot.id, slot.number, request);
      return elector.registrar().isPresent() // no answer of this master's own gets lost
          ? await(own.serve(call), call, deadline)
          : await(toAnother.apply(call), call, deadline.atMost(patience));
    } catch (ExecutionException | RuntimeException e) { // which would say "nothing changed"
      return Reply.of(Status.IN_DOUBT, Causes.message(e));
    }
  }

  private Reply await(CompletableFuture<Reply> answer, CallMessage call, Deadline until)
      throws InterruptedException, ExecutionException {
    try {
      while (true) {
        try {
          return answer.get(Math.min(until.timeoutMillis(), LOOK_UP_MILLIS), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          if (until.hasPassed()
              || isClosed()
              || leader().filter(now -> !now.equals(call.leader())).isPresent()) {
            return answer.getNow(SILENCE);
          }
        }
      }
    } finally {
      answer.complete(SILENCE); // tells the sender that nobody waits
    }
  }

  /** The elector caches it, so most calls ask no storage. */
  Optional<String> leader() {
    try {
      return elector.leader().map(Candidate::id);
    } catch (UnavailableException e) {
      return Optional.empty();
    }
  }

  static CompletableFuture<Reply> inProcess(CallMessage call) {
    CallServer leader = IN_PROCESS.get(call.leader());
    return leader == null
        ? CallServer.now(Status.NOT_DONE, "this master needs an admin port to call the leader")
        : leader.serve(call);
  }
}
