package io.registrar.internal.elector.named;

import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Request;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.internal.elector.named.CallMessage.Verb;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;

/**
 * The caller's half of one call. A run whose answer is lost is never repeated. It is settled, and
 * only if it has not happened does another follow, under the next number.
 */
final class Attempts {
  private static final long PAUSE_MILLIS = 50;

  private final LeaderLink link;
  private final CallCounts counts;
  private final HeldSlot slot;
  private final Deadline deadline;
  private Duration patience;

  Attempts(LeaderLink link, CallCounts counts, HeldSlot slot, Deadline deadline) {
    this.link = link;
    this.counts = counts;
    this.slot = slot;
    this.deadline = deadline;
    this.patience = link.firstPatience;
  }

  /**
   * @throws InterruptedException only while no run is in doubt
   */
  Reply perform(Request request) throws InterruptedException {
    String why = "the time was too short";
    while (goesOn()) {
      if (Thread.interrupted()) {
        throw new InterruptedException("the call was interrupted, and has changed nothing");
      }
      Deadline renewed = Deadline.after(HeldSlot.USED);
      Reply reply;
      if (slot.usable.hasPassed()) {
        reply = send(Verb.OPEN, Request.NONE);
        if (reply.status() == Status.APPLIED) {
          slot.id = reply.text();
          slot.usable = renewed;
          continue;
        } else if (reply.status() == Status.DECLINED) {
          return reply;
        }
      } else {
        reply = run(request);
        if (reply.status() == Status.APPLIED) {
          slot.usable = renewed;
        }
        if (reply.status() != Status.NOT_DONE && reply.status() != Status.NO_SLOT) {
          return reply;
        }
      }
      why = deadline.hasPassed() ? why : reply.text(); // the end must not hide the cause
      Thread.sleep(PAUSE_MILLIS);
    }
    return Reply.of(Status.NOT_DONE, link.isClosed() ? "the elector is closed" : why);
  }

  private Reply run(Request request) {
    slot.number++;
    try {
      Reply reply = send(Verb.RUN, request);
      return reply.status() == Status.IN_DOUBT ? settle(reply) : reply;
    } catch (InterruptedException e) { // settling may need a leader that waits for this thread
      Thread.currentThread().interrupt();
      return Reply.of(Status.IN_DOUBT, "its thread was interrupted");
    }
  }

  /**
   * Only an answer that rests on a commit ends the doubt, and only such a one has a version. Any
   * other speaks of the attempt to settle, and not of the run.
   */
  private Reply settle(Reply lost) throws InterruptedException {
    counts.settles.incrementAndGet();
    String why = lost.text();
    Optional<Reply> stuck = Optional.empty();
    while (goesOn()) {
      Reply reply = send(Verb.SETTLE, Request.NONE);
      if (reply.version() > 0) {
        return switch (reply.status()) {
          case NO_SLOT -> Reply.of(Status.IN_DOUBT, reply.text());
          case NOT_DONE -> stuck.orElse(reply);
          default -> reply;
        };
      } else if (reply.status() == Status.THREW) { // the run has held up a leader to its limit
        stuck = Optional.of(reply);
      }
      why = deadline.hasPassed() ? why : reply.text();
      Thread.sleep(PAUSE_MILLIS);
    }
    return Reply.of(Status.IN_DOUBT, link.isClosed() ? "the elector is closed" : why);
  }

  private Reply send(Verb verb, Request request) throws InterruptedException {
    Deadline expected = Deadline.after(patience);
    Reply reply = link.send(verb, slot, request, deadline, patience);
    if (reply.status() == Status.NO_SLOT) {
      slot.usable = Deadline.after(Duration.ZERO);
    } else if (reply.status() == Status.IN_DOUBT && expected.hasPassed()) {
      patience = patience.multipliedBy(2); // or a slow leader would never be heard
    }
    return reply;
  }

  private boolean goesOn() {
    return !deadline.hasPassed() && !link.isClosed();
  }
}
