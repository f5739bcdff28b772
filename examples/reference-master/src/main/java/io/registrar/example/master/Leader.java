package io.registrar.example.master;

import io.registrar.Registrar;
import io.registrar.example.master.access.AccessHistory;
import io.registrar.example.master.flag.MasterFlags;
import io.registrar.example.master.flag.RetentionFlags;
import io.registrar.example.master.metric.LeadMetrics;
import io.registrar.leader.LeaderEnd;
import io.registrar.snapshot.ScheduledBackups;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds what serves this master's requests: nothing during startup, then the {@link Standby} or,
 * while leading, the registrar. Requests may arrive at any time; those that need a leader are
 * redirected or asked to retry. Thread-safe.
 */
@Singleton
public final class Leader {
  private final LeadMetrics metrics;
  private volatile Role role = new Role(null, null);

  private final MasterFlags flags;
  private final Optional<AccessHistory> access;

  @Inject
  Leader(MasterFlags flags, LeadMetrics metrics) {
    this.metrics = metrics;
    this.flags = flags;
    this.access = flags.access().credentials().map(AccessHistory::new);
  }

  /** Switches to the standby role. */
  void standsBy(Standby standby) {
    role = new Role(null, standby);
  }

  /** Switches to the standby role at the end of a term. */
  void stepDown(LeaderEnd why, Standby standby) {
    standsBy(standby);
    metrics.ended(why);
  }

  /** Switches to the leader role, and runs backups and auditing until the registrar ends. */
  void leads(Registrar recovered) {
    role = new Role(recovered, null);
    metrics.begun();
    RetentionFlags retention = flags.retention();
    retention
        .backups()
        .ifPresent(options -> ScheduledBackups.start(recovered, options, Clock.systemUTC()));
    retention.auditFile().ifPresent(file -> AuditFile.follow(recovered, file));
    access.ifPresent(history -> history.follow(recovered));
  }

  /** The registrar, if this master is in the leader role. It may already have terminated. */
  public Optional<Registrar> registrar() {
    return Optional.ofNullable(role.registrar);
  }

  /** The standby's view, if this master is a standby. */
  public Optional<Standby> standby() {
    return Optional.ofNullable(role.standby);
  }

  private record Role(@Nullable Registrar registrar, @Nullable Standby standby) {}
}
