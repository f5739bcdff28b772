package io.registrar.tck.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Header;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** An election by a lease in one row, as in an SQL table. Each step can be broken by itself. */
public class PlainLease implements Election {
  protected static final long MILLIS = 3_000;
  private static final long PAUSE_NANOS = 20_000_000;

  /**
   * The lease. A row that is {@code reserved} has no leader, and only its address may take it.
   *
   * @param until by the wall clock, which all processes of a test share
   */
  public record Row(long term, long until, Candidate holder, boolean reserved) {
    public Row until(long time) {
      return new Row(term, time, holder, reserved);
    }
  }

  private final PlainStore store;
  private volatile String successor = "";

  public PlainLease(PlainStore store) {
    this.store = store;
  }

  protected static long now() {
    return System.currentTimeMillis();
  }

  private synchronized Row read() throws StorageException {
    PlainContents row = store.read();
    String[] words = (new String(row.header().bytes(), UTF_8) + " x x x").trim().split(" ");
    return new Row(
        row.epoch(), row.version(), new Candidate(words[0], words[1]), words[2].equals("true"));
  }

  /** Changes the row if it meets the condition, and answers what it has become. */
  protected final synchronized Optional<Row> update(Predicate<Row> where, UnaryOperator<Row> set)
      throws StorageException {
    for (Row row = read(); where.test(row); row = read()) {
      Row next = set.apply(row);
      String text = next.holder.id() + " " + next.holder.address() + " " + next.reserved;
      try {
        store.write(
            new PlainContents(
                next.until, next.term, Header.of(text.getBytes(UTF_8)), new TreeMap<>()));
        return Optional.of(next);
      } catch (FileAlreadyExistsException anotherWasFaster) {
        continue;
      } catch (IOException e) {
        throw new UnavailableException("the lease cannot be written", e);
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<Leadership> campaign(Candidate who, Duration timeout) throws StorageException {
    long end = now() + timeout.toMillis();
    do {
      Optional<Row> won =
          update(
              row ->
                  row.until < now() || row.reserved && row.holder.address().equals(who.address()),
              row -> new Row(row.term + 1, now() + MILLIS, who, false));
      if (won.isPresent()) {
        Held held = new Held(won.get());
        held.renewer.setDaemon(true);
        held.renewer.start();
        return Optional.of(held);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    } while (now() < end);
    return Optional.empty();
  }

  @Override
  public Optional<Candidate> leader(Duration timeout) throws StorageException {
    return Optional.of(read()).filter(row -> row.until >= now() && !row.reserved).map(Row::holder);
  }

  @Override
  public String nameSuccessor(String candidate) {
    successor = candidate;
    return candidate;
  }

  @Override
  public Optional<String> identify(Leadership own) {
    return Optional.of(Long.toString(((Held) own).won.term));
  }

  @Override
  public void renew(Leadership own) {
    LockSupport.unpark(((Held) own).renewer);
  }

  @Override
  public boolean depose(String identity, Duration notice, Duration timeout)
      throws StorageException {
    Row seen = read();
    if (!isNamed(seen, identity) || seen.until < now()) {
      return true;
    }
    Uninterruptibly.sleep(notice);
    return update(row -> isUnrenewed(seen, row), row -> row.until(0)).isPresent();
  }

  protected boolean isNamed(Row row, String identity) {
    return identity.equals(Long.toString(row.term));
  }

  protected boolean isUnrenewed(Row seen, Row row) {
    return row.equals(seen);
  }

  protected long reservedUntil() {
    return now() + MILLIS;
  }

  /** Whether the lease, as it was won, has been extended. */
  protected boolean renew(Row won) throws StorageException {
    return update(
            row -> row.term == won.term && row.until >= now(), row -> row.until(now() + MILLIS))
        .isPresent();
  }

  protected boolean hasRunOut(long renewed) {
    return now() > renewed + MILLIS * 9 / 10;
  }

  /** Whether a leadership that was won as {@code won} may release the row. */
  protected boolean releases(Row won, Row row, boolean again) {
    return row.term == won.term;
  }

  private final class Held implements Leadership {
    private final Thread renewer = new Thread(this::renewUntilItEnds, "plain-lease");
    private final Row won;
    private volatile long renewed;
    private volatile boolean ended;
    private volatile boolean resigned;

    Held(Row won) {
      this.won = won;
      renewed = won.until - MILLIS;
    }

    void renewUntilItEnds() {
      while (!hasEnded()) {
        long sent = now();
        try {
          if (!renew(won)) {
            ended = true;
          }
          renewed = sent;
        } catch (StorageException triedAgainUntilItRunsOut) {
          hasEnded();
        }
        LockSupport.parkNanos(10 * PAUSE_NANOS);
      }
    }

    private boolean hasEnded() {
      if (hasRunOut(renewed)) {
        ended = true;
      }
      return ended;
    }

    @Override
    public boolean awaitEnd(Duration timeout) {
      for (long end = now() + timeout.toMillis(); !hasEnded() && now() < end; ) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
      return ended;
    }

    @Override
    public void resign() {
      boolean again = resigned;
      resigned = true;
      ended = true;
      Candidate next = new Candidate("next", successor);
      successor = "";
      try {
        update(
            row -> releases(won, row, again),
            row ->
                next.address().isEmpty()
                    ? row.until(0)
                    : new Row(row.term + 1, reservedUntil(), next, true));
      } catch (StorageException e) {
        System.err.println("the lease is left to expire: " + e);
      }
    }
  }
}
