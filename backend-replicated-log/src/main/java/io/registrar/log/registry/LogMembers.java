package io.registrar.log.registry;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.CallResult;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.PendingCall;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Changes the voters, one at a time, while the log keeps running. */
final class LogMembers {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final LogMember log;
  private final OptionSpelling spelling;
  private final MemberReports memberReports;
  private final MemberAddresses addresses;

  LogMembers(LogMember log, MemberReports memberReports, OptionSpelling spelling) {
    this.log = log;
    this.spelling = spelling;
    this.memberReports = memberReports;
    this.addresses = new MemberAddresses(log, spelling);
  }

  List<MemberReport> list() {
    return memberReports.list();
  }

  String add(int id, String address) throws StorageException {
    MemberId member = new MemberId(id);
    InetSocketAddress endpoint = MemberAddresses.requireUsable(member, address);
    Membership now = membership();
    if (now.at(member).isPresent()) {
      // The command 'member add' knows this refusal by its words up to the semicolon.
      throw new UnavailableException(
          "member "
              + id
              + " is already a voter; choose another id for a new member, or use 'member move'"
              + " for a new address; only to replace it, remove it first");
    }
    if (log.peers().listening().isEmpty()) {
      throw new UnavailableException(
          "this member has no listening address, so no other can join it; restart it with "
              + spelling.of("log_listen")
              + "=HOST:PORT, then add member "
              + id);
    }
    addresses.requireReachableFrom(member, endpoint, now);
    log.peers().addresses().announce(member, endpoint);
    return addresses.flags(member, endpoint, now.voters().keySet());
  }

  /** Also works before bootstrap, which a wrong address may be blocking. */
  String move(int id, String address) throws StorageException {
    MemberId member = new MemberId(id);
    InetSocketAddress endpoint = MemberAddresses.requireUsable(member, address);
    ReplicaStatus status = log.status();
    ReplicaReadiness.requireActive(status, spelling);
    AddressBook book = log.peers().addresses();
    Collection<MemberId> voters =
        status.base().map(base -> base.membership().voters().keySet()).orElse(book.all().keySet());
    if (status.base().isPresent()
        && memberReports.list().stream().noneMatch(known -> known.id() == id)) {
      throw new UnavailableException(
          "there is no member " + id + " to move; use 'member add' for a new member");
    }
    book.announce(member, endpoint);
    return addresses.flags(member, endpoint, voters);
  }

  void promote(int id, Deadline deadline, Consumer<String> progress) throws StorageException {
    MemberId member = new MemberId(id);
    change(
        () -> log.addVoter(member),
        now -> now.at(member).isPresent(),
        () -> describeLearner(member),
        deadline,
        progress);
  }

  void remove(int id, Deadline deadline, Consumer<String> progress) throws StorageException {
    MemberId member = new MemberId(id);
    if (membership().voters().size() == 1 && membership().at(member).isPresent()) {
      throw new UnavailableException("member " + id + " is the only voter; add another first");
    }
    change(
        () -> log.removeVoter(member),
        now -> now.at(member).isEmpty(),
        () -> "waiting until enough of the other members have answered of late",
        deadline,
        progress);
  }

  private void change(
      Supplier<PendingCall> change,
      Predicate<Membership> condition,
      Supplier<String> waiting,
      Deadline deadline,
      Consumer<String> progress)
      throws StorageException {
    String reported = "";
    while (!condition.test(membership())) {
      CallResult end = propose(change, deadline);
      boolean retryable =
          switch (end.code()) {
            case NOT_READY, BUSY, NO_EFFECT, WITHDRAWN, NOT_A_VOTER -> true;
            default -> false;
          };
      if (end.isDone()) {
        // The result arrives just before the new status is published.
        await(
            status -> status.base().filter(it -> condition.test(it.membership())).isPresent(),
            deadline);
        return;
      }
      String now = log.lostDisks().orElseGet(waiting);
      if (!retryable || deadline.hasPassed()) {
        throw new UnavailableException(
            "the membership change was not decided within "
                + deadline
                + " ("
                + end.code()
                + "); "
                + now);
      }
      if (!now.equals(reported)) {
        reported = now;
        progress.accept(now);
      }
      pause(deadline);
    }
  }

  private CallResult propose(Supplier<PendingCall> change, Deadline deadline)
      throws StorageException {
    try {
      CallResult result = change.get().await(deadline.leftNanos());
      return ReplicaReadiness.unlessStopped(result, log, spelling, deadline);
    } catch (ReplicaEndedException e) {
      throw new UnavailableException(String.valueOf(e.getMessage()), e);
    }
  }

  private void pause(Deadline deadline) throws UnavailableException {
    Deadline pause = Deadline.after(Duration.ofNanos(Math.min(RETRY_NANOS, deadline.leftNanos())));
    await(ReplicaStatus::hasEnded, pause);
  }

  private void await(Predicate<ReplicaStatus> condition, Deadline deadline)
      throws UnavailableException {
    try {
      log.awaitStatus(condition, deadline.leftNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting for a membership change", e);
    }
  }

  private String describeLearner(MemberId member) {
    Position end = log.status().chosen();
    return memberReports
        .positionOfRunning(member)
        .map(
            position ->
                "waiting until member "
                    + member.value()
                    + " has caught up: it is at position "
                    + position.value()
                    + " of "
                    + end.value())
        .orElseGet(
            () ->
                "waiting for member "
                    + member.value()
                    + ": it has not been heard; start it with the options that adding it has printed");
  }

  private Membership membership() throws StorageException {
    ReplicaStatus status = log.status();
    ReplicaReadiness.requireActive(status, spelling);
    return status
        .base()
        .map(base -> base.membership())
        .orElseThrow(() -> new UnavailableException(ReplicaReadiness.describe(log, spelling)));
  }
}
