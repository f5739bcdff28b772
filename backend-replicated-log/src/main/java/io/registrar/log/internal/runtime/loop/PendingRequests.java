package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.replica.ReplicaEndedException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests in progress. Thread-safe. */
final class PendingRequests {
  private final AtomicLong numbered = new AtomicLong();
  private final Map<RequestId, PendingRequest> open = new ConcurrentHashMap<>();
  private volatile @Nullable ReplicaEndedException ended;

  /** Registers a request, which fails immediately if the replica has ended. */
  PendingRequest begin(Consumer<PendingRequest> canceller) {
    PendingRequest pending =
        new PendingRequest(new RequestId(numbered.incrementAndGet()), canceller);
    open.put(pending.request(), pending);
    ReplicaEndedException over = ended;
    if (over != null) {
      open.remove(pending.request());
      pending.fail(over);
    }
    return pending;
  }

  private Optional<PendingRequest> take(RequestId request) {
    return Optional.ofNullable(open.remove(request));
  }

  void forget(PendingRequest pending) {
    open.remove(pending.request());
  }

  /** Fails all pending and future requests. */
  void end(ReplicaEndedException why) {
    ended = why;
    open.values().forEach(pending -> pending.fail(why));
    open.clear();
  }

  /** Completes the request that this delivery answers, if any. */
  void complete(ReplicaEvent delivery) {
    Optional<PendingRequest> answered = Optional.empty();
    if (delivery instanceof ReplicaEvent.Settled it) {
      answered = take(it.request());
    } else if (delivery instanceof ReplicaEvent.Acquired it) {
      answered = take(it.request());
    } else if (delivery instanceof ReplicaEvent.Confirmed it) {
      answered = take(it.request());
    } else if (delivery instanceof ReplicaEvent.Readable it) {
      answered = take(it.request());
    } else if (delivery instanceof ReplicaEvent.Elected it) {
      answered = take(it.request());
    }
    answered.ifPresent(pending -> pending.complete(delivery));
  }
}
