package io.registrar.leader.internal.loop;

import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.internal.Causes;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.DurationText;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.watch.Watch;
import io.registrar.watch.internal.LatestRegistry;
import io.registrar.watch.internal.Receiver;
import io.registrar.watch.internal.WatchPosition;
import io.registrar.watch.internal.WatchedRecords;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The ways to read the records, as {@link LeaderElector} describes them. */
public record Reads(ElectorLoop loop) {
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** Goes on through failovers until its time is up. */
  public Registry current(Duration timeout) throws UnavailableException, InterruptedException {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("a read's timeout must be positive; got " + timeout);
    }
    Deadline deadline = Deadline.after(timeout);
    boolean hadEnded = loop.ended().isDone();
    while (true) {
      try {
        Optional<Registrar> leads = loop.registrar();
        if (leads.isEmpty()) {
          return loop.state.copy().current(deadline);
        }
        leads.get().confirmLeadership(Duration.ofNanos(deadline.leftNanos()));
        return leads.get().registry();
      } catch (StorageException | RegistrarException e) {
        if (Thread.interrupted()) { // a storage reports an interrupt as a failure
          throw new InterruptedException("interrupted while reading the current records");
        }
        LeaderEnd end = loop.ended().getNow(null);
        // Standing down is a failover like any other, for a read that is under way.
        boolean goesOn = end == null || (!hadEnded && end.reason() == LeaderEnd.Reason.CLOSED);
        if (!goesOn || loop.state.closing().isDone()) {
          throw unavailable(
              ", and this master has ended" + (end == null ? "" : " (" + end.explanation() + ")"),
              e);
        }
        if (!deadline.leaves(PAUSE)) {
          throw unavailable(" within " + DurationText.format(timeout), e);
        }
        Thread.sleep(PAUSE.toMillis());
      }
    }
  }

  public RegistryCopy copy() throws UnavailableException {
    Optional<RegistryCopy> own = loop.registrar().flatMap(leads -> lastCopy());
    return own.isPresent() ? own.get() : copyOf(loop.state.copy().get());
  }

  public Optional<RegistryCopy> lastCopy() {
    return loop.state.copy().last().map(this::copyOf);
  }

  private RegistryCopy copyOf(LatestRegistry.State last) {
    return new RegistryCopy(
        last.registry(), loop.registrar().isPresent() ? Duration.ZERO : last.age());
  }

  public <V> Watch watch(WatchedRecords<V> records, Consumer<Watch.Update<V>> listener) {
    ElectorState state = loop.state;
    return state.copy().watch(state.monitor::whyStale, records, Receiver.of(listener), state.calls);
  }

  public <V> Watch resume(
      LeaderElector elector,
      RecordType<V> type,
      String position,
      Consumer<Watch.Event<V>> listener) {
    ElectorState state = loop.state;
    var seen = WatchPosition.parse(Objects.requireNonNull(position, "position"));
    var receiver = new ResumingReceiver<>(elector, seen, listener);
    Supplier<String> trouble = () -> receiver.trouble(state.monitor.whyStale());
    return state.copy().watch(trouble, WatchedRecords.of(type), receiver, state.calls);
  }

  private static UnavailableException unavailable(String how, Exception last) {
    return new UnavailableException(
        "the current records could not be read" + how + ": " + Causes.message(last), last);
  }
}
