package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.internal.base.backend.CallGate;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import io.registrar.zookeeper.internal.client.Connectivity;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.state.ConnectionState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On Java 21, a virtual thread that waits under a monitor, or on one, blocks its carrier. */
class WaitWithoutMonitorTest {
  @Test
  void noRequestOfASessionIsSentUnderAMonitor(@TempDir Path directory) throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(directory);
        Storage direct = Registries.open("zk://" + server.connectString() + "/m");
        DetouredStorage detoured = new DetouredStorage((ZooKeeperStorage) direct)) {
      List<Object> held = new CopyOnWriteArrayList<>();
      detoured.detour =
          (request, answer, to) -> {
            held.addAll(List.of(info(Thread.currentThread()).getLockedMonitors()));
            to.accept(request, answer);
          };

      StorageSession session = Registries.lead(detoured.storage);
      Registries.commit(session, "a", "1");
      session.confirm(TIMEOUT);
      Registries.read(detoured.storage);

      assertThat(held).isEmpty();
    }
  }

  @Test
  void aConnectionIsNotAwaitedOnAMonitor() throws Exception {
    Connectivity connectivity = new Connectivity();
    connectivity.stateChanged(null, ConnectionState.CONNECTED);
    connectivity.stateChanged(null, ConnectionState.SUSPENDED);
    FutureTask<Boolean> connected =
        new FutureTask<>(() -> connectivity.await(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
    assertWaitsWithoutMonitor(connected);
    connectivity.stateChanged(null, ConnectionState.LOST);
    connectivity.stateChanged(null, ConnectionState.RECONNECTED);

    assertThat(connected.get()).isTrue();
  }

  /** A request waits there for the check's sessions, and a close for the calls in flight. */
  @Test
  void callsInFlightAreNotAwaitedOnAMonitor() throws Exception {
    CallGate gate = new CallGate("the test");
    for (int round = 0; round < 2; round++) {
      FutureTask<Boolean> empty = new FutureTask<>(() -> gate.awaitEmpty(TIMEOUT));
      try (CallGate.Call call = gate.enter()) {
        gate.enter().close();
        assertThat(gate.awaitEmpty(Duration.ZERO)).isFalse();
        assertWaitsWithoutMonitor(empty);
      }
      assertThat(empty.get()).isTrue();
    }
  }

  private static void assertWaitsWithoutMonitor(Runnable wait) {
    Thread caller = new Thread(wait, "caller");
    caller.start();
    Deadline.after(TIMEOUT)
        .await("it waits", () -> caller.getState() == Thread.State.TIMED_WAITING);
    ThreadInfo waiting = info(caller);

    assertThat(waiting.getLockedMonitors()).isEmpty();
    assertThat(waiting.getStackTrace()).noneMatch(it -> it.getMethodName().equals("wait"));
  }

  private static ThreadInfo info(Thread thread) {
    return ManagementFactory.getThreadMXBean()
        .getThreadInfo(new long[] {thread.getId()}, true, false)[0];
  }
}
