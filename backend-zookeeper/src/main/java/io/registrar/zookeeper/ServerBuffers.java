package io.registrar.zookeeper;

import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;

/**
 * Lets a large commit go only when every listed server takes requests of its size.
 *
 * <p>The leader hands each commit on to all, whole. A server whose {@code jute.maxbuffer} was
 * forgotten stops at one beyond twice that, and stops again whenever it is started, for the commit
 * is in the leader's log. From a client it takes no request beyond the setting itself: so each is
 * asked alone, and by a read, which reaches nobody else.
 */
final class ServerBuffers {
  /** A server that is up lets a client in within milliseconds; others wait for this commit. */
  private static final Duration CONNECTING = Duration.ofSeconds(5);

  private final ConnectionSettings connection;
  private final MessageBudget budget;

  ServerBuffers(ConnectionSettings connection, MessageBudget budget) {
    this.connection = connection;
    this.budget = budget;
  }

  /**
   * Returns if every server takes the request of a batch, or if that is no larger than the default.
   *
   * @throws LimitExceededException naming a server that does not
   * @throws UnavailableException naming a server that could not be asked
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
        if (!takes(server, requestBytes, deadline)) {
          throw tooLarge(requestBytes, server, batch);
        }
      } catch (IOException | NoAnswerException e) {
        throw heldBack(requestBytes, server + " did not answer: " + e.getMessage(), e);
      }
    }
  }

  private List<SingleServerClients> listed(int requestBytes) throws UnavailableException {
    try {
      return SingleServerClients.listedIn(connection.address());
    } catch (UnknownHostException e) {
      throw heldBack(requestBytes, "one has no address now: " + e.getMessage(), e);
    }
  }

  private boolean takes(SingleServerClients server, int requestBytes, Deadline deadline)
      throws IOException, NoAnswerException {
    Deadline connected = deadline.atMost(CONNECTING);
    server.requireListening(connected);
    // As long as a session may take to begin, its client may take to close.
    ConnectionSettings brief =
        connection.withSessionTimeout(Duration.ofMillis(connected.timeoutMillis()));
    try (EnsembleClient alone = EnsembleClient.toward(server, brief, budget.maxRequestBytes())) {
      if (!alone.awaitConnected(connected)) {
        throw new NoAnswerException("it let no client in within " + connected, null);
      }
      return new BufferProbe(alone).takes(requestBytes, deadline);
    }
  }

  private static UnavailableException heldBack(int requestBytes, String why, Exception cause) {
    return new UnavailableException(
        "the commit was held back: its request takes "
            + requestBytes
            + " bytes, more than a ZooKeeper server takes by default, so that every listed server"
            + " is asked first, and "
            + why
            + "; start that server, or take it out of the ensemble and of --zk",
        cause);
  }

  private LimitExceededException tooLarge(
      int requestBytes, SingleServerClients server, Batch batch) {
    BatchSize usual = budget.usual();
    String why =
        "the ZooKeeper server "
            + server
            + " takes no request of "
            + requestBytes
            + " bytes; set jute.maxbuffer to "
            + budget.maxRequestBytes()
            + " there, as on every server, and start it anew";
    return batch.countedBytes() > usual.bytes()
        ? new LimitExceededException(
            "maxBatchBytes", usual.bytes(), batch.countedBytes(), null, why)
        : new LimitExceededException("maxBatchKeys", usual.keys(), batch.keys(), null, why);
  }
}
