package io.registrar.tck.network;

import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Uses up a part of one call's timeout, and then leaves the call without an answer. A step or an
 * attempt that gets the whole timeout anew then ends late by that part.
 *
 * @param lost the request whose reply is lost with its connection, counted from 1; 0 for none
 * @param silent the request from which on nothing is answered; 0 for none
 */
record TimeoutTrial(TimedCall call, Delay delay, int lost, int silent) implements TimedTrial {
  /** This exceeds the margin, but a step that has half of the timeout survives it. */
  private static final Duration PART = TIMEOUT.multipliedBy(17).dividedBy(40);

  /** How the network uses up the call's time. */
  enum Delay {
    NONE("nothing was delayed"),
    FIRST_REPLY("the first reply took %,d ms"),
    EVERY_REPLY("every reply took %,d ms"),
    OUTAGE("all connections were cut for %,d ms"),
    FALLS_SILENT("all went silent after %,d ms");

    private final String words;

    Delay(String words) {
      this.words = words;
    }
  }

  @Override
  public String subject() {
    return call.toString();
  }

  @Override
  public Outcome play(ProxiedEngine engine, StorageTarget target, Executor threads)
      throws Exception {
    FaultInjector loss = FaultInjector.atRequest(lost, Fate.REPLY_LOST);
    FaultInjector silence = FaultInjector.atRequest(silent, Fate.SILENT_AFTER);
    try (TcpProxy delays = TcpProxy.to(engine.address());
        FaultProxy losses = new FaultProxy(delays.address(), loss, Optional.empty());
        Stage stage = new Stage(engine.at(losses.address()), target, silence)) {
      Part.Body prepared = call.prepare(stage, TIMEOUT);
      for (FaultInjector injector : List.of(loss, silence)) {
        injector.resumed.complete(true);
        injector.arm();
      }
      Part running;
      Outcome outcome;
      try {
        beginDelay(delays);
        running = TimedTrial.start(threads, prepared);
        boolean waited = !running.endsWithin(PART);
        endDelay(delays, stage.proxy);
        boolean inTime = running.endsWithin(TIMEOUT.plus(MARGIN).minus(PART));
        boolean faulted = silent > 0 ? silence.injected.isDone() : waited;
        outcome = new Outcome(inTime, faulted, silence.requests());
      } finally {
        delays.heal();
        losses.releaseAll();
        stage.proxy.releaseAll();
      }
      running.mustEnd(call.toString());
      if (outcome.inTime() && outcome.faulted()) {
        // The replies that were held back arrive now, and no later call may take them for its own.
        Part.start(threads, () -> call.mustHaveLeftItWorking(stage))
            .mustEnd("a call after " + call + " had timed out");
      }
      return outcome;
    }
  }

  private void beginDelay(TcpProxy delays) {
    switch (delay) {
      case FIRST_REPLY -> delays.hold(Direction.TO_CLIENT);
      case EVERY_REPLY -> delays.delay(Direction.TO_CLIENT, PART);
      case OUTAGE -> delays.partition();
      case NONE, FALLS_SILENT -> {}
    }
  }

  private void endDelay(TcpProxy delays, FaultProxy front) {
    if (delay == Delay.OUTAGE || delay == Delay.FALLS_SILENT) {
      front.fallSilent();
    }
    if (delay != Delay.EVERY_REPLY) {
      delays.heal();
    }
  }

  @Override
  public String lateness() {
    return String.format(
        Locale.ROOT,
        "%s had not ended %,d ms after its timeout of %,d ms: %s%s%s",
        call,
        MARGIN.toMillis(),
        TIMEOUT.toMillis(),
        String.format(Locale.ROOT, delay.words, PART.toMillis()),
        lost == 0 ? "" : ", the reply to request " + lost + " was lost",
        silent > 0
            ? ", and nothing was answered from request " + silent + " on"
            : delay == Delay.OUTAGE ? ", and then all went silent" : "");
  }
}
