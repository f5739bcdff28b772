# Alerts for Prometheus (rule_files). They expect one job a cluster, in which each master is a target;
# each runbook_url is a path within the package, and docs/monitoring.md says how to make links of them.
groups:
  - name: registrar
    rules:
      - alert: RegistrarNoLeader
        # The second term keeps a series when no master answers at all.
        expr: max by (job) (master_elected or 0 * present_over_time(master_elected[1d])) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No master of {{ $labels.job }} leads: agents are not admitted, and nothing can be changed."
          runbook_url: "docs/runbook.md#no-leader"

      - alert: RegistrarMasterAway
        expr: up == 0 and on (job, instance) present_over_time(master_elected[1d])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The master {{ $labels.instance }} does not answer."
          runbook_url: "docs/monitoring.md#registrarmasteraway"

      - alert: RegistrarStandbyNotInOrder
        expr: master_in_order == 0 and on (job, instance) master_elected == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The standby {{ $labels.instance }} could not take over. Stop any rollout; 'registrar status' says why."
          runbook_url: "docs/runbook.md#a-master-is-out-of-order"

      - alert: RegistrarNoStandby
        # A standby of a release without these gauges counts as able. The part after "and" spares a leader that is meant
        # to have no standby. Its first term remembers any second target for a day, since service discovery may drop it.
        # A job with instances that never lead counts only the others: those of now, or those of the last day. A dropped
        # standby without the gauge may have been of either kind, and is left out. The offsets leave out a rollout.
        expr: (max by (job) (master_elected) == 1
            unless on (job) (master_elected == 0 unless on (job, instance) (master_in_order == 0 or master_never_leads == 1)))
          and on (job) (
            (max_over_time((count by (job) (up))[1d:1m]) > 1 unless on (job) last_over_time(master_never_leads[1w]) == 1)
            or count by (job) (up and up offset 5m unless on (job, instance) last_over_time(master_never_leads[1w]) == 1) > 1
            or (max_over_time((count by (job) (up == 1 and up offset 5m == 1
                  unless on (job, instance) (master_elected == 0 unless on (job, instance) master_never_leads == 0)))[1d:5m]) > 1
              and count by (job) (present_over_time(up[1d]) unless on (job, instance) last_over_time(master_never_leads[1w]) == 1) > 1))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No standby of {{ $labels.job }} could take over. Do not stop the leader; 'registrar status' says why."
          runbook_url: "docs/monitoring.md#registrarnostandby"

      - alert: RegistrarVotersUnconnected
        # A voter cannot tell a peer that is down from one that is cut off. If it misses more voters than are down, one
        # of those is up.
        expr: (registrar_storage_log_unconnected_voters > 0)
          > (registrar_storage_log_ensemble_size - on (job) group_left ()
            count by (job) (registrar_storage_log_recovered == 1 unless on (job, instance) up == 0))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The master {{ $labels.instance }} has no connection to a voter that is up. 'registrar status' says which."
          runbook_url: "docs/monitoring.md#registrarvotersunconnected"

      - alert: RegistrarLeaderChangesOften
        # A counter that is 1 again after every crash does not increase; the registry's epoch does.
        expr: sum by (job) (increase(master_lead_begun_total[1h])) > 3
          or changes((max by (job) (registrar_epoch > 0))[1h:15s]) > 3
        labels: {severity: warning}
        annotations:
          summary: "The lead of {{ $labels.job }} changed {{ $value | humanize }} times within an hour."
          runbook_url: "docs/monitoring.md#registrarleaderchangesoften"

      - alert: RegistrarMasterRestartsOften
        expr: changes(master_start_timestamp_seconds[1h]) > 3
        labels: {severity: warning}
        annotations:
          summary: "The master {{ $labels.instance }} started {{ $value }} times within an hour."
          runbook_url: "docs/monitoring.md#registrarmasterrestartsoften"

      - alert: RegistrarCommitsSlow
        expr: histogram_quantile(0.99, sum by (job, le) (rate(registrar_commit_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One commit in a hundred of {{ $labels.job }} takes {{ $value | humanizeDuration }} or more."
          runbook_url: "docs/monitoring.md#registrarcommitsslow"

      - alert: RegistrarOperationsFail
        expr: sum by (job, kind) (rate(registrar_failures_total[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Operations of {{ $labels.job }} fail: {{ $labels.kind }}."
          runbook_url: "docs/runbook.md#writes-fail"

      - alert: RegistrarAgentsMissing
        expr: failover_missing > 0.1 * failover_recovered
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanize }} agents of {{ $labels.job }} have not come back since {{ $labels.instance }} leads."
          runbook_url: "docs/monitoring.md#registraragentsmissing"

      - alert: RegistrarAgentsUnreachable
        expr: registrar_agents_by_state{state="unreachable"}
          > on (job, instance) 0.05 * registrar_agents_by_state{state="registered"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} agents of {{ $labels.job }} are unreachable, more than one in twenty."
          runbook_url: "docs/monitoring.md#registraragentsunreachable"

      - alert: RegistrarDiskFull
        expr: registrar_disk_free_bytes < 0.1 * registrar_disk_size_bytes
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left, less than a tenth."
          runbook_url: "docs/runbook.md#a-disk-fills"

      - alert: RegistrarCertificateExpires
        expr: http_certificate_expiry_timestamp_seconds - time() < 14 * 86400
          or label_replace(registrar_storage_certificate_expiry_timestamp_seconds, "of", "storage", "", "") - time() < 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The {{ with $labels.of }}{{ . }} {{ end }}certificate of {{ $labels.instance }} is valid for {{ $value | humanizeDuration }} yet."
          runbook_url: "docs/monitoring.md#registrarcertificateexpires"

      - alert: RegistrarBackupOld
        expr: abs(time() - registrar_last_backup_timestamp_seconds) > 2 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The last backup of {{ $labels.job }} is {{ $value | humanizeDuration }} old."
          runbook_url: "docs/monitoring.md#registrarbackupold"

      - alert: RegistrarBackupMissing
        expr: count by (job) (registrar_last_backup_secs == 0 and registrar_backup_interval_seconds > 0)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Backups of {{ $labels.job }} are scheduled, but none has succeeded."
          runbook_url: "docs/monitoring.md#registrarbackupmissing"

      - alert: RegistrarRecordsOverdue
        # Without a second clock some records are always late by the downtime, so lateness counts, not their number.
        # The windows bridge restarts and changes of leader, each of which would begin the 30 minutes anew.
        expr: max by (job, reason) (max_over_time(registrar_overdue_seconds[15m])) > 3600
          or max by (job, reason) (max_over_time(registrar_overdue_records{reason=~"removal_fails|stamp_unreadable"}[15m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Records of {{ $labels.job }} do not expire: {{ $labels.reason }}. 'registrar status' says which."
          runbook_url: "docs/monitoring.md#registrarrecordsoverdue"
