package io.registrar.tck;

import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.network.HookFailed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes opens fail at the network, as in an outage. The next open must work, and threads and files
 * must not keep growing (rule 6.4).
 */
final class FailedOpens {
  /** A client's process-wide pools may grow at first, but a leak grows in every round. */
  private static final int ROUNDS = 3;

  /** The engine's replies are interrupted at so many places, from the first byte to the last. */
  private static final int PLACES = 5;

  private static final Duration LEAST_TIMEOUT = Deadline.scaled(Duration.ofMillis(150));

  private final TcpProxy proxy;
  private final ChildJvm child;
  private int failed;

  private FailedOpens(TcpProxy proxy, ChildJvm child) {
    this.proxy = proxy;
    this.child = child;
  }

  /** Returns how many opens have failed. */
  static int leaveNothing(StorageTarget target, Faults.Connection connection) throws Exception {
    try (TcpProxy proxy = TcpProxy.to(connection.engine());
        Socket deaf = new Socket()) {
      // A port that is bound but does not listen refuses connections, and nobody else can take it.
      deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      InetSocketAddress refusing = (InetSocketAddress) deaf.getLocalSocketAddress();
      List<String> arguments =
          new ArrayList<>(connection.detour().through(target, proxy.address()).toArguments());
      arguments.add("--");
      arguments.addAll(connection.detour().through(target, refusing).toArguments());
      try (ChildJvm child =
          ChildJvm.start(
              OpeningProcess.class, Duration.ofMinutes(8), arguments.toArray(String[]::new))) {
        return new FailedOpens(proxy, child).run();
      }
    }
  }

  private int run() throws Exception {
    ask("use");
    long before = proxy.passed(Direction.TO_CLIENT);
    if (before == 0) {
      throw HookFailed.idleDetour();
    }
    String took = ask("open " + RegistryUnderTest.timeout());
    TooLate.unless(
        !took.equals(OpeningProcess.FAILED), () -> "an open failed on a healthy network");
    long bytes = proxy.passed(Direction.TO_CLIENT) - before;
    ask("use");
    // An open must have the time to reach its last step.
    Duration timeout = LEAST_TIMEOUT.plus(Duration.parse(took).multipliedBy(2));
    String growth = "";
    for (int round = 0; round < ROUNDS; round++) {
      ask("mark");
      failInEveryWay(bytes, timeout);
      growth = ask("growth");
      if (growth.equals(OpeningProcess.NO_GROWTH)) {
        return failed;
      }
    }
    throw new AssertionError(
        "threads or files grew in each of "
            + ROUNDS
            + " rounds of opens whose connection was refused, cut or silent; "
            + growth);
  }

  private void failInEveryWay(long bytes, Duration timeout) throws Exception {
    attempt("refused " + timeout);
    proxy.partition();
    attempt("open " + timeout);
    for (int place = 0; place < PLACES; place++) {
      long passing = Math.max(0, bytes - 1) * place / (PLACES - 1);
      proxy.cutAfter(Direction.TO_CLIENT, passing);
      attempt("open " + timeout);
      proxy.holdAfter(Direction.TO_CLIENT, passing);
      attempt("open " + timeout);
    }
  }

  private void attempt(String command) throws Exception {
    failed += ask(command).equals(OpeningProcess.FAILED) ? 1 : 0;
    proxy.heal();
    ask("use");
  }

  private String ask(String command) throws Exception {
    child.send(command);
    return child.await(OpeningProcess.ANSWER).substring(OpeningProcess.ANSWER.length());
  }
}
