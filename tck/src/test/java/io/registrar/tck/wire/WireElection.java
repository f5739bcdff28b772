package io.registrar.tck.wire;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The lease is a key that expires; each term writes a value of its own, and renews only that. */
final class WireElection implements Election {
  private static final Duration LEASE = Duration.ofSeconds(2);
  private static final Duration RENEWAL = LEASE.dividedBy(5);
  private static final Duration POLL = Duration.ofMillis(50);

  private final WireClient client;
  private final ServerMistake mistake;
  private final Set<Term> terms = ConcurrentHashMap.newKeySet();

  WireElection(WireClient client, ServerMistake mistake) {
    this.mistake = mistake;
    this.client = client;
  }

  @Override
  public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
      throws StorageException {
    Deadline end = Deadline.after(timeout);
    String value = String.join("\n", WireLayout.nonce(), candidate.id(), candidate.address());
    do {
      client.requireOpen();
      // Counted from before the request, so that it ends here before it ends at the server.
      Deadline lease = Deadline.after(LEASE);
      try {
        if (replace(WireMessage.ABSENT, value, lease) && !lease.hasPassed()) {
          Term term =
              new Term(
                  value,
                  mistake == ServerMistake.WINS_FROM_THE_REPLY ? Deadline.after(LEASE) : lease);
          terms.add(term);
          Daemons.start("wire-renewal", term::renew);
          return Optional.of(term);
        }
      } catch (IOException e) {
        // If the key was written, nobody renews it.
        throw client.unavailable("campaign", end, e);
      }
      LockSupport.parkNanos(end.atMost(POLL).leftNanos());
    } while (!end.hasPassed());
    return Optional.empty();
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    client.requireOpen();
    Deadline end = Deadline.after(timeout);
    try {
      String[] lines =
          client
              .get(WireMessage.LATEST, end, WireLayout.LEADER)
              .value(WireLayout.LEADER)
              .split("\n", -1);
      return lines.length < 3 ? Optional.empty() : Optional.of(new Candidate(lines[1], lines[2]));
    } catch (IOException e) {
      throw client.unavailable("asking for the leader", end, e);
    }
  }

  void close() {
    terms.forEach(Term::resign);
  }

  private boolean replace(String expected, String value, Deadline end) throws IOException {
    return client
        .write(Map.of(WireLayout.LEADER, expected), Map.of(WireLayout.LEADER, value), LEASE, end)
        .done();
  }

  private final class Term implements Leadership {
    private final String value;
    private final CountDownLatch ended = new CountDownLatch(1);
    private Deadline lease;

    Term(String value, Deadline lease) {
      this.value = value;
      this.lease = lease;
    }

    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
      Deadline end = Deadline.after(timeout);
      while (holds() && !end.hasPassed()) {
        ended.await(end.atMost(POLL).leftNanos(), TimeUnit.NANOSECONDS);
      }
      return !holds();
    }

    @Override
    public void resign() {
      ended.countDown();
      try {
        if (terms.remove(this)) {
          replace(value, WireMessage.ABSENT, Deadline.after(LEASE));
        }
      } catch (IOException leftToExpire) {
        return;
      }
    }

    private synchronized boolean holds() {
      if (lease.hasPassed() || client.isClosed()) {
        ended.countDown();
      }
      return ended.getCount() > 0;
    }

    private synchronized void extend(Deadline renewed) {
      if (holds()) {
        lease = renewed;
      }
    }

    private void renew() {
      try {
        while (!awaitEnd(RENEWAL)) {
          Deadline renewed = Deadline.after(LEASE);
          try {
            if (replace(value, value, renewed)) {
              extend(
                  mistake == ServerMistake.RENEWS_FROM_THE_REPLY ? Deadline.after(LEASE) : renewed);
            } else {
              ended.countDown();
            }
          } catch (IOException triedAgainWhileTheLeaseLasts) {
            continue;
          }
        }
      } catch (InterruptedException e) {
        ended.countDown();
      }
    }
  }
}
