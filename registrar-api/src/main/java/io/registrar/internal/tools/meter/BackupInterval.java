package io.registrar.internal.tools.meter;

import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import java.time.Duration;
import java.util.Optional;

/** How often an elector's registry is to be backed up, for its meters and its status. */
public final class BackupInterval {
  private volatile Optional<Duration> interval = Optional.empty();

  public static BackupInterval of(LeaderElector elector) {
    return ElectorView.of(elector).shared(BackupInterval.class, BackupInterval::new);
  }

  public void set(Duration every) {
    interval = Optional.of(every);
  }

  public Optional<Duration> get() {
    return interval;
  }
}
