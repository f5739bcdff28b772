package io.registrar.procedure;

import static io.registrar.procedure.Place.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.MovedRegistry;
import io.registrar.RecoveryException;
import io.registrar.RegistryHead;
import io.registrar.RegistryLoss;
import io.registrar.RegistryMovedException;
import io.registrar.RegistryOrigin.Role;
import io.registrar.RegistryState;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import java.util.Optional;

/** Follows the manual from wherever a sequence has ended, until every master can lead. */
final class RecoveryProcedure {
  private final Site site;

  RecoveryProcedure(Site site) {
    this.site = site;
  }

  void follow() throws Exception {
    site.trace.add("the way out");
    Optional<Place> found = findOrRestore(site.home());
    if (found.isEmpty()) {
      return; // the storage is lost, and there is no backup
    }
    Place place = found.get();
    for (Host host : site.hosts) {
      join(host, place);
    }
    for (Host host : site.hosts) {
      host.lead(place, site.process());
      host.write("last-at-" + host);
    }
    site.ledger.check(site.places);
  }

  private Optional<Place> findOrRestore(Place start) throws Exception {
    Place place = start;
    for (int hops = 0; place.is(RegistryState.MOVED); hops++) {
      assertThat(hops).as("moves to follow").isLessThan(2 * site.places.size());
      place = settle(place);
    }
    if (place.is(RegistryState.ACTIVE)) {
      return Optional.of(place);
    }
    return site.backups.isEmpty()
        ? Optional.empty()
        : Optional.of(replaceWith(site.backups.get(site.backups.size() - 1)));
  }

  /** Finishes the move, takes it back if the target is incomplete, or gives up a lost target. */
  private Place settle(Place source) throws Exception {
    Place target = namedBy(source);
    MovedRegistry both =
        new MovedRegistry(site.process().open(source), site.process().open(target), TIMEOUT);
    try {
      both.finish();
      return target;
    } catch (DamagedException e) {
      both.takeBack(source.flags());
      return source;
    } catch (IncompatibleException e) {
      site.trace.add("    " + e.getMessage());
      return e.getMessage().contains("has since moved") ? target : replaceWith(site.save(source));
    }
  }

  private Place namedBy(Place moved) throws Exception {
    String note = moved.head().orElseThrow().note();
    return site.places.get(Integer.parseInt(note.substring(note.indexOf('=') + 1)));
  }

  private Place replaceWith(Site.Backup backup) throws Exception {
    Place fresh = site.newPlace();
    site.restore(backup, fresh, Role.SUCCESSOR, site.process());
    return fresh;
  }

  private void join(Host host, Place place) throws Exception {
    host.stop();
    boolean followed = followMoves(host, place);
    try {
      host.lead(place, site.process());
    } catch (RecoveryException e) {
      RegistryLoss loss = e.loss().orElseThrow(() -> new AssertionError("no way out", e));
      assertThat(followed && !site.ledger.isRolledBack(loss.registry()))
          .as("nothing was lost, but %s refuses: %s", host, e.getMessage())
          .isFalse();
      site.ledger.accepted(loss);
      assertThat(loss.acceptIn(site.process().open(place), TIMEOUT)).isTrue();
      host.lead(place, site.process());
    }
  }

  /**
   * Starts a master that missed moves with its old flags, until it knows the current place.
   *
   * @return whether its witness now names the registry there
   */
  private boolean followMoves(Host host, Place current) throws Exception {
    for (int hops = 0; hops <= site.places.size(); hops++) {
      Optional<Place> known = placeOf(host.witnessed().map(RegistryLoss::registry).orElse(""));
      if (known.isEmpty() || !known.get().is(RegistryState.MOVED)) {
        return known.equals(Optional.of(current));
      }
      try {
        host.standBy(known.get(), site.process(), 0);
        throw new AssertionError(host + " stands by on a registry that has moved");
      } catch (RecoveryException e) {
        assertThat(RegistryMovedException.in(e)).isPresent();
      }
    }
    return false;
  }

  private Optional<Place> placeOf(String registry) throws Exception {
    for (Place place : site.places) {
      if (place.head().map(RegistryHead::registry).filter(registry::equals).isPresent()) {
        return Optional.of(place);
      }
    }
    return Optional.empty();
  }
}
