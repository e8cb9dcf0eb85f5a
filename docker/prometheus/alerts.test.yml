# Which alerts fire, and which do not. Run: promtool test rules docker/prometheus/alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 5s
tests:
  - name: a cluster without a leader
    interval: 5s
    input_series:
      - {series: 'quorate_serving{instance="a"}', values: "1x3 0x20"}
      - {series: 'quorate_serving{instance="b"}', values: "0x23"}
    alert_rule_test:
      - {eval_time: 90s, alertname: LeaderMissing, exp_alerts: []}
      - eval_time: 95s
        alertname: LeaderMissing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#leadermissing"
              summary: no node accepts writes
              description: "Start or reconnect the missing nodes. With FAILOVER=manual, promote one."
  # The old leader a is scraped just after the switchover, and the new leader b just before its end.
  - name: a switchover between scrapes once a minute, seen as no leader
    interval: 5s
    input_series:
      - {series: 'quorate_serving{instance="a"}', values: "1 _x11 0 _x11 0 _x11 0"}
      - {series: 'quorate_serving{instance="b"}', values: "_ 0 _x11 0 _x11 1 _x11 1"}
    promql_expr_test:
      - &no-alert {expr: 'count_over_time(ALERTS{alertstate="firing"}[4m])', eval_time: 4m, exp_samples: []}
  - name: a switchover between scrapes once a minute, seen as two leaders and a follower that is not connected yet
    interval: 5s
    input_series:
      - {series: 'quorate_serving{instance="a"}', values: "1 _x11 1 _x12 0 _x11 0"}
      - {series: 'quorate_serving{instance="b"}', values: "0 _x11 1 _x11 1 _x11 1"}
      - {series: 'quorate_follower_connected{instance="b", follower="a"}', values: "_x12 0 _x11 1 _x11 1"}
    promql_expr_test: [*no-alert]
  - name: a member that stays missing under two leaders
    interval: 1m
    input_series:
      - {series: 'quorate_serving{instance="a"}', values: "1x2 0x5"}
      - {series: 'quorate_serving{instance="b"}', values: "0x2 1x5"}
      - {series: 'quorate_follower_connected{instance="a", follower="c"}', values: "0x8"}
      - {series: 'quorate_follower_connected{instance="b", follower="c"}', values: "0x8"}
      - {series: 'quorate_follower_connected{instance="b", follower="a"}', values: "1x8"}
    alert_rule_test:
      - {eval_time: 4m, alertname: MemberMissing, exp_alerts: []}
      - eval_time: 6m
        alertname: MemberMissing
        exp_alerts:
          - exp_labels: {severity: warning, follower: c}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#membermissing"
              summary: c is still a member, and counts as failed
              description: Start or repair it. If it is gone for good, as after kubectl scale, run quorate members --remove http://c, or helm upgrade with the new replicaCount.
  - name: a lagging follower, and stale metrics from a former leader
    interval: 5s
    input_series:
      - {series: 'quorate_serving{instance="a"}', values: "1x40"}
      - {series: 'quorate_serving{instance="b"}', values: "0x40"}
      - {series: 'quorate_follower_lag_seconds{instance="a", follower="c"}', values: "0+5x40"}
      - {series: 'quorate_follower_lag_seconds{instance="b", follower="d"}', values: "100x40"}
    alert_rule_test:
      - {eval_time: 10s, alertname: FollowerLags, exp_alerts: []}
      - eval_time: 100s
        alertname: FollowerLags
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, follower: c}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#followerlags"
              summary: "c is 1m 40s behind its leader"
  - name: no failure tolerated by three nodes (a), two nodes (b) and nodes in memory (c); one by three nodes (d)
    interval: 5s
    input_series:
      - {series: 'quorate_failures_tolerated{instance="a"}', values: "0x100"}
      - {series: 'quorate_log_bytes{instance="a"}', values: "1000x100"}
      - {series: 'quorate_follower_connected{instance="a", follower="f1"}', values: "1x100"}
      - {series: 'quorate_follower_connected{instance="a", follower="f2"}', values: "0x100"}
      - {series: 'quorate_failures_tolerated{instance="b"}', values: "0x100"}
      - {series: 'quorate_log_bytes{instance="b"}', values: "1000x100"}
      - {series: 'quorate_follower_connected{instance="b", follower="f1"}', values: "1x100"}
      - {series: 'quorate_failures_tolerated{instance="c"}', values: "0x100"}
      - {series: 'quorate_follower_connected{instance="c", follower="f1"}', values: "1x100"}
      - {series: 'quorate_follower_connected{instance="c", follower="f2"}', values: "1x100"}
      - {series: 'quorate_failures_tolerated{instance="d"}', values: "1x100"}
      - {series: 'quorate_log_bytes{instance="d"}', values: "1000x100"}
      - {series: 'quorate_follower_connected{instance="d", follower="f1"}', values: "1x100"}
      - {series: 'quorate_follower_connected{instance="d", follower="f2"}', values: "1x100"}
    alert_rule_test:
      - {eval_time: 120s, alertname: NoFailureTolerated, exp_alerts: []}
      - eval_time: 400s
        alertname: NoFailureTolerated
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#nofailuretolerated"
              summary: "one more failure can stop writes; /v1/status of a says why"
  - name: damaged files on one of two nodes
    interval: 5s
    input_series:
      - {series: 'quorate_damaged_directories{instance="a"}', values: "1x40"}
      - {series: 'quorate_damaged_directories{instance="b"}', values: "0x40"}
    alert_rule_test:
      - eval_time: 120s
        alertname: DamagedFiles
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#damagedfiles"
              summary: "a has set damaged files aside; check its disk"
  - name: a replica that differs
    interval: 5s
    input_series:
      - {series: 'quorate_problem{instance="a", kind="replica_differs"}', values: "1x20"}
      - {series: 'quorate_problem{instance="b", kind="replica_differs"}', values: "0x20"}
    alert_rule_test:
      - eval_time: 60s
        alertname: ReplicaDiffers
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#replicadiffers"
              summary: "a reports that replicas differ; its status names the node"
  - name: refused writes, and client errors
    interval: 5s
    input_series:
      - {series: 'quorate_refusals_total{request="write", reason="disk_full"}', values: "0+5x60"}
      - {series: 'quorate_refusals_total{request="write", reason="bad_request"}', values: "0+5x60"}
      - {series: 'quorate_log_room_bytes{instance="a"}', values: "0x40"}
      - {series: 'quorate_log_room_bytes{instance="b"}', values: "70000x40"}
    alert_rule_test:
      - eval_time: 240s
        alertname: WritesRefused
        exp_alerts:
          - exp_labels: {severity: warning, reason: disk_full}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#writesrefused"
              summary: "writes are refused: disk_full, 1 a second"
      - eval_time: 120s
        alertname: LogDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#logdiskfull"
              summary: "the log disk of a is full"
  - name: a disk that stays nearly full, and one that a temporary file fills
    interval: 5s
    input_series:
      - {series: 'quorate_problem{instance="a", kind="disk_nearly_full"}', values: "1x30"}
      - {series: 'quorate_problem{instance="b", kind="disk_nearly_full"}', values: "0x20 1x5 0x3"}
    alert_rule_test:
      - eval_time: 120s
        alertname: LogDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#logdisknearlyfull"
              summary: "the log disk of a is nearly full"
              description: Free space on the disk, or enlarge it.
  - name: a disk that stays slow, and a single slow fsync
    interval: 5s
    input_series:
      - {series: 'quorate_problem{instance="a", kind="disk_slow"}', values: "1x20"}
      - {series: 'quorate_problem{instance="b", kind="disk_slow"}', values: "0x10 1 1 0x7"}
    alert_rule_test:
      - eval_time: 60s
        alertname: LogDiskSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#logdiskslow"
              summary: "the log disk of a is slow"
              description: Check the disk and what else uses it, or replace it.
  - name: one write in ten without its quorum, held back for long, over a slow disk
    interval: 5s
    input_series:
      - {series: 'quorate_writes_total{outcome="confirmed"}', values: "0+90x100"}
      - {series: 'quorate_writes_total{outcome="unconfirmed"}', values: "0+10x100"}
      - {series: 'quorate_serving{instance="a"}', values: "1x100"}
      - {series: 'quorate_confirmation_lag_seconds{instance="a"}', values: "0+5x100"}
      - {series: 'quorate_log_force_seconds_bucket{instance="a", le="0.1"}', values: "0+90x100"}
      - {series: 'quorate_log_force_seconds_bucket{instance="a", le="0.25"}', values: "0+100x100"}
      - {series: 'quorate_log_force_seconds_bucket{instance="a", le="+Inf"}', values: "0+100x100"}
    alert_rule_test:
      - eval_time: 400s
        alertname: WritesTimeOut
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#writestimeout"
              summary: more than one write in a hundred ends without its quorum
      - eval_time: 120s
        alertname: PendingHeldBack
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#pendingheldback"
              summary: "the oldest write without its quorum is 2m 0s old; held_back_by in /v1/status names it"
      - eval_time: 400s
        alertname: DiskForceSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#diskforceslow"
              summary: "one fsync in a hundred on a takes more than 0.1 s"
  - name: an expiring certificate, unusable credential files, and token guessing
    interval: 5s
    input_series:
      - {series: 'quorate_certificate_days_left{instance="a"}', values: "13x100"}
      - {series: 'quorate_certificate_days_left{instance="b"}', values: "14x100"}
      - {series: 'quorate_credentials_stale{instance="a", files="AUTH_FILE"}', values: "1x100"}
      - {series: 'quorate_credentials_stale{instance="b", files="AUTH_FILE"}', values: "0x100"}
      - {series: 'quorate_refusals_total{instance="a", request="other", reason="unauthenticated"}', values: "0+10x100"}
      - {series: 'quorate_refusals_total{instance="b", request="other", reason="unauthenticated"}', values: "0+1x100"}
    alert_rule_test:
      - eval_time: 400s
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#certificateexpires"
              summary: "the certificate of a expires in 13 days"
      - eval_time: 400s
        alertname: CredentialsStale
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, files: AUTH_FILE}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#credentialsstale"
              summary: "a cannot reload AUTH_FILE; its /v1/status says why"
      - eval_time: 400s
        alertname: LoginsRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#loginsrefused"
              summary: "a refuses 2 requests a second without valid credentials"
  - name: a heap full of live objects, and one full of garbage
    interval: 5s
    input_series:
      - {series: 'jvm_memory_pool_collection_used_bytes{job="quorate", instance="a", pool="Tenured Gen"}', values: "95x100"}
      - {series: 'jvm_memory_pool_collection_max_bytes{job="quorate", instance="a", pool="Tenured Gen"}', values: "100x100"}
      - {series: 'jvm_memory_pool_collection_used_bytes{job="quorate", instance="b", pool="Tenured Gen"}', values: "20x100"}
      - {series: 'jvm_memory_pool_collection_max_bytes{job="quorate", instance="b", pool="Tenured Gen"}', values: "100x100"}
      - {series: 'jvm_memory_pool_collection_used_bytes{job="quorate", instance="b", pool="Survivor Space"}', values: "10x100"}
      - {series: 'jvm_memory_pool_collection_max_bytes{job="quorate", instance="b", pool="Survivor Space"}', values: "10x100"}
      - {series: 'jvm_memory_used_bytes{job="quorate", instance="b", area="heap"}', values: "109x100"}
      - {series: 'jvm_memory_max_bytes{job="quorate", instance="b", area="heap"}', values: "110x100"}
    alert_rule_test:
      - eval_time: 400s
        alertname: HeapNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#heapnearlyfull"
              summary: "the heap of a is nearly full: 95% of it was live after its last full collection"
  - name: watches near the limit, below it, in a short burst, and turned off
    interval: 5s
    input_series:
      - {series: 'quorate_watchers{instance="a"}', values: "800x100"}
      - {series: 'quorate_watchers_limit{instance="a"}', values: "1000x100"}
      - {series: 'quorate_watchers{instance="b"}', values: "1599x100"}
      - {series: 'quorate_watchers_limit{instance="b"}', values: "2000x100"}
      - {series: 'quorate_watchers{instance="c"}', values: "10x60 1000x39"}
      - {series: 'quorate_watchers_limit{instance="c"}', values: "1000x100"}
      - {series: 'quorate_watchers{instance="d"}', values: "0x100"}
      - {series: 'quorate_watchers_limit{instance="d"}', values: "0x100"}
    alert_rule_test:
      - eval_time: 400s
        alertname: WatchesNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#watchesnearlimit"
              summary: "the open watches of a are at 80% of its limit"
              description: Close unused watches, spread them over the nodes, or raise MAX_WATCHES.
  - name: a backup that outlasts a failover, then stops, after which both nodes restart
    interval: 1m
    input_series:
      - {series: 'quorate_backup_timestamp_seconds{instance="a"}', values: "0+60x3 180x10 0x10"}
      - {series: 'quorate_backup_timestamp_seconds{instance="b"}', values: "0x3 240+60x6 600x3 0x10"}
    alert_rule_test:
      - {eval_time: 11m, alertname: BackupBehind, exp_alerts: []}
      - eval_time: 20m
        alertname: BackupBehind
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook: "docs/operate/monitoring.md#backupbehind"
              summary: the continuous backup is 10m 0s behind
