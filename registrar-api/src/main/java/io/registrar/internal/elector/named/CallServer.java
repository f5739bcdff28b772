package io.registrar.internal.elector.named;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistrarException;
import io.registrar.RegistryEdit;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.elector.definition.Definition;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The leader's half. A slot is a {@link Receipt}, so it expires, and is hidden, as those are. Its
 * fingerprint is the latest number, and its result is empty if that run must not take effect. A run
 * that changes nothing leaves the slot alone: it is sent once, so it cannot come again.
 *
 * @param running the call whose operation the writer is performing
 */
public record CallServer(
    LeaderElector elector,
    Map<String, Definition<?, ?>> operations,
    ProgramVersion program,
    AtomicReference<@Nullable CallMessage> running) {
  static final Duration SLOT_KEPT = Duration.ofHours(1);

  /** No other receipt's id begins so. */
  private static final String PREFIX = "slot-";

  private static final Reply LOST = Reply.of(Status.NOT_DONE, "the request was lost");

  private static final Reply STUCK =
      Reply.of(Status.THREW, "it has not returned within the leader's operation limit");

  public CallServer(
      LeaderElector elector, Map<String, Definition<?, ?>> operations, ProgramVersion program) {
    this(elector, operations, program, new AtomicReference<>());
  }

  /** Does not block, and never fails. */
  public CompletableFuture<Reply> serve(CallMessage call) {
    Registrar leads = elector.registrar().orElse(null);
    if (leads == null || !leads.master().id().equals(call.leader())) {
      return now(Status.NOT_DONE, "the master at the leader's address is not that leader");
    }
    if (call.verb() == CallMessage.Verb.PING) {
      return now(Status.UNCHANGED, "");
    }
    Operation<Reply> operation;
    Principal principal;
    try {
      principal = new Principal(call.request().principal());
      operation =
          switch (call.verb()) {
            case OPEN -> open();
            case RUN -> inSlot(call, run(call, operations.get(call.request().name())));
            case SETTLE -> inSlot(call, forbid(call));
            case PING -> throw new IllegalStateException("answered above");
          };
    } catch (Declined e) {
      return now(Status.DECLINED, Causes.message(e));
    } catch (RuntimeException | LinkageError e) { // its message may quote the input
      return now(Status.DECLINED, "the leader cannot read it: " + DecodingFailure.causeOf(e));
    }
    return leads
        .apply(operation, principal)
        .handle((outcome, failure) -> isStuck(call, failure) ? STUCK : reply(outcome, failure));
  }

  /** A term that ends in the middle of a run has given it up. It must not end the next term too. */
  private boolean isStuck(CallMessage call, @Nullable Throwable failure) {
    CallMessage run = running.get();
    return failure instanceof RegistrarEndedException
        && run != null
        && run.slot().equals(call.slot())
        && run.number() == call.number();
  }

  private static final class Declined extends Exception {
    private static final long serialVersionUID = 1L;

    Declined(String why) {
      super(why + "; try again when the leader runs the caller's version", null, false, false);
    }
  }

  /** A registry that has gone back gives a token again, but two callers must never share a slot. */
  private static Operation<Reply> open() {
    UUID drawn = UUID.randomUUID();
    return edit -> {
      String slot = edit.fencingToken() + "-" + drawn;
      keep(edit, slot, 0, "");
      return Reply.of(Status.APPLIED, slot);
    };
  }

  private static Operation<Reply> forbid(CallMessage call) {
    return edit -> {
      keep(edit, call.slot(), call.number(), "");
      return LOST;
    };
  }

  /** Performs {@code first} only if the slot has not seen the call's number. */
  private static Operation<Reply> inSlot(CallMessage call, Operation<Reply> first) {
    RecordType<Receipt> slots = Receipt.TYPE; // loaded here, not on the writer's thread
    return edit -> {
      Receipt slot = edit.get(slots, PREFIX + call.slot()).orElse(null);
      if (slot == null) {
        draft(edit).forceCommit(); // a deposed leader lacks its successor's slots
        return Reply.of(Status.NO_SLOT, "its receipt is gone");
      }
      long seen = Long.parseLong(slot.fingerprint());
      if (seen < call.number()) {
        return first.perform(edit);
      } else if (seen > call.number()) {
        return Reply.of(Status.IN_DOUBT, "a later call has used its receipt");
      }
      return slot.result().isEmpty() ? LOST : Reply.of(Status.APPLIED, slot.result());
    };
  }

  private <I, R> Operation<Reply> run(CallMessage call, @Nullable Definition<I, R> named)
      throws Declined {
    CallMessage.Request request = call.request();
    if (named == null) {
      throw new Declined("the leader's program lacks this operation");
    }
    Optional<String> misfit = program.misfit(request, named);
    if (misfit.isPresent()) {
      throw new Declined(misfit.get());
    }
    I input = named.inputs().read(request.input());
    if (!named.inputs().isWhole(input, request.input())) {
      throw new Declined("the input has a field or a constant that the leader's program lacks");
    }
    return edit -> {
      String result = named.results().write("the result", perform(call, named, input, edit));
      if (!draft(edit).isChanged()) {
        return Reply.of(Status.UNCHANGED, result);
      }
      keep(edit, call.slot(), call.number(), result);
      return Reply.of(Status.APPLIED, result);
    };
  }

  private <I, R> R perform(CallMessage call, Definition<I, R> named, I input, RegistryEdit edit)
      throws Refusal {
    running.set(call);
    try {
      return Objects.requireNonNull(
          named.body().apply(input).perform(edit),
          "the operation returned null; return a result, such as true");
    } catch (AssertionError | LinkageError | StackOverflowError e) {
      // The call must not go on to end one leader after another.
      throw new IllegalStateException(e);
    } finally {
      running.compareAndSet(call, null);
    }
  }

  /** The elector's registrar is never a fake or a wrapper. */
  private static Draft draft(RegistryEdit edit) {
    return (Draft) edit;
  }

  private static void keep(RegistryEdit edit, String slot, long number, String result)
      throws Refusal {
    long seconds = SLOT_KEPT.toSeconds();
    edit.put(
        Receipt.TYPE,
        new Receipt(
            PREFIX + slot, Long.toString(number), result, edit.now(), seconds, null, null, null));
  }

  private static Reply reply(@Nullable Outcome<Reply> outcome, @Nullable Throwable failure) {
    if (outcome instanceof Outcome.Applied<Reply> it) {
      return new Reply(it.result().status(), it.result().text(), it.version());
    } else if (outcome instanceof Outcome.Unchanged<Reply> it) {
      return new Reply(it.result().status(), it.result().text(), it.version());
    } else if (outcome instanceof Outcome.Refused<Reply> it) {
      return Reply.of(Status.REFUSED, it.cause().name() + ":" + it.reason());
    } else if (failure instanceof RegistrarException) {
      boolean unknown = failure instanceof OutcomeUnknownException;
      return Reply.of(unknown ? Status.IN_DOUBT : Status.NOT_DONE, Causes.message(failure));
    }
    // Only the caller gets the message, which may quote a private value.
    LoggerFactory.getLogger(CallServer.class)
        .warn(
            "a named operation has thrown {}",
            DecodingFailure.causeOf(Objects.requireNonNull(failure)));
    return Reply.of(Status.THREW, String.valueOf(failure));
  }

  static CompletableFuture<Reply> now(Status status, String text) {
    return CompletableFuture.completedFuture(Reply.of(status, text));
  }
}
