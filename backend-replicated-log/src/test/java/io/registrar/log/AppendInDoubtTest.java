package io.registrar.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.runtime.LogNode;
import io.registrar.log.internal.runtime.loop.ReplicaListener;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.replica.ReplicaStatus;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entry is chosen, but its writer does not hear of it. */
class AppendInDoubtTest {
  private static final Duration CALL = Duration.ofSeconds(60);

  private final EntryMonitor monitor = new EntryMonitor();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();
  private volatile Runnable whenChosen = () -> {};
  @TempDir private Path root;

  @Test
  void theReplicaFails() throws Exception {
    assertUnknown(
        () -> {
          throw new IllegalStateException("a fault of the replica");
        });
  }

  @Test
  void theWriterGivesUpWhileTheReplicaHangs() throws Exception {
    Thread writer = Thread.currentThread();
    assertUnknown(
        () -> {
          writer.interrupt();
          resumed.join();
        });
  }

  @Test
  void anAppendThatTheReplicaHasNotSeenLeavesNoDoubtAndItsWriterGoesOn() throws Exception {
    try (LogNode node = LogNode.open(LogOptions.alone(root.resolve("log")), listener())) {
      LogWriter writer = writerOf(node);
      long before = writer.append(new byte[1], CALL);
      node.loop().queryBetweenSteps(resumed::join, 0); // holds up all later requests
      Throwable told = catchThrowable(() -> writer.append(new byte[1], Duration.ZERO));
      resumed.complete(null);

      assertThat(told).isInstanceOf(LogUnavailableException.class);
      assertThat(writer.append(new byte[1], CALL)).isEqualTo(before + 1);
    }
  }

  private void assertUnknown(Runnable fault) throws Exception {
    try (LogNode node = LogNode.open(LogOptions.alone(root.resolve("log")), listener())) {
      LogWriter writer = writerOf(node);
      whenChosen = fault;
      Throwable told = catchThrowable(() -> writer.append(new byte[1], CALL));
      whenChosen = () -> {};
      Thread.interrupted();
      resumed.complete(null);

      assertThat(told).isInstanceOf(AppendUnknownException.class);
      assertThatThrownBy(() -> writer.append(new byte[1], CALL))
          .isInstanceOf(LogUnavailableException.class)
          .cause()
          .isSameAs(told);
    }
  }

  private LogWriter writerOf(LogNode node) throws Exception {
    node.loop().await(ReplicaStatus::votes, CALL.toNanos());
    ReplicaEvent begun =
        node.loop().ask(id -> new Input.Acquire(id, Bytes.EMPTY, 0)).awaitOrCancel(CALL.toNanos());
    return new LogWriter(node.loop(), monitor, ((ReplicaEvent.Acquired) begun).epoch());
  }

  private ReplicaListener listener() {
    return (ReplicaListener)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicaListener.class},
            (self, method, arguments) -> {
              if (method.getName().equals("chosen")
                  && ((Entry) arguments[1]).content() instanceof Content.Append) {
                whenChosen.run();
              }
              return method.invoke(monitor, arguments);
            });
  }
}
