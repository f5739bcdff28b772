package io.registrar.internal.elector.named;

import io.registrar.BusyException;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.UnreachableException;
import io.registrar.internal.elector.definition.Definition;
import io.registrar.internal.elector.named.CallCounts.End;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Request;
import io.registrar.internal.elector.named.CallMessage.Verb;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/** One elector's calls, which go the same way on a leader and on a standby. Thread-safe. */
public final class Calls {
  static final int MAX_WAITING = 1000;

  public final CallServer server;
  public final CallCounts counts = new CallCounts();
  final LeaderLink link;
  private final Semaphore room = new Semaphore(MAX_WAITING);

  /** The latest first, so that those of a burst expire. */
  private final Deque<HeldSlot> free = new ConcurrentLinkedDeque<>();

  /**
   * @param self the id of the server's master
   */
  public Calls(CallServer server, String self, Future<?> closing) {
    this.server = server;
    this.link = new LeaderLink(server.elector(), self, server, closing);
  }

  /**
   * Sets the way to another master. It must not block, send a call twice, or send one whose future
   * is done. It answers {@code NOT_DONE} only if the call can never reach a leader's program.
   */
  public void sendThrough(Function<CallMessage, CompletableFuture<Reply>> port) {
    link.toAnother = port;
  }

  /** Empty, unless another master leads and cannot be called. Blocks. */
  public String trouble() throws InterruptedException {
    Duration patience = link.firstPatience;
    Reply reply =
        link.send(Verb.PING, new HeldSlot(), Request.NONE, Deadline.after(patience), patience);
    return link.leader().isEmpty() ? "" : reply.text();
  }

  public int waiting() {
    return MAX_WAITING - room.availablePermits();
  }

  /** See {@link LeaderElector#applyAndWait}. */
  public <I, R> Outcome<R> apply(
      NamedOperation<I, R> named, I input, Principal who, Duration timeout)
      throws RegistrarException, InterruptedException {
    Definition<I, R> operation = definitionOf(named);
    Objects.requireNonNull(input, "input");
    if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(HeldSlot.USED) > 0) {
      throw new IllegalArgumentException(
          "a call's timeout must be more than zero, and at most %s minutes; got %s"
              .formatted(HeldSlot.USED.toMinutes(), timeout));
    }
    End end = End.FAILED;
    try {
      Outcome<R> outcome = perform(operation, input, who, Deadline.after(timeout));
      end =
          outcome instanceof Outcome.Applied
              ? End.APPLIED
              : outcome instanceof Outcome.Unchanged ? End.UNCHANGED : End.REFUSED;
      return outcome;
    } catch (OutcomeUnknownException e) {
      end = End.UNKNOWN;
      throw e;
    } finally {
      counts.add(end);
    }
  }

  @SuppressWarnings("unchecked") // it is this very operation's
  private <I, R> Definition<I, R> definitionOf(NamedOperation<I, R> named) {
    Definition<?, ?> known = server.operations().get(named.name());
    if (known == null || !known.named().equals(named)) {
      throw new IllegalArgumentException(
          "this elector lacks the operation '"
              + named
              + "'; keep it in a constant, and give that to the builder's operations(...)");
    }
    return (Definition<I, R>) known;
  }

  private <I, R> Outcome<R> perform(
      Definition<I, R> operation, I input, Principal who, Deadline deadline)
      throws RegistrarException, InterruptedException {
    String json;
    try {
      json = operation.inputs().write("the input", input);
    } catch (Refusal refusal) {
      return new Outcome.Refused<>(refusal.cause(), refusal.getMessage());
    }
    Request request = server.program().request(operation, json, who);
    if (!room.tryAcquire()) {
      throw new BusyException(
          MAX_WAITING + " calls wait for the leader already; back off, and try again", null);
    }
    HeldSlot slot = Objects.requireNonNullElseGet(free.poll(), HeldSlot::new);
    try {
      return outcome(operation, new Attempts(link, counts, slot, deadline).perform(request));
    } finally {
      free.push(slot); // even in doubt: the next number overtakes this run, or follows it
      room.release();
    }
  }

  private static <R> Outcome<R> outcome(Definition<?, R> operation, Reply reply)
      throws RegistrarException {
    String text = reply.text();
    return switch (reply.status()) {
      case APPLIED -> new Outcome.Applied<>(result(operation, text), reply.version());
      case UNCHANGED -> new Outcome.Unchanged<>(result(operation, text), reply.version());
      case REFUSED ->
          new Outcome.Refused<>(
              Stream.of(Refusal.Cause.values())
                  .filter(cause -> text.startsWith(cause.name() + ":"))
                  .findFirst()
                  .orElse(Refusal.Cause.INVALID), // that of a later release
              text.substring(text.indexOf(':') + 1));
      case THREW ->
          throw new IllegalStateException(
              of(operation, "has failed, and changed nothing: " + text));
      case IN_DOUBT ->
          throw new OutcomeUnknownException(of(operation, "may have taken effect: " + text), null);
      case DECLINED, NOT_DONE, NO_SLOT ->
          throw new UnreachableException(of(operation, "has changed nothing: " + text), null);
    };
  }

  private static <R> R result(Definition<?, R> operation, String json)
      throws OutcomeUnknownException {
    try {
      return operation.results().read(json);
    } catch (RuntimeException | LinkageError e) { // unchecked, it would say "nothing changed"
      String why = DecodingFailure.causeOf(e);
      throw new OutcomeUnknownException(
          of(operation, "was performed, but this program cannot read its result: " + why), null);
    }
  }

  private static String of(Definition<?, ?> operation, String what) {
    return "the call of '" + operation.name() + "' " + what;
  }
}
