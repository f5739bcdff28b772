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

  /** The others, and the users, reach it here. */
  void isAt(URI advertised) {
    address = Optional.of(advertised);
  }

  /** This one decides when it leads. */
  void elects(LeaderElector begun) {
    elector = begun;
  }

  Optional<LeaderElector> elector() {
    return Optional.ofNullable(elector);
  }

  /** It leads, or stands by, from now on. */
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
