package io.registrar.spi.support;

import static io.registrar.spi.support.SimulatedCell.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Candidate;
import io.registrar.spi.support.CellProtocol.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** A process with its own lease and clock, whose rounds overlap as those of several threads do. */
final class SimulatedContender {
  static final long POLL = 100 * MS;

  final Candidate candidate;
  final Duration lease;
  boolean campaigns = true;
  boolean dead;
  boolean cutOff;
  CellProtocol state;
  private final SimulatedCell cell;
  private final long born;
  private final double rate;
  private long term = -1;
  private long endedTerm = -1;

  SimulatedContender(SimulatedCell cell, String id) {
    this.cell = cell;
    candidate = new Candidate(id, "");
    lease = Duration.ofMillis(1000L << cell.random.nextInt(3));
    state = CellProtocol.start(new UUID(cell.random.nextLong(), 0), lease);
    born = cell.now;
    rate = cell.random.nextBoolean() ? 0.955 : 1.045;
    poll();
  }

  /** Coarse, as on some systems. */
  private long clock() {
    return (long) ((cell.now - born) * rate) / MS * MS;
  }

  long term() {
    return term;
  }

  boolean leads() {
    boolean leads = !dead && state.leftOf(term, clock()) > 0;
    if (leads && term == endedTerm) {
      throw new AssertionError("a term that had ended goes on");
    }
    endedTerm = leads ? endedTerm : term;
    return leads;
  }

  void resign(long which) {
    state = state.resign(which);
    round(Purpose.RELEASE);
  }

  /** A read that finds what the cell holds now, and is answered a second later. */
  void lookSlowly() {
    long asked = clock();
    Optional<CellNote> found = cell.content;
    cell.after(1000 * MS, () -> state = state.saw(found, asked, clock()));
  }

  private enum Purpose {
    BID,
    RENEW,
    RELEASE
  }

  private void poll() {
    if (!dead && !cutOff) {
      round(leads() ? Purpose.RENEW : campaigns ? Purpose.BID : Purpose.RELEASE);
      cell.after(POLL / 2 + cell.random.nextLong(POLL / 2), this::poll);
    }
  }

  private void round(Purpose purpose) {
    long asked = clock();
    long of = term;
    cell.read(
        found -> {
          if (dead) {
            return;
          }
          state = state.saw(found, asked, clock());
          Step step =
              switch (purpose) {
                case BID -> state.bid(candidate, clock());
                case RENEW -> state.renew(of, clock());
                case RELEASE -> state.release(clock());
              };
          state = step.next();
          step.write().ifPresent(note -> cell.swap(found, note, () -> wrote(note, asked)));
          collect();
        });
  }

  private void wrote(CellNote note, long asked) {
    state = state.saw(Optional.of(note), asked, clock());
    collect();
  }

  private void collect() {
    if (campaigns && state.held().isEmpty()) {
      state = state.win(candidate, clock());
      if (state.held().isPresent()) {
        assertThat(state.held().get().number()).as("a new term's number").isGreaterThan(term);
        term = state.held().get().number();
      }
    }
  }
}
