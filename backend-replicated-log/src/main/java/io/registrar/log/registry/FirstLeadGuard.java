package io.registrar.log.registry;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.port.CallResult;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Guards the first lead of a log that a restore or a move has filled. Such a log has one voter, so
 * no quorum keeps it from leading beside the same snapshot restored elsewhere, a copy of its
 * directory, or the log that it replaces. If other members are configured, it asks each first.
 *
 * <p>Two such logs that name each other both wait, as neither ever answers that it is empty. A
 * moved log does not wait for a log of several voters: that is outdated, and not a copy of this
 * one.
 */
final class FirstLeadGuard {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final LogOptions options;
  private final LogMember log;
  private final OptionSpelling spelling;
  private final RegistryStateMachine stateMachine;
  private volatile boolean allAnswered;

  FirstLeadGuard(
      LogOptions options,
      OptionSpelling spelling,
      LogMember log,
      RegistryStateMachine stateMachine) {
    this.options = options;
    this.log = log;
    this.spelling = spelling;
    this.stateMachine = stateMachine;
  }

  /** Whether this member is the only voter of a log that was filled and never led. */
  boolean isPending(Deadline deadline) throws StorageException {
    return isAloneAndUnled(deadline) && stateMachine.version() > 0;
  }

  /** As {@link #isPending}, but the log may be empty. If true, all of it has been applied. */
  boolean isAloneAndUnled(Deadline deadline) throws StorageException {
    boolean alone =
        log.status().base().filter(base -> base.membership().voters().size() == 1).isPresent();
    if (!alone || stateMachine.wasLed()) {
      return false;
    }
    try {
      // After a start, the last stored entries may not be applied yet.
      CallResult read = log.readBarrier().await(Math.max(deadline.leftNanos(), PAUSE_NANOS));
      if (!ReplicaReadiness.unlessStopped(read, log, spelling, deadline).isDone()) {
        throw new UnavailableException(
            "the log was not read within " + deadline + " (" + read.code() + "); try again");
      }
    } catch (ReplicaEndedException e) {
      throw new UnavailableException("the log cannot be read: " + e.getMessage(), e);
    }
    return !stateMachine.wasLed();
  }

  /**
   * Waits until this member votes and may lead.
   *
   * @param closed whether to stop waiting, as for {@link ReplicaReadiness#awaitVote}
   * @throws UnavailableException saying which members it waits for, and what to do
   */
  void await(BooleanSupplier closed, Deadline deadline) throws StorageException {
    ReplicaReadiness.awaitVote(log, spelling, closed, deadline);
    while (!allAnswered && options.members().size() > 1 && isPending(deadline)) {
      List<String> obstacles = obstacles(deadline);
      if (obstacles.isEmpty()) {
        allAnswered = true;
        return;
      }
      pause(deadline);
      ReplicaReadiness.awaitVote(log, spelling, closed, deadline);
      if (deadline.hasPassed()) {
        throw new UnavailableException(
            "this log was restored or moved here and was never led, so it waits until each of "
                + spelling.of("log_members")
                + " answers that it holds no other log: "
                + String.join("; ", obstacles)
                + ". First check that these addresses are not another cluster's."
                + " Start those that are down. Keep one log only: on the other members, stop the"
                + " master, move aside its replicated_log directory and .ensemble file, and start"
                + " it; once a master leads, run 'registrar member promote' for each. If they are"
                + " gone for good, start this master with "
                + spelling.of("log_listen")
                + " instead of "
                + spelling.of("log_members"));
      }
    }
  }

  private List<String> obstacles(Deadline deadline) {
    Map<MemberId, InetSocketAddress> others = new TreeMap<>(options.members());
    others.remove(options.self());
    List<String> obstacles = new ArrayList<>();
    others.forEach(
        (id, given) -> {
          InetSocketAddress address = log.peers().addresses().find(id).orElse(given);
          String who = "member " + id.value() + " at " + MemberAddress.write(address);
          obstacle(id, address, deadline).ifPresent(what -> obstacles.add(who + " " + what));
        });
    return obstacles;
  }

  /** Asks as a client, which every release answers, whatever log it holds. */
  private Optional<String> obstacle(MemberId id, InetSocketAddress address, Deadline deadline) {
    long nanos = Math.max(PAUSE_NANOS, Math.min(deadline.leftNanos(), ANSWER_NANOS));
    try (RegistryClient client = RegistryClient.open(address, options.security())) {
      Map<String, Long> figures = client.status(Duration.ofNanos(nanos)).figures();
      long voters = figures.getOrDefault("log_ensemble_size", 1L);
      boolean outdated = voters > 1 && stateMachine.supersedesOtherLogs();
      boolean learnsThisLog =
          figures.getOrDefault("log_recovered", 1L) == 0 && log.peers().known().contains(id);
      return voters == 0 || outdated || learnsThisLog
          ? Optional.empty()
          : Optional.of("holds another log");
    } catch (IOException | UnavailableException e) {
      return Optional.of("does not answer (" + Causes.message(e) + ")");
    }
  }

  private void pause(Deadline deadline) throws UnavailableException {
    try {
      log.awaitStatus(ReplicaStatus::hasEnded, Math.min(deadline.leftNanos(), PAUSE_NANOS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting for the other members", e);
    }
  }
}
