package io.registrar.example.master;

import io.registrar.leader.LeaderElector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The advertised address, the time of the last role change, and handover. Thread-safe. */
@Singleton
public final class MasterRole {
  private volatile Optional<URI> address = Optional.empty();
  private volatile Instant since = Instant.now();
  private volatile @Nullable LeaderElector elector;

  @Inject
  MasterRole() {}

  /** Sets the advertised address. */
  void setAddress(URI advertised) {
    address = Optional.of(advertised);
  }

  /** Sets the running elector. */
  void setElector(LeaderElector begun) {
    elector = begun;
  }

  Optional<LeaderElector> elector() {
    return Optional.ofNullable(elector);
  }

  /** Records a change of role. */
  void roleChanged() {
    since = Instant.now();
  }

  /** The advertised address; empty before startup. */
  public Optional<URI> address() {
    return address;
  }

  /** When the role last changed. */
  public Instant since() {
    return since;
  }

  /** Gives up leadership, if held, and returns to standby. Does not block. */
  public void handOver() {
    LeaderElector begun = elector;
    if (begun != null) {
      begun.handOver();
    }
  }
}
