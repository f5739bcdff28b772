package io.registrar.example.master;

import io.registrar.leader.LeaderElector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Where this master is, since when it leads or stands by, and how it hands over. Thread-safe. */
@Singleton
public final class MasterRole {
  private volatile Optional<URI> address = Optional.empty();
  private volatile Instant since = Instant.now();
  private volatile @Nullable LeaderElector elector;

  @Inject
  MasterRole() {}

  /** Sets the advertised address. */
  void isAt(URI advertised) {
    address = Optional.of(advertised);
  }

  /** Sets the running elector. */
  void elects(LeaderElector begun) {
    elector = begun;
  }

  Optional<LeaderElector> elector() {
    return Optional.ofNullable(elector);
  }

  /** Records a change of role. */
  void changes() {
    since = Instant.now();
  }

  /** Where it is reached; empty until it has begun. */
  public Optional<URI> address() {
    return address;
  }

  /** Since when it leads, or does not. */
  public Instant since() {
    return since;
  }

  /** Has another master lead, if this one does; it stands by then. Does not block. */
  public void handOver() {
    LeaderElector begun = elector;
    if (begun != null) {
      begun.handOver();
    }
  }
}
