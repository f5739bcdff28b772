package io.registrar.campaign.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** All that the clients and listeners have seen. Thread-safe. */
public final class History {
  private final long start = System.nanoTime();
  private final Instant startOfWallClock = Instant.now();
  private final List<Call> calls = new ArrayList<>();
  private final List<Sighting> sightings = new ArrayList<>();
  private final List<CurrentRead> reads = new ArrayList<>();
  private final Map<Long, Place> order = new HashMap<>();
  private final List<Violation> violations = new ArrayList<>();

  private long lastAcknowledged = -1;
  private long lastAcknowledgement;
  private long lastInDoubt;
  private long highest;

  /** A write's place in the order, and who said so first. */
  record Place(long position, long write, Object source) {}

  /** In microseconds since the start. */
  public long now() {
    return at(System.nanoTime());
  }

  /** A reading of the monotonic clock, by any process, on the scale of {@link #now}. */
  public long at(long nanoTime) {
    return TimeUnit.NANOSECONDS.toMicros(nanoTime - start);
  }

  /** When a clock that is right shows this time, on the scale of {@link #now}. */
  public long at(Instant time) {
    return TimeUnit.MICROSECONDS.convert(Duration.between(startOfWallClock, time));
  }

  public synchronized void add(Call call) {
    calls.add(call);
    call.acknowledged().ifPresent(it -> placed(it.position(), call.write().number(), call));
    if (call.answer() instanceof Answer.Applied applied) {
      lastAcknowledged = Math.max(lastAcknowledged, call.began());
      lastAcknowledgement = now();
      highest = Math.max(highest, applied.position());
    } else if (call.answer() instanceof Answer.Unknown) {
      lastInDoubt = now();
    }
  }

  /** The calls that have ended, without so many at the start. */
  public synchronized List<Call> callsAfter(int count) {
    return List.copyOf(calls.subList(count, calls.size()));
  }

  public synchronized void add(CurrentRead read) {
    reads.add(read);
  }

  public synchronized void add(Sighting sighting) {
    sightings.add(sighting);
  }

  /** Notes what is wrong by itself. The next check reports it. */
  public synchronized void add(Violation violation) {
    violations.add(violation);
  }

  /** Notes that a write was shown at a position. This also places writes of unknown outcome. */
  public synchronized void placed(long position, long write, Object source) {
    Place place = new Place(position, write, source);
    Place earlier = order.putIfAbsent(position, place);
    if (earlier != null && earlier.write() != write) {
      add(new Violation("a write was taken back, and another has its position", earlier, place));
    }
  }

  public synchronized boolean hasAcknowledgedSince(long time) {
    return lastAcknowledged > time;
  }

  /** When the latest acknowledgement came, however long ago its write was sent. */
  public synchronized long lastAcknowledgement() {
    return lastAcknowledgement;
  }

  /** The position of the last write; empty while one of unknown outcome could come after it. */
  public synchronized OptionalLong end() {
    return hasAcknowledgedSince(lastInDoubt) ? OptionalLong.of(highest) : OptionalLong.empty();
  }

  /** Throws the first of the violations that were noted. */
  public synchronized void requireNoViolation() {
    if (!violations.isEmpty()) {
      throw violations.get(0);
    }
  }

  /**
   * Checks all rules. No write may be under way.
   *
   * @param last the state that the masters have now
   */
  public synchronized void check(State last) {
    requireNoViolation();
    new Checker(calls, sightings, reads, order).check(last);
  }

  /** How many answers of each kind there were. */
  public synchronized String summary() {
    Map<String, Integer> counts = new TreeMap<>(Map.of("states shown", sightings.size()));
    calls.forEach(call -> counts.merge(call.answer().getClass().getSimpleName(), 1, Integer::sum));
    for (CurrentRead read : reads) {
      counts.merge(read.state().isPresent() ? "current reads" : "failed reads", 1, Integer::sum);
    }
    return counts.toString();
  }

  /** Writes every call, sighting and current read. */
  public synchronized void save(Path file) throws IOException {
    Stream<String> lines =
        Stream.of(calls, sightings, reads).flatMap(List::stream).map(String::valueOf);
    Files.write(file, (Iterable<String>) lines::iterator);
  }
}
