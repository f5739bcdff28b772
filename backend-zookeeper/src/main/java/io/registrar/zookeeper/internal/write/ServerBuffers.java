package io.registrar.zookeeper.internal.write;

import io.registrar.internal.base.message.Causes;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.SingleServerClients;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;

/**
 * Allows a large commit only if every listed server accepts requests of its size.
 *
 * <p>The leader forwards each commit to all servers in full. A server whose {@code jute.maxbuffer}
 * was not raised stops on a commit of more than twice that size, and again after every restart,
 * because the commit is in the leader's log. From a client it accepts no request above the setting
 * itself. So each server is probed directly, with a read, which is not forwarded.
 */
final class ServerBuffers {
  /** A running server accepts a client within milliseconds, and this commit delays others. */
  private static final Duration CONNECTING = Duration.ofSeconds(5);

  private final ConnectionSettings connection;
  private final MessageBudget budget;

  ServerBuffers(ConnectionSettings connection, MessageBudget budget) {
    this.connection = connection;
    this.budget = budget;
  }

  /**
   * Returns if every server accepts the request of a batch, or if that is no larger than the
   * default.
   *
   * @throws LimitExceededException naming a server that does not
   * @throws UnavailableException naming a server that could not be probed
   */
  void require(PlannedCommit plan, Batch batch, Deadline deadline)
      throws LimitExceededException, UnavailableException {
    BatchSize usual = budget.usual();
    if (batch.countedBytes() <= usual.bytes() && batch.keys() <= usual.keys()) {
      return;
    }
    int requestBytes = WireSize.of(plan.request());
    if (requestBytes <= MessageBudget.DEFAULT_BYTES) {
      return;
    }
    for (SingleServerClients server : listed(requestBytes)) {
      try {
        if (!accepts(server, requestBytes, deadline)) {
          throw tooLarge(requestBytes, server, batch);
        }
      } catch (IOException | NoAnswerException e) {
        throw heldBack(requestBytes, server + " did not answer: " + Causes.message(e), e);
      }
    }
  }

  private List<SingleServerClients> listed(int requestBytes) throws UnavailableException {
    try {
      return SingleServerClients.listedIn(connection.address());
    } catch (UnknownHostException e) {
      throw heldBack(requestBytes, "a server name could not be resolved: " + Causes.message(e), e);
    }
  }

  private boolean accepts(SingleServerClients server, int requestBytes, Deadline deadline)
      throws IOException, NoAnswerException {
    Deadline connected = deadline.atMost(CONNECTING);
    server.requireListening(connected);
    // Closing a client can take as long as its connection timeout.
    ConnectionSettings brief =
        connection.withSessionTimeout(Duration.ofMillis(connected.timeoutMillis()));
    try (EnsembleClient alone =
        EnsembleClient.startConnecting(server, brief, budget.maxRequestBytes())) {
      if (!alone.awaitConnected(connected)) {
        throw new NoAnswerException("it accepted no connection within " + connected, null);
      }
      return new BufferProbe(alone).accepts(requestBytes, deadline);
    }
  }

  private UnavailableException heldBack(int requestBytes, String why, Exception cause) {
    return new UnavailableException(
        "the commit was held back: its request takes "
            + requestBytes
            + " bytes, more than a ZooKeeper server accepts by default, so every listed server is"
            + " probed first, and "
            + why
            + "; start that server, or remove it from the ensemble and from "
            + connection.spelling().of("zk"),
        cause);
  }

  private LimitExceededException tooLarge(
      int requestBytes, SingleServerClients server, Batch batch) {
    BatchSize usual = budget.usual();
    String why =
        "the ZooKeeper server "
            + server
            + " does not accept a request of "
            + requestBytes
            + " bytes; set jute.maxbuffer to "
            + budget.maxRequestBytes()
            + " there, as on every server, and restart it";
    return batch.countedBytes() > usual.bytes()
        ? new LimitExceededException(
            "maxBatchBytes", usual.bytes(), batch.countedBytes(), null, why)
        : new LimitExceededException("maxBatchKeys", usual.keys(), batch.keys(), null, why);
  }
}
