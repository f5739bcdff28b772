package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** Which writing requests a leader admits, and waits for, before it hands over. */
class StarterWriteGateTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  /** Less than the time for which an invitation is valid. */
  private static final Duration PROMPTLY = Duration.ofSeconds(1);

  private volatile boolean leads = true;
  private final WriteGate gate = new WriteGate(() -> leads, Duration.ofDays(1), Duration.ZERO);

  @ParameterizedTest
  @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
  void onlyALeaderThatStaysAdmits(boolean leading, boolean closed, boolean admits) {
    leads = leading;
    if (closed) {
      assertThat(drain()).succeedsWithin(LONG);
    }
    assertThat(List.of(gate.enter(), gate.enterInvited(), gate.invite())).containsOnly(admits);
  }

  @Test
  void everyAdmittedRequestIsWaitedFor() {
    assertThat(List.of(gate.enter(), gate.enterInvited())).containsOnly(true);
    gate.leave();
    Future<Boolean> drained = drain();
    assertThat(drained).isNotDone();
    gate.leave();
    assertThat(drained).succeedsWithin(LONG);
  }

  @Test
  void eachInvitationIsWaitedForAndAdmitsOneRequest() {
    Deadline valid = Deadline.after(PROMPTLY);
    assertThat(List.of(gate.invite(), gate.invite())).containsOnly(true);
    Future<Boolean> drained = drain();
    boolean waited = !drained.isDone();
    List<Boolean> admitted = List.of(gate.enterInvited(), gate.enterInvited());

    if (!valid.hasPassed()) { // a busy machine may let them lapse
      assertThat(waited).isTrue();
      assertThat(admitted).containsOnly(true);
    }
    assertThat(gate.enterInvited()).isFalse();
    admitted.stream().filter(it -> it).forEach(any -> gate.leave());
    assertThat(drained).succeedsWithin(LONG);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAsynchronousRequestLeavesAtItsEndAndOnlyOnce(boolean dispatchedAgain) throws Exception {
    var request = new MockHttpServletRequest();
    var response = new MockHttpServletResponse();
    request.setAsyncSupported(true);
    assertThat(gate.enter()).isTrue();
    new Admission(gate).serve(request, response, (in, out) -> in.startAsync());
    Future<Boolean> drained = drain();
    assertThat(drained).isNotDone();

    if (dispatchedAgain) {
      Admission.resume(request, response, (in, out) -> request.setAsyncStarted(false));
      assertThat(drained).succeedsWithin(LONG);
    }
    request.getAsyncContext().complete();
    assertThat(drain()).succeedsWithin(LONG);
  }

  /** Returns once the gate is closed. */
  private Future<Boolean> drain() {
    var drained = new FutureTask<>(gate::closeAndDrain, true);
    Thread thread = Daemons.start("draining", drained);
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(LONG)
        .until(() -> drained.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return drained;
  }
}
