package io.registrar.log;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.LogNode;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.StopReason;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * [For embedders] One member of a replicated log of arbitrary entries, such as a framework's own
 * state. Entries are totally ordered, come from one writer at a time, and are durable on a majority
 * before {@link LogWriter#append} returns.
 *
 * <pre>{@code
 * try (ReplicatedLog log = ReplicatedLog.open(LogOptions.alone(directory))) {
 *   LogWriter writer = log.writer("scheduler-1", Duration.ofSeconds(10));
 *   long position = writer.append(bytes, Duration.ofSeconds(5));
 *   List<LogEntry> all = log.reader().read(0, position, Duration.ofSeconds(5));
 * }
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class ReplicatedLog implements AutoCloseable {
  private final LogNode node;
  private final EntryMonitor monitor;

  private ReplicatedLog(LogNode node, EntryMonitor monitor) {
    this.node = node;
    this.monitor = monitor;
  }

  /**
   * Opens a member; does not wait for the others.
   *
   * @throws IOException the directory is in use or cannot be written, or the address is taken
   */
  public static ReplicatedLog open(LogOptions options) throws IOException {
    EntryMonitor monitor = new EntryMonitor();
    return new ReplicatedLog(LogNode.open(options, monitor), monitor);
  }

  /**
   * Starts a writer and fences all earlier writers on all members.
   *
   * @param owner a human-readable label; at most 256 characters
   * @throws LogUnavailableException no majority was reached in time; an earlier writer may have
   *     been fenced nevertheless
   */
  public LogWriter writer(String owner, Duration timeout) throws LogException {
    Deadline deadline = Deadline.after(timeout);
    Bytes name = Bytes.of(owner.getBytes(StandardCharsets.UTF_8));
    awaitVote(deadline);
    ReplicaEvent end;
    try {
      end =
          node.loop()
              .ask(request -> new Input.Acquire(request, name, 0))
              .awaitOrCancel(deadline.leftNanos());
    } catch (ReplicaEndedException e) {
      throw new LogUnavailableException(String.valueOf(e.getMessage()), e);
    }
    if (end instanceof ReplicaEvent.Acquired acquired) {
      return new LogWriter(node.loop(), monitor, acquired.epoch());
    }
    if (status().hasEnded()) {
      throw ended(status());
    }
    throw new LogUnavailableException(
        "no writer could be started within " + deadline + ": " + end, null);
  }

  /** A reader for the entries of all writers. */
  public LogReader reader() {
    return new LogReader(node.loop(), monitor);
  }

  /** This member's current status. */
  public ReplicaStatus status() {
    return node.loop().status();
  }

  private void awaitVote(Deadline deadline) throws LogUnavailableException {
    try {
      ReplicaStatus status =
          node.loop().await(it -> it.votes() || it.hasEnded(), deadline.leftNanos());
      if (status.hasEnded()) {
        throw ended(status);
      }
      if (!status.votes()) {
        throw new LogUnavailableException(
            "this member does not vote (" + status.phase() + ") after waiting " + deadline, null);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogUnavailableException("interrupted while waiting for the log", e);
    }
  }

  /** The exception for any call on a member that has stopped. */
  static LogUnavailableException ended(ReplicaStatus status) {
    Throwable failure = status.failure();
    String why =
        failure == null
            ? status.stopped().map(StopReason::name).orElse("")
            : Causes.message(failure);
    return new LogUnavailableException("this member has stopped: " + why, failure);
  }

  /** Maps an unsuccessful result to the writer's exception. */
  static LogException refused(RequestResult result, String what) {
    if (result instanceof RequestResult.Refused refused) {
      return switch (refused.reason()) {
        case FENCED, STALE_VERSION, NO_EFFECT ->
            new WriterLostException(what + ": another writer has begun");
        default -> new LogUnavailableException(what + " was refused: " + refused.reason(), null);
      };
    }
    return new AppendUnknownException(
        what + " was proposed, but its outcome was not determined in time", null);
  }

  /** Stops this member; the others continue. Idempotent. */
  @Override
  public void close() {
    node.close();
  }
}
