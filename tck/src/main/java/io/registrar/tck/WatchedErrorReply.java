package io.registrar.tck;

import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.network.HookFailed;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Counts what the hook of {@link Faults#withErrorReply} answers in one test. Thread-safe. */
final class WatchedErrorReply implements Faults.ErrorReply {
  private final Faults.ErrorReply hook;
  private final AtomicInteger asked = new AtomicInteger();
  private final AtomicInteger given = new AtomicInteger();
  private volatile @Nullable Throwable thrown;

  WatchedErrorReply(Faults.ErrorReply hook) {
    this.hook = hook;
  }

  @Override
  public byte[] to(byte[] request) {
    asked.incrementAndGet();
    try {
      byte[] error = hook.to(request);
      given.addAndGet(error.length > 0 ? 1 : 0);
      return error;
    } catch (RuntimeException | AssertionError e) {
      // Save the exception: thrown on the proxy's thread, it would fail no test and leak the
      // connection.
      LoggerFactory.getLogger(WatchedErrorReply.class).warn("The hook of withErrorReply threw", e);
      thrown = e;
      return new byte[0];
    }
  }

  boolean hasGivenAnError() {
    return given.get() > 0;
  }

  /**
   * Fails if the hook has answered every request with no bytes, which means "no error": the test
   * would then pass without having injected one. A correct hook may answer so to reads, handshakes
   * and pings, and may have seen nothing else. So this first runs {@code commits}, and fails only
   * if the hook is asked about those requests too and still gives no error.
   *
   * @param commits tries an error at each exchange of a commit
   */
  void mustFit(Callable<?> commits) throws Exception {
    int before = asked.get();
    if (before == 0 || hasGivenAnError()) {
      return;
    }
    MachineLoad load = MachineLoad.watch();
    commits.call();
    if (hasGivenAnError() || asked.get() == before) {
      return;
    }
    String what = "gave no error for any of " + asked + " requests, not even for those of a commit";
    Optional<String> starvation = load.starvation();
    if (starvation.isPresent()) {
      throw new MachineTooBusy(
          starvation.get() + ", and the hook of withErrorReply " + what + "; repeat the test");
    }
    Throwable cause = thrown;
    HookFailed failed =
        new HookFailed(
            "withErrorReply",
            what
                + (cause == null ? "" : ", and threw " + cause)
                + "; it must return an error's bytes for a request that writes");
    failed.initCause(cause);
    throw failed;
  }
}
