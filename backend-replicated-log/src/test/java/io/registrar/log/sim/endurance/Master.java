package io.registrar.log.sim.endurance;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.sim.RandomStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a master asks of its member. It always stands for election and reads. While it leads, it
 * commits, confirms its session and writes snapshots. Like a real one, it leaves its requests open
 * when it loses the lease.
 */
final class Master {
  private final Cluster cluster;
  private final Machine machine;
  private final RandomStream random;
  private final Map<RequestId, Consumer<ReplicaEvent>> open = new HashMap<>();
  private Optional<RequestId> acquiring = Optional.empty();
  private long epoch;
  private int leasesLost;
  private long committedAt;
  private long readAt;
  private long committedBytes;

  Master(Cluster cluster, Machine machine, RandomStream random) {
    this.cluster = cluster;
    this.machine = machine;
    this.random = random;
    machine.after(Cluster.BOOTSTRAP_MILLIS, this::campaign);
    machine.after(Cluster.BOOTSTRAP_MILLIS, this::read);
  }

  boolean leads() {
    return epoch > 0;
  }

  int leasesLost() {
    return leasesLost;
  }

  long committedAt() {
    return committedAt;
  }

  long readAt() {
    return readAt;
  }

  /** The bytes of all commits and chunks that were acknowledged to it. */
  long committedBytes() {
    return committedBytes;
  }

  void told(ReplicaEvent delivery) {
    if (delivery instanceof ReplicaEvent.LeaseEnded) {
      leasesLost++;
      epoch = 0;
      acquiring.ifPresent(request -> machine.step(new Input.Withdraw(request)));
      machine.after(100, this::campaign);
    } else {
      answered(delivery).map(open::remove).ifPresent(then -> then.accept(delivery));
    }
  }

  private static Optional<RequestId> answered(ReplicaEvent delivery) {
    if (delivery instanceof ReplicaEvent.Settled it) {
      return Optional.of(it.request());
    } else if (delivery instanceof ReplicaEvent.Elected it) {
      return Optional.of(it.request());
    } else if (delivery instanceof ReplicaEvent.Acquired it) {
      return Optional.of(it.request());
    } else if (delivery instanceof ReplicaEvent.Confirmed it) {
      return Optional.of(it.request());
    }
    return delivery instanceof ReplicaEvent.Readable it
        ? Optional.of(it.request())
        : Optional.empty();
  }

  private void campaign() {
    ask(
        Input.Campaign::new,
        end -> {
          if (end instanceof ReplicaEvent.Elected) {
            acquire(leasesLost);
          } else {
            machine.after(100, this::campaign);
          }
        });
  }

  private void acquire(int term) {
    Consumer<ReplicaEvent> begin =
        end -> {
          if (end instanceof ReplicaEvent.Acquired it && term == leasesLost) {
            epoch = it.epoch();
            committedAt = cluster.now();
            commit(epoch);
            confirm(epoch);
            snapshotLater(epoch);
          }
        };
    acquiring = Optional.of(ask(request -> new Input.Acquire(request, Bytes.EMPTY, 0), begin));
  }

  private void read() {
    ask(
        Input.Read::new,
        end -> {
          readAt = end instanceof ReplicaEvent.Readable ? cluster.now() : readAt;
          machine.after(random.between(100, 1_000), this::read);
        });
  }

  private void confirm(long session) {
    if (session == epoch) {
      ask(
          request -> new Input.Confirm(request, session),
          end -> machine.after(random.between(100, 2_000), () -> confirm(session)));
    }
  }

  private void commit(long session) {
    long version = machine.base().orElseThrow().version();
    int largest = cluster.conditions().largestCommit();
    int size = random.perMille(300) ? (int) random.between(1, largest) : 100;
    propose(
        new Content.Append(session, version, version + 1, payload(size)),
        () -> {
          committedAt = cluster.now();
          machine.after(random.perMille(500) ? 0 : random.between(1, 400), () -> commit(session));
        });
  }

  private void snapshotLater(long session) {
    if (cluster.conditions().has(Hardship.BULK)) {
      machine.after(
          random.between(1_000, 8_000), () -> chunk(session, machine.base().orElseThrow(), 0));
    }
  }

  private void chunk(long session, LogBase base, int index) {
    if (index > 0 && random.perMille(300)) {
      propose(new Content.Cut(session, base, index), () -> snapshotLater(session));
    } else {
      Bytes payload = payload((int) random.between(1, Conditions.LARGEST_CHUNK));
      propose(
          new Content.Chunk(session, base.begin(), index, payload),
          () -> chunk(session, base, index + 1));
    }
  }

  private static Bytes payload(int size) {
    return Bytes.of(new byte[size]);
  }

  private void propose(Content.OfApplication content, Runnable ifTaken) {
    if (content.epoch() != epoch) {
      return;
    }
    RequestId request = cluster.nextRequest();
    cluster.oracle.sessions().proposed(cluster.ensemble(), request, content);
    open.put(
        request,
        end -> {
          if (end instanceof ReplicaEvent.Settled it
              && it.result() instanceof RequestResult.Taken) {
            committedBytes += content.encodedSize();
            ifTaken.run();
          }
        });
    machine.step(new Input.Propose(request, content));
  }

  private RequestId ask(Function<RequestId, Input> input, Consumer<ReplicaEvent> then) {
    RequestId request = cluster.nextRequest();
    cluster.oracle.sessions().asked(cluster.ensemble(), request);
    open.put(request, then);
    machine.step(input.apply(request));
    return request;
  }
}
