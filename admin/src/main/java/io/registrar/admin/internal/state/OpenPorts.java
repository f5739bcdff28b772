package io.registrar.admin.internal.state;

import io.registrar.Registrar;
import io.registrar.admin.internal.config.RetentionFlags;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.tools.meter.BackupInterval;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The admin ports of one elector. Operators are sent to the newest that is open. It follows the
 * elector's terms also after the last port has closed, so that none keeps that port's address.
 * Thread-safe.
 */
final class OpenPorts {
  private final ElectorView elector;
  private final List<Port> ports = new ArrayList<>();
  private final Retention retention = new Retention();
  private volatile Optional<URI> newest = Optional.empty();
  private volatile boolean recorded;
  private boolean following;

  private record Port(URI address, Retention.Wanted wanted) {}

  private OpenPorts(ElectorView elector) {
    this.elector = elector;
  }

  static OpenPorts of(ElectorView elector) {
    return elector.shared(OpenPorts.class, () -> new OpenPorts(elector));
  }

  /** Adds a port until the result is run. */
  synchronized Runnable add(URI address, RetentionFlags flags) {
    Port port = new Port(address, Retention.Wanted.by(flags));
    ports.forEach(other -> port.wanted().warnOfOverlap(other.wanted(), other.address()));
    ports.add(port);
    recorded |= !address.toString().equals(elector.placement().options().master().address());
    if (following) {
      update();
    } else {
      following = true;
      elector.follow(this::update);
    }
    return () -> remove(port);
  }

  /** Whether the address is kept in a record. That of the master itself needs none. */
  boolean isRecorded() {
    return recorded;
  }

  private synchronized void remove(Port port) {
    ports.removeIf(it -> it == port);
    update();
  }

  private String shown() {
    return newest.map(URI::toString).orElse(elector.placement().options().master().address());
  }

  private synchronized void update() {
    String before = shown();
    newest = ports.stream().map(Port::address).reduce((older, newer) -> newer);
    if (!shown().equals(before) && !elector.closing().isDone()) {
      elector.showAs(shown());
    }
    List<Retention.Wanted> wanted = ports.stream().map(Port::wanted).toList();
    wanted.stream()
        .flatMap(it -> it.backups().stream())
        .findFirst()
        .ifPresent(backups -> BackupInterval.of(elector).set(backups.interval()));
    Optional<Registrar> leads = elector.registrar().filter(it -> !it.hasTerminated());
    if (leads.isPresent()) {
      if (recorded) {
        AdminAddress.publish(leads.get(), () -> newest);
      }
      retention.keep(leads.get(), wanted);
    }
  }
}
