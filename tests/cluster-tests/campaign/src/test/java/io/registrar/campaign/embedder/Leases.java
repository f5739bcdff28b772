package io.registrar.campaign.embedder;

import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryEdit;
import io.registrar.record.RecordType;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The embedder's expiring records. They carry readings of {@link System#nanoTime}, which on Linux
 * is one clock for all processes, and which no fault steps.
 */
final class Leases {
  /** One that expires many times in a round, and one that outlasts a failover. */
  private static final List<Duration> RETENTIONS =
      List.of(Duration.ofSeconds(2), Duration.ofSeconds(15));

  private static final RecordType<Grave> GRAVES = RecordType.json("grave", Grave.class, Grave::id);

  private final String master;
  private final Consumer<String> out;
  private final List<RecordType<Lease>> types;

  record Lease(String id, long seconds, String writer, long asked, long written, Instant stamp) {
    String text() {
      return id + " " + seconds + " " + writer + " " + asked + " " + written + " " + stamp;
    }
  }

  /** Takes a lease's place in the commit that removes it, until the next of that id. */
  record Grave(String id, Lease lease, String remover, long at) {}

  Leases(String master, Consumer<String> out) {
    this.master = master;
    this.out = out;
    types = RETENTIONS.stream().map(this::type).toList();
  }

  private RecordType<Lease> type(Duration retention) {
    return RecordType.json("lease-" + retention.toSeconds(), Lease.class, Lease::id)
        .expiring(lease -> Optional.of(lease.stamp), retention)
        .onExpiry(
            lease ->
                edit -> {
                  edit.put(GRAVES, new Grave(lease.id, lease, master, System.nanoTime()));
                  return true;
                });
  }

  List<RecordType<Lease>> expiring() {
    return types;
  }

  List<RecordType<?>> types() {
    return Stream.<RecordType<?>>concat(types.stream(), Stream.of(GRAVES)).toList();
  }

  /** Takes or renews a lease, and reports those that were there. */
  void renew(Registrar registrar, int slot) {
    long asked = System.nanoTime();
    String term = Integer.toHexString(System.identityHashCode(registrar));
    Duration skew = registrar.ages().ahead().orElse(Duration.ZERO);
    registrar
        .apply(edit -> renew(edit, slot, asked))
        .whenComplete(
            (outcome, failure) -> {
              if (outcome instanceof Outcome.Applied<String> applied) {
                String times = asked + " " + System.nanoTime() + " " + skew;
                out.accept("renewed " + term + " " + times + applied.result());
              } else if (!(failure instanceof RegistrarException)) { // which the faults cause
                out.accept("wrong a renewal ended with " + (outcome == null ? failure : outcome));
              }
            });
  }

  private String renew(RegistryEdit edit, int slot, long asked) throws Refusal {
    String found =
        types.stream().flatMap(edit::all).map(it -> " " + it.text()).collect(Collectors.joining());
    RecordType<Lease> type = types.get(slot % types.size());
    long seconds = RETENTIONS.get(slot % types.size()).toSeconds();
    // To renew a late one would hide that it stays. Something must commit all the same.
    boolean late = edit.get(type, "slot-" + slot).filter(it -> isLate(it, edit.now())).isPresent();
    String id = late ? "spare-" + seconds : "slot-" + slot;
    edit.remove(GRAVES, id);
    edit.put(type, new Lease(id, seconds, master, asked, System.nanoTime(), edit.now()));
    return found;
  }

  /** Not at once, so that renewals race with removals; never if it would hold its slot for days. */
  private static boolean isLate(Lease lease, Instant now) {
    return Duration.ofNanos(System.nanoTime() - lease.written).toSeconds() > lease.seconds + 3
        && lease.stamp.isBefore(now.plusSeconds(60));
  }

  /** A listener gets no part of a commit, so it must find either a lease or its grave. */
  void hear(Watch.Update<Lease> update) {
    for (Watch.Change<Lease> change : update.changes()) {
      Optional<Grave> grave = update.registry().get(GRAVES, change.id());
      if (grave.isPresent() == change.after().isPresent()) {
        out.accept("wrong a removal and its operation are apart: " + change.after() + ", " + grave);
      } else if (grave.isPresent()) {
        Lease lease = grave.get().lease;
        if (change.before().filter(it -> it.written > lease.written).isPresent()) {
          out.accept("wrong an expiry overlooked a renewal: " + change.before() + ", " + grave);
        }
        out.accept("lapsed " + grave.get().remover + " " + grave.get().at + " " + lease.text());
      }
    }
  }
}
