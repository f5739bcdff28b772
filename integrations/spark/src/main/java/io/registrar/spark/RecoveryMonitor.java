package io.registrar.spark;

import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.spark.deploy.DeployMessages;
import org.apache.spark.deploy.DeployMessages.MasterStateResponse;
import org.apache.spark.rpc.RpcEndpoint;
import scala.reflect.ClassTag;

/**
 * Notices an elected master that will never be alive. Spark only logs what its recovery throws, and
 * that master would keep the lead while it serves nobody.
 *
 * @param state asks the master, which answers between two of its messages, in their order
 */
record RecoveryMonitor(Supplier<String> state) {
  private static final long POLL_MILLIS = 250;

  /** Asks as Spark's own web page does, and so fails after {@code spark.rpc.askTimeout}. */
  static RecoveryMonitor of(RpcEndpoint master) {
    ClassTag<MasterStateResponse> answer = ClassTag.apply(MasterStateResponse.class);
    Object question = DeployMessages.RequestMasterState$.MODULE$;
    return new RecoveryMonitor(() -> master.self().askSync(question, answer).status().toString());
  }

  /**
   * Returns once the master, which has been told of its election, is alive. Only in {@code
   * RECOVERING} does it wait for others; it is seen in any other state only if it threw there.
   *
   * @param limit how long it may wait for its workers and applications
   */
  void awaitAlive(Duration limit) throws InterruptedException {
    String now = state.get();
    Deadline deadline = Deadline.after(limit); // Spark's own timer has started by now
    boolean late = false;
    while (now.equals("RECOVERING") && !late) {
      Thread.sleep(POLL_MILLIS);
      late = deadline.hasPassed();
      now = state.get();
    }
    if (!now.equals("ALIVE")) {
      throw new IllegalStateException(
          "Spark's recovery has failed: its master is "
              + (late ? "after " + limit.toSeconds() + " s still " : "left in ")
              + now
              + " instead of ALIVE. Spark has logged the cause above");
    }
  }
}
