package io.registrar.admin.internal.watch;

import io.registrar.admin.internal.watch.WatchFeed.Latest;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * One client's stream. It compares what it last sent with the latest state, so a slow client gets
 * changes merged and nothing queues up.
 *
 * @param kind the only kind to send, if any
 * @param withRecords whether to send records, or only their versions
 */
record WatchStream(WatchFeed feed, WatchEvents events, Optional<String> kind, boolean withRecords) {
  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * Sends events until shutdown.
   *
   * @param seen the client's position; empty if it has none
   * @param current accepts a state that is as new as a read would have been; the feed may lag
   * @param authorize throws if the client may no longer read
   */
  void run(String seen, Predicate<Latest> current, Runnable authorize)
      throws IOException, InterruptedException {
    long least = seen.isEmpty() ? 0 : Long.parseLong(seen.split(":", -1)[2]);
    long beat = System.nanoTime() + HEARTBEAT_NANOS;
    // A standby may also be a moment behind the master that the client comes from.
    Latest sent = feed.await(current.and(it -> it.registry().version() >= least), beat);
    if (sent != null) {
      begin(seen, least, sent, beat - HEARTBEAT_NANOS);
    }
    while (sent != null) {
      if (beat - System.nanoTime() <= 0) {
        authorize.run();
        events.heartbeat(sent, feed.ageMillis());
        beat = System.nanoTime() + HEARTBEAT_NANOS;
      }
      Latest before = sent;
      sent = feed.await(it -> it.registry() != before.registry(), beat);
      if (sent != null) {
        update(before, sent);
      }
    }
  }

  private void begin(String seen, long version, Latest now, long askedAt)
      throws IOException, InterruptedException {
    Optional<List<RecordKey>> keys =
        seen.isEmpty() || version > now.registry().version() ? Optional.empty() : feed.since(seen);
    if (seen.isEmpty()) {
      reset(now, "no position was given", false);
    } else if (keys.isPresent()) {
      send(new TreeSet<>(keys.get()).iterator(), now);
    } else if (feed.hasUndone(new LostPosition(seen.split(":", -1)[0], version, askedAt), now)) {
      reset(now, "cannot resume: the registry went back", true);
    } else if (!seen.startsWith(now.id() + ":")) {
      reset(now, "cannot resume: the position is of another registry", false);
    } else if (now.registry().version() < version) {
      reset(now, "cannot resume: this master is behind", false);
    } else {
      reset(now, "cannot resume: this master does not know the changes since then", false);
    }
  }

  private void update(Latest sent, Latest now) throws IOException {
    Records before = sent.registry().records();
    Records after = now.registry().records();
    Iterator<RecordKey> keys =
        kind.isPresent() ? after.differences(before, kind.get()) : after.differences(before);
    if (now.rollbacks() != sent.rollbacks()) {
      reset(now, "the registry went back", true);
    } else if (keys.hasNext()) {
      send(keys, now);
    }
  }

  private void reset(Latest now, String reason, boolean wentBack) throws IOException {
    events.reset(reason, wentBack);
    send(now.registry().records().differences(Records.EMPTY), now);
  }

  private void send(Iterator<RecordKey> keys, Latest now) throws IOException {
    while (withRecords && keys.hasNext()) {
      RecordKey key = keys.next();
      if (kind.isEmpty() || kind.get().equals(key.kind())) {
        events.change(key, now.registry().records().bytes(key));
      }
    }
    events.commit(now);
  }
}
