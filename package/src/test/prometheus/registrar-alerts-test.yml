# promtool test rules: each alert is quiet while all is well, and fires when it should.
rule_files: [registrar-alerts.yml]
evaluation_interval: 1m

tests:
  - name: all is well, for three hours
    interval: 1m
    input_series:
      - {series: 'up{job="registrar", instance="a"}', values: '1x180'}
      - {series: 'up{job="registrar", instance="b"}', values: '1x180'}
      - {series: 'master_elected{job="registrar", instance="a"}', values: '1x180'}
      - {series: 'master_elected{job="registrar", instance="b"}', values: '0x180'}
      - {series: 'master_in_order{job="registrar", instance="a"}', values: '1x180'}
      - {series: 'master_in_order{job="registrar", instance="b"}', values: '1x180'}
      - {series: 'master_lead_begun_total{job="registrar", instance="a"}', values: '1x180'}
      - {series: 'registrar_commit_seconds_bucket{job="registrar", instance="a", le="0.01"}', values: '0+600x180'}
      - {series: 'registrar_commit_seconds_bucket{job="registrar", instance="a", le="+Inf"}', values: '0+600x180'}
      - {series: 'registrar_failures_total{job="registrar", instance="a", kind="busy"}', values: '0x180'}
      - {series: 'failover_recovered{job="registrar", instance="a"}', values: '100x180'}
      - {series: 'failover_missing{job="registrar", instance="a"}', values: '5x180'}
      - {series: 'registrar_agents_by_state{job="registrar", instance="a", state="registered"}', values: '100x180'}
      - {series: 'registrar_agents_by_state{job="registrar", instance="a", state="unreachable"}', values: '3x180'}
      - {series: 'registrar_disk_free_bytes{job="registrar", instance="a"}', values: '50x180'}
      - {series: 'registrar_disk_size_bytes{job="registrar", instance="a"}', values: '100x180'}
      - {series: 'http_certificate_expiry_timestamp_seconds{job="registrar", instance="a"}', values: '2592000x180'}
      - {series: 'registrar_storage_certificate_expiry_timestamp_seconds{job="registrar", instance="a"}', values: '2592000x180'}
      - {series: 'registrar_storage_certificate_expiry_timestamp_seconds{job="registrar", instance="b"}', values: 'NaN+0x180'}
      - {series: 'registrar_epoch{job="registrar", instance="a"}', values: '1x150 4294967297x30'}
      - {series: 'registrar_epoch{job="registrar", instance="b"}', values: 'NaN+0x180'}
      - {series: 'master_start_timestamp_seconds{job="registrar", instance="a"}', values: '0x150 9000x30'}
      - {series: 'registrar_last_backup_timestamp_seconds{job="registrar", instance="a"}', values: '0x180'}
    promql_expr_test:
      - expr: count(ALERTS) or vector(0)
        eval_time: 3h
        exp_samples: [{labels: '{}', value: 0}]

  - name: all is wrong
    interval: 1m
    input_series:
      - {series: 'up{job="registrar", instance="a"}', values: '1x180'}
      - {series: 'up{job="registrar", instance="b"}', values: '1x10 0x170'}
      - {series: 'master_elected{job="registrar", instance="a"}', values: '1x150 0x30'}
      - {series: 'master_elected{job="registrar", instance="b"}', values: '0x10 _x170'}
      - {series: 'master_lead_begun_total{job="registrar", instance="a"}', values: '0x120 1+1x60'}
      - {series: 'registrar_commit_seconds_bucket{job="registrar", instance="a", le="0.5"}', values: '0+500x180'}
      - {series: 'registrar_commit_seconds_bucket{job="registrar", instance="a", le="1"}', values: '0+600x180'}
      - {series: 'registrar_commit_seconds_bucket{job="registrar", instance="a", le="+Inf"}', values: '0+600x180'}
      - {series: 'registrar_failures_total{job="registrar", instance="a", kind="busy"}', values: '0+60x180'}
      - {series: 'failover_recovered{job="registrar", instance="a"}', values: '100x180'}
      - {series: 'failover_missing{job="registrar", instance="a"}', values: '20x180'}
      - {series: 'registrar_agents_by_state{job="registrar", instance="a", state="registered"}', values: '100x180'}
      - {series: 'registrar_agents_by_state{job="registrar", instance="a", state="unreachable"}', values: '7x180'}
      - {series: 'registrar_disk_free_bytes{job="registrar", instance="a"}', values: '1024x180'}
      - {series: 'registrar_disk_size_bytes{job="registrar", instance="a"}', values: '20480x180'}
      - {series: 'http_certificate_expiry_timestamp_seconds{job="registrar", instance="a"}', values: '97200x180'}
      - {series: 'registrar_storage_certificate_expiry_timestamp_seconds{job="registrar", instance="a"}', values: '183600x180'}
      - {series: 'master_start_timestamp_seconds{job="registrar", instance="a"}', values: '0x170 1+1x4 5x4'}
      - {series: 'registrar_last_backup_timestamp_seconds{job="registrar", instance="a"}', values: '-172800x180'}
    alert_rule_test:
      - alertname: RegistrarNoLeader
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: registrar}
            exp_annotations:
              summary: "No master of registrar leads: agents are not admitted, and nothing can be changed."
              runbook_url: "docs/runbook.md#no-leader"
      - alertname: RegistrarMasterAway
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar, instance: b}
            exp_annotations:
              summary: "The master b does not answer."
              runbook_url: "docs/monitoring.md#registrarmasteraway"
      - alertname: RegistrarLeaderChangesOften
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar}
            exp_annotations:
              summary: "The lead of registrar changed 60 times within an hour."
              runbook_url: "docs/monitoring.md#registrarleaderchangesoften"
      - alertname: RegistrarMasterRestartsOften
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar, instance: a}
            exp_annotations:
              summary: "The master a started 5 times within an hour."
              runbook_url: "docs/monitoring.md#registrarmasterrestartsoften"
      - alertname: RegistrarCommitsSlow
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar}
            exp_annotations:
              summary: "One commit in a hundred of registrar takes 970ms or more."
              runbook_url: "docs/monitoring.md#registrarcommitsslow"
      - alertname: RegistrarOperationsFail
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: registrar, kind: busy}
            exp_annotations:
              summary: "Operations of registrar fail: busy."
              runbook_url: "docs/runbook.md#writes-fail"
      - alertname: RegistrarAgentsMissing
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: registrar, instance: a}
            exp_annotations:
              summary: "20 agents of registrar have not come back since a leads."
              runbook_url: "docs/monitoring.md#registraragentsmissing"
      - alertname: RegistrarAgentsUnreachable
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar, instance: a}
            exp_annotations:
              summary: "7 agents of registrar are unreachable, more than one in twenty."
              runbook_url: "docs/monitoring.md#registraragentsunreachable"
      - alertname: RegistrarDiskFull
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: registrar, instance: a}
            exp_annotations:
              summary: "The disk of a has 1kiB left, less than a tenth."
              runbook_url: "docs/runbook.md#a-disk-fills"
      - alertname: RegistrarCertificateExpires
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar, instance: a}
            exp_annotations:
              summary: "The certificate of a is valid for 1d 0h 0m 0s yet."
              runbook_url: "docs/monitoring.md#registrarcertificateexpires"
          - exp_labels: {severity: warning, job: registrar, instance: a, of: storage}
            exp_annotations:
              summary: "The storage certificate of a is valid for 2d 0h 0m 0s yet."
              runbook_url: "docs/monitoring.md#registrarcertificateexpires"
      - alertname: RegistrarBackupOld
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar, instance: a}
            exp_annotations:
              summary: "The last backup of registrar is 2d 3h 0m 0s old."
              runbook_url: "docs/monitoring.md#registrarbackupold"

  - name: the only master crashes in a loop, and leads once in each life
    interval: 1m
    input_series:
      - {series: 'master_lead_begun_total{job="registrar", instance="a"}', values: '1 stale 1 stale 1 stale 1 stale 1'}
      - {series: 'registrar_epoch{job="registrar", instance="a"}', values: '1 stale 2 stale 3 stale 4 stale 5'}
    alert_rule_test:
      - eval_time: 10m
        alertname: RegistrarLeaderChangesOften
        exp_alerts:
          - exp_labels: {severity: warning, job: registrar}
            exp_annotations:
              summary: "The lead of registrar changed 4 times within an hour."
              runbook_url: "docs/monitoring.md#registrarleaderchangesoften"

  - name: all masters are down
    interval: 1m
    input_series:
      - {series: 'master_elected{job="registrar", instance="a"}', values: '1x10 stale'}
    alert_rule_test:
      - eval_time: 13m
        alertname: RegistrarNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: registrar}
            exp_annotations:
              summary: "No master of registrar leads: agents are not admitted, and nothing can be changed."
              runbook_url: "docs/runbook.md#no-leader"

  - name: the first backup fails, succeeds late, or is not scheduled
    interval: 1m
    input_series:
      - {series: 'registrar_last_backup_secs{job="failing"}', values: '0x90'}
      - {series: 'registrar_backup_interval_seconds{job="failing"}', values: '3600x90'}
      - {series: 'registrar_last_backup_secs{job="late"}', values: '0x30 1800x60'}
      - {series: 'registrar_backup_interval_seconds{job="late"}', values: '3600x90'}
      - {series: 'registrar_last_backup_secs{job="off"}', values: '0x90'}
      - {series: 'registrar_backup_interval_seconds{job="off"}', values: 'NaN+0x90'}
    alert_rule_test:
      - eval_time: 70m
        alertname: RegistrarBackupMissing
        exp_alerts:
          - exp_labels: {severity: warning, job: failing}
            exp_annotations:
              summary: "Backups of failing are scheduled, but none has succeeded."
              runbook_url: "docs/monitoring.md#registrarbackupmissing"

  - name: standbys that are unfit, down, dropped, restarting or of an earlier release, and a master alone
    interval: 1m
    input_series:
      - {series: 'up{job="unfit", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="unfit", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="unfit", instance="a"}', values: '1x20'}
      - {series: 'up{job="unfit", instance="b"}', values: '1x20'}
      - {series: 'master_elected{job="unfit", instance="b"}', values: '0x20'}
      - {series: 'master_in_order{job="unfit", instance="b"}', values: '0x20'}
      - {series: 'up{job="one-left", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="one-left", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="one-left", instance="a"}', values: '1x20'}
      - {series: 'up{job="one-left", instance="b"}', values: '1x20'}
      - {series: 'master_elected{job="one-left", instance="b"}', values: '0x20'}
      - {series: 'master_in_order{job="one-left", instance="b"}', values: '0x20'}
      - {series: 'up{job="one-left", instance="c"}', values: '1x20'}
      - {series: 'master_elected{job="one-left", instance="c"}', values: '0x20'}
      - {series: 'master_in_order{job="one-left", instance="c"}', values: '1x20'}
      - {series: 'up{job="down", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="down", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="down", instance="a"}', values: '1x20'}
      - {series: 'up{job="down", instance="b"}', values: '0x20'}
      - {series: 'up{job="dropped", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="dropped", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="dropped", instance="a"}', values: '1x20'}
      - {series: 'up{job="dropped", instance="b"}', values: '1x5 stale'}
      - {series: 'master_elected{job="dropped", instance="b"}', values: '0x5 stale'}
      - {series: 'master_in_order{job="dropped", instance="b"}', values: '1x5 stale'}
      - {series: 'up{job="restarting", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="restarting", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="restarting", instance="a"}', values: '1x20'}
      - {series: 'up{job="restarting", instance="b"}', values: '1x20'}
      - {series: 'master_elected{job="restarting", instance="b"}', values: '0x20'}
      - {series: 'master_in_order{job="restarting", instance="b"}', values: '1x17 0x2'}
      - {series: 'up{job="earlier", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="earlier", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="earlier", instance="a"}', values: '1x20'}
      - {series: 'up{job="earlier", instance="b"}', values: '1x20'}
      - {series: 'master_elected{job="earlier", instance="b"}', values: '0x20'}
      - {series: 'up{job="alone", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="alone", instance="a"}', values: '1x20'}
      - {series: 'master_in_order{job="alone", instance="a"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 20m
        alertname: RegistrarStandbyNotInOrder
        exp_alerts:
          - exp_labels: {severity: warning, job: unfit, instance: b}
            exp_annotations:
              summary: "The standby b could not take over. Stop any rollout; 'registrar status' says why."
              runbook_url: "docs/runbook.md#a-master-is-out-of-order"
          - exp_labels: {severity: warning, job: one-left, instance: b}
            exp_annotations:
              summary: "The standby b could not take over. Stop any rollout; 'registrar status' says why."
              runbook_url: "docs/runbook.md#a-master-is-out-of-order"
      - eval_time: 20m
        alertname: RegistrarNoStandby
        exp_alerts:
          - exp_labels: {severity: critical, job: unfit}
            exp_annotations:
              summary: "No standby of unfit could take over. Do not stop the leader; 'registrar status' says why."
              runbook_url: "docs/monitoring.md#registrarnostandby"
          - exp_labels: {severity: critical, job: down}
            exp_annotations:
              summary: "No standby of down could take over. Do not stop the leader; 'registrar status' says why."
              runbook_url: "docs/monitoring.md#registrarnostandby"
          - exp_labels: {severity: critical, job: dropped}
            exp_annotations:
              summary: "No standby of dropped could take over. Do not stop the leader; 'registrar status' says why."
              runbook_url: "docs/monitoring.md#registrarnostandby"

  - name: an instance that never leads is no standby, and no sign that one is wanted
    interval: 1m
    input_series:
      # The second worker is dropped.
      - {series: 'up{job="lost", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="lost", instance="a"}', values: '1x20'}
      - {series: 'up{job="lost", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="lost", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="lost", instance="web"}', values: '1x20'}
      - {series: 'up{job="lost", instance="b"}', values: '1x5 stale'}
      - {series: 'master_elected{job="lost", instance="b"}', values: '0x5 stale'}
      - {series: 'master_never_leads{job="lost", instance="b"}', values: '0x5 stale'}
      # The second worker has never answered.
      - {series: 'up{job="down", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="down", instance="a"}', values: '1x20'}
      - {series: 'up{job="down", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="down", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="down", instance="web"}', values: '1x20'}
      - {series: 'up{job="down", instance="b"}', values: '0x20'}
      # A worker without the gauge stands by.
      - {series: 'up{job="earlier", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="earlier", instance="a"}', values: '1x20'}
      - {series: 'up{job="earlier", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="earlier", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="earlier", instance="web"}', values: '1x20'}
      - {series: 'up{job="earlier", instance="b"}', values: '1x20'}
      - {series: 'master_elected{job="earlier", instance="b"}', values: '0x20'}
      # A second worker stands by.
      - {series: 'up{job="two", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="two", instance="a"}', values: '1x20'}
      - {series: 'up{job="two", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="two", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="two", instance="web"}', values: '1x20'}
      - {series: 'up{job="two", instance="b"}', values: '1x20'}
      - {series: 'master_elected{job="two", instance="b"}', values: '0x20'}
      - {series: 'master_never_leads{job="two", instance="b"}', values: '0x20'}
      # One worker is intended, and web instances fail, come late, or go without an answer.
      - {series: 'up{job="single", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="single", instance="a"}', values: '1x20'}
      - {series: 'up{job="single", instance="web"}', values: '1x8 0x11'}
      - {series: 'master_elected{job="single", instance="web"}', values: '0x8 stale'}
      - {series: 'master_never_leads{job="single", instance="web"}', values: '1x8 stale'}
      - {series: 'up{job="single", instance="late"}', values: '0x8 1x11'}
      - {series: 'master_elected{job="single", instance="late"}', values: '_x9 0x11'}
      - {series: 'master_never_leads{job="single", instance="late"}', values: '_x9 1x11'}
      - {series: 'up{job="single", instance="gone"}', values: '0x8 stale'}
      # A web instance gains the gauge.
      - {series: 'up{job="upgraded", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="upgraded", instance="a"}', values: '1x20'}
      - {series: 'up{job="upgraded", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="upgraded", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="upgraded", instance="web"}', values: '_x9 1x11'}
      # A web instance was allowed to lead for a while.
      - {series: 'up{job="mended", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="mended", instance="a"}', values: '1x20'}
      - {series: 'up{job="mended", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="mended", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="mended", instance="web"}', values: '0x8 1x11'}
      # The upgrade that brings the gauge renames a web instance.
      - {series: 'up{job="renamed", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="renamed", instance="a"}', values: '1x20'}
      - {series: 'master_never_leads{job="renamed", instance="a"}', values: '0x20'}
      - {series: 'up{job="renamed", instance="old"}', values: '1x11 stale'}
      - {series: 'master_elected{job="renamed", instance="old"}', values: '0x11 stale'}
      - {series: 'up{job="renamed", instance="web"}', values: '_x4 1x16'}
      - {series: 'master_elected{job="renamed", instance="web"}', values: '_x4 0x16'}
      - {series: 'master_never_leads{job="renamed", instance="web"}', values: '_x4 1x16'}
      # Throughout a rollout, one web instance or another is still starting.
      - {series: 'up{job="starting", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="starting", instance="a"}', values: '1x20'}
      - {series: 'up{job="starting", instance="web1"}', values: '_x13 0x3 1x3'}
      - {series: 'master_elected{job="starting", instance="web1"}', values: '_x17 0x3'}
      - {series: 'master_never_leads{job="starting", instance="web1"}', values: '_x17 1x3'}
      - {series: 'up{job="starting", instance="web2"}', values: '_x17 0x3'}
      # Where all may lead, a standby counts however briefly it was there.
      - {series: 'up{job="brief", instance="a"}', values: '1x20'}
      - {series: 'master_elected{job="brief", instance="a"}', values: '1x20'}
      - {series: 'up{job="brief", instance="b"}', values: '1x3 stale'}
      - {series: 'master_elected{job="brief", instance="b"}', values: '0x3 stale'}
      # The only worker overlapped with its predecessor.
      - {series: 'up{job="rolled", instance="a"}', values: '_x7 1x13'}
      - {series: 'master_elected{job="rolled", instance="a"}', values: '_x7 0 0 1x11'}
      - {series: 'master_never_leads{job="rolled", instance="a"}', values: '_x7 0x13'}
      - {series: 'up{job="rolled", instance="web"}', values: '1x20'}
      - {series: 'master_elected{job="rolled", instance="web"}', values: '0x20'}
      - {series: 'master_never_leads{job="rolled", instance="web"}', values: '1x20'}
      - {series: 'up{job="rolled", instance="old"}', values: '1x8 stale'}
      - {series: 'master_elected{job="rolled", instance="old"}', values: '1x8 stale'}
      - {series: 'master_never_leads{job="rolled", instance="old"}', values: '0x8 stale'}
    alert_rule_test:
      - eval_time: 20m
        alertname: RegistrarNoStandby
        exp_alerts:
          - exp_labels: {severity: critical, job: lost}
            exp_annotations:
              summary: "No standby of lost could take over. Do not stop the leader; 'registrar status' says why."
              runbook_url: "docs/monitoring.md#registrarnostandby"
          - exp_labels: {severity: critical, job: brief}
            exp_annotations:
              summary: "No standby of brief could take over. Do not stop the leader; 'registrar status' says why."
              runbook_url: "docs/monitoring.md#registrarnostandby"
          - exp_labels: {severity: critical, job: down}
            exp_annotations:
              summary: "No standby of down could take over. Do not stop the leader; 'registrar status' says why."
              runbook_url: "docs/monitoring.md#registrarnostandby"

  - name: overdue records count by how late they are, or by a failure, whoever leads
    interval: 1m
    input_series:
      # Redeployed daily without a second clock: always late by its downtime.
      - {series: 'registrar_overdue_records{job="daily", instance="a", reason="no_second_clock"}', values: '5000x60'}
      - {series: 'registrar_overdue_seconds{job="daily", instance="a", reason="no_second_clock"}', values: '600x60'}
      # Very late after an outage, but only until the leader has caught up.
      - {series: 'registrar_overdue_seconds{job="outage", instance="a", reason="backlog"}', values: '0x29 90000x4 0x25'}
      - {series: 'registrar_overdue_records{job="once", instance="a", reason="removal_fails"}', values: '0x34 1 0x24'}
      - {series: 'registrar_overdue_seconds{job="late", instance="a", reason="clocks_disagree"}', values: '4000+60x60'}
      - {series: 'registrar_overdue_seconds{job="late", instance="b", reason="clocks_disagree"}', values: '_x42 NaN NaN NaN NaN'}
      # Few scrapes find a leader that has counted, and never the same one twice in a row.
      - {series: 'registrar_overdue_seconds{job="short", instance="a", reason="grace"}', values: '5000 stale _x8 NaN 0 NaN stale _x6 6200 stale _x8 NaN 0 NaN stale _x6 7400 stale _x18 8600'}
      - {series: 'registrar_overdue_seconds{job="short", instance="b", reason="grace"}', values: 'NaN stale _x8 5600 stale _x17 0 6800 stale _x17 NaN 8000 stale'}
      - {series: 'registrar_overdue_records{job="fails", instance="a", reason="removal_fails"}', values: '1x60'}
      - {series: 'registrar_overdue_records{job="unreadable", instance="a", reason="stamp_unreadable"}', values: '1x19 stale _x4 1x19 NaN stale _x3 1x10'}
      - {series: 'registrar_overdue_seconds{job="unreadable", instance="a", reason="stamp_unreadable"}', values: '0+60x19 stale _x4 0+60x19 NaN stale _x3 0+60x10'}
    alert_rule_test:
      - eval_time: 20m
        alertname: RegistrarRecordsOverdue
        exp_alerts: []
      - eval_time: 45m
        alertname: RegistrarRecordsOverdue
        exp_alerts:
          - exp_labels: {severity: warning, job: late, reason: clocks_disagree}
            exp_annotations:
              summary: "Records of late do not expire: clocks_disagree. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarrecordsoverdue"
          - exp_labels: {severity: warning, job: short, reason: grace}
            exp_annotations:
              summary: "Records of short do not expire: grace. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarrecordsoverdue"
          - exp_labels: {severity: warning, job: fails, reason: removal_fails}
            exp_annotations:
              summary: "Records of fails do not expire: removal_fails. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarrecordsoverdue"
          - exp_labels: {severity: warning, job: unreadable, reason: stamp_unreadable}
            exp_annotations:
              summary: "Records of unreadable do not expire: stamp_unreadable. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarrecordsoverdue"

  - name: voters that are up have no connection
    interval: 1m
    input_series:
      # Two followers reach only the leader.
      - {series: 'registrar_storage_log_recovered{job="cut", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="cut", instance="a"}', values: '0x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="cut", instance="a"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="cut", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="cut", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="cut", instance="b"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="cut", instance="c"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="cut", instance="c"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="cut", instance="c"}', values: '3x20'}
      # The same, and only one of the three has the gauge.
      - {series: 'registrar_storage_log_recovered{job="mixed", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_recovered{job="mixed", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="mixed", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="mixed", instance="b"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="mixed", instance="c"}', values: '1x20'}
      # One of five is down, and b misses another.
      - {series: 'registrar_storage_log_recovered{job="five", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="five", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="five", instance="a"}', values: '5x20'}
      - {series: 'registrar_storage_log_recovered{job="five", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="five", instance="b"}', values: '2x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="five", instance="b"}', values: '5x20'}
      - {series: 'registrar_storage_log_recovered{job="five", instance="c"}', values: '1x20'}
      - {series: 'registrar_storage_log_recovered{job="five", instance="d"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 4m
        alertname: RegistrarVotersUnconnected
        exp_alerts: []
      - eval_time: 6m
        alertname: RegistrarVotersUnconnected
        exp_alerts:
          - exp_labels: {severity: critical, job: cut, instance: b}
            exp_annotations:
              summary: "The master b has no connection to a voter that is up. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarvotersunconnected"
          - exp_labels: {severity: critical, job: cut, instance: c}
            exp_annotations:
              summary: "The master c has no connection to a voter that is up. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarvotersunconnected"
          - exp_labels: {severity: critical, job: mixed, instance: b}
            exp_annotations:
              summary: "The master b has no connection to a voter that is up. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarvotersunconnected"
          - exp_labels: {severity: critical, job: five, instance: b}
            exp_annotations:
              summary: "The master b has no connection to a voter that is up. 'registrar status' says which."
              runbook_url: "docs/monitoring.md#registrarvotersunconnected"

  - name: the voters without a connection are not up
    interval: 1m
    input_series:
      # One is down, and a learner does not stand in for it.
      - {series: 'registrar_storage_log_recovered{job="down", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="down", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="down", instance="a"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="down", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="down", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="down", instance="b"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="down", instance="c"}', values: '1 stale'}
      - {series: 'registrar_storage_log_recovered{job="down", instance="d"}', values: '0x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="down", instance="d"}', values: '0x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="down", instance="d"}', values: '3x20'}
      # The last sample of one that is down lingers.
      - {series: 'registrar_storage_log_recovered{job="lingers", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="lingers", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="lingers", instance="a"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="lingers", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_recovered{job="lingers", instance="c"}', values: '1x20'}
      - {series: 'up{job="lingers", instance="c"}', values: '0x20'}
      # A removed member still takes itself for a voter.
      - {series: 'registrar_storage_log_recovered{job="removed", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="removed", instance="a"}', values: '0x20'}
      - {series: 'registrar_storage_log_ensemble_size{job="removed", instance="a"}', values: '2x20'}
      - {series: 'registrar_storage_log_recovered{job="removed", instance="b"}', values: '1x20'}
      - {series: 'registrar_storage_log_recovered{job="removed", instance="c"}', values: '1x20'}
      # Slow restarts in turn; each return is scraped before the others show it.
      - {series: 'registrar_storage_log_recovered{job="rolling", instance="a"}', values: '1x20'}
      - {series: 'registrar_storage_log_unconnected_voters{job="rolling", instance="a"}', values: '0 1x16 0x2'}
      - {series: 'registrar_storage_log_ensemble_size{job="rolling", instance="a"}', values: '3x20'}
      - {series: 'registrar_storage_log_recovered{job="rolling", instance="b"}', values: '1 stale _x6 1x12'}
      - {series: 'registrar_storage_log_recovered{job="rolling", instance="c"}', values: '1x8 stale _x7 1x3'}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="RegistrarVotersUnconnected", alertstate="firing"}[20m])
        eval_time: 20m
        exp_samples: []
