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
 * Who answers requests for this master: nobody yet, the {@link Standby} while another leads or none
 * does, or the registrar from the moment it leads. Requests may come at any time; those that need a
 * leader are sent to it, or told to come again. Thread-safe.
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

  /** This master does not lead, or no longer, and knows who else might. */
  void standsBy(Standby standby) {
    role = new Role(null, standby);
  }

  /** The same, of a master that has led until now. */
  void leadsNoLonger(LeaderEnd why, Standby standby) {
    standsBy(standby);
    metrics.ended(why);
  }

  /** This master leads now, and keeps backups and the history until its registrar ends. */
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

  /** The registrar, if this master leads, or led to the end of its registrar. */
  public Optional<Registrar> registrar() {
    return Optional.ofNullable(role.registrar);
  }

  /** What is known meanwhile, if this master stands by. */
  public Optional<Standby> standby() {
    return Optional.ofNullable(role.standby);
  }

  private record Role(@Nullable Registrar registrar, @Nullable Standby standby) {}
}
