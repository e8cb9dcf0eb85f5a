# Alert rules. Keep each expression on one line: a test reads them.
# A rate needs two scrapes, so its range is 2.5 times the longest interval, 1m. Its "for" is longer, to ignore one burst.
# Nodes are scraped at different moments, so their samples can disagree about the leader for one interval. A rule that
# a switchover would trigger therefore waits 75s.
groups:
  - name: quorate
    rules:
      - alert: NodeDown
        expr: up{job="quorate"} == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#nodedown"
          summary: "{{ $labels.instance }} does not respond to /metrics"
      - alert: LeaderMissing
        expr: sum(quorate_serving) == 0 or absent(quorate_serving)
        for: 75s
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#leadermissing"
          summary: no node accepts writes
          description: "Start or reconnect the missing nodes. With FAILOVER=manual, promote one."
      - alert: SeveralLeaders
        expr: sum(quorate_serving) > 1
        for: 75s
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#severalleaders"
          summary: "{{ $value }} nodes claim to accept writes; all but the newest are cut off from their followers"
      - alert: LeadershipUnclean
        expr: quorate_unclean * on(instance) quorate_serving == 1 and on(instance) quorate_log_bytes
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#leadershipunclean"
          summary: "{{ $labels.instance }} leads after a forced promotion: confirmed writes may be lost"
      - alert: FollowerNotConnected
        expr: quorate_follower_connected == 0 and on(instance) quorate_serving == 1
        for: 75s
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#followernotconnected"
          summary: "{{ $labels.follower }} is excluded from write quorums; the leader's /v1/status says why"
      - alert: MemberMissing
        expr: max by (follower) (quorate_follower_connected and on(instance) quorate_serving == 1) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#membermissing"
          summary: "{{ $labels.follower }} is still a member, and counts as failed"
          description: "Start or repair it. If it is gone for good, as after kubectl scale, run quorate members --remove http://{{ $labels.follower }}, or helm upgrade with the new replicaCount."
      - alert: NoFailureTolerated
        expr: quorate_failures_tolerated == 0 and on(instance) quorate_log_bytes and on(instance) count by (instance) (quorate_follower_connected) >= 2
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#nofailuretolerated"
          summary: "one more failure can stop writes; /v1/status of {{ $labels.instance }} says why"
      - alert: FollowerLags
        expr: quorate_follower_lag_seconds > 10 and on(instance) quorate_serving == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#followerlags"
          summary: "{{ $labels.follower }} is {{ $value | humanizeDuration }} behind its leader"
      - alert: WritesWaitForFollowers
        expr: quorate_problem{kind="followers_lag"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#writeswaitforfollowers"
          summary: "the followers of {{ $labels.instance }} lag behind its clients, so writes wait"
          description: Reduce the load. If the leader's own network or CPU is the slow part, move the leadership with switchover.
      - alert: WritesRefused
        expr: sum by (reason) (rate(quorate_refusals_total{request="write", reason=~"too_many_waiting|too_few_connected|store_full|disk_full|bodies_full|answers_full|not_leading|no_lease|not_level|condition_uncertain|unavailable"}[150s])) > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#writesrefused"
          summary: "writes are refused: {{ $labels.reason }}, {{ $value | humanize }} a second"
      # If nearly all writes end within 0.1 s, a client has chosen too short a timeout.
      - alert: WritesTimeOut
        expr: sum(rate(quorate_writes_total{outcome=~"unconfirmed|unknown"}[150s])) > 0.01 * sum(rate(quorate_writes_total[150s])) unless (sum(rate(quorate_write_duration_seconds_bucket{le="0.1"}[150s])) > 0.99 * sum(rate(quorate_write_duration_seconds_count[150s])) unless sum(rate(quorate_writes_total{outcome="unknown"}[150s])) > 0)
        for: 3m
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#writestimeout"
          summary: more than one write in a hundred ends without its quorum
      - alert: PendingHeldBack
        expr: quorate_confirmation_lag_seconds > 30 and on(instance) quorate_serving == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#pendingheldback"
          summary: "the oldest write without its quorum is {{ $value | humanizeDuration }} old; held_back_by in /v1/status names it"
      - alert: DiskForceSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(quorate_log_force_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#diskforceslow"
          summary: "one fsync in a hundred on {{ $labels.instance }} takes more than 0.1 s"
      - alert: DamagedFiles
        expr: quorate_damaged_directories > 0
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#damagedfiles"
          summary: "{{ $labels.instance }} has set damaged files aside; check its disk"
      - alert: WritesRolledBack
        expr: max without (kind) (quorate_problem{kind="writes_rolled_back"}) == 1
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#writesrolledback"
          summary: "{{ $labels.instance }} has writes that the cluster has lost"
          description: Review the rollback file in its DATA_DIR, apply it with quorate import, then remove it.
      - alert: LogDiskNearlyFull
        expr: max without (kind) (quorate_problem{kind="disk_nearly_full"}) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#logdisknearlyfull"
          summary: "the log disk of {{ $labels.instance }} is nearly full"
          description: Free space on the disk, or enlarge it.
      - alert: LogDiskFull
        expr: max without (kind) (quorate_problem{kind="disk_full"}) == 1 or quorate_log_room_bytes == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#logdiskfull"
          summary: "the log disk of {{ $labels.instance }} is full"
      - alert: ReplicaDiffers
        expr: max without (kind) (quorate_problem{kind="replica_differs"}) == 1
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#replicadiffers"
          summary: "{{ $labels.instance }} reports that replicas differ; its status names the node"
      - alert: ReplicasNotCompared
        expr: time() - quorate_last_agreement_timestamp_seconds > 86400 and quorate_uptime_seconds > 86400 and on(instance) quorate_follower_connected
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#replicasnotcompared"
          summary: "{{ $labels.instance }} has not found all replicas equal for a day; see comparison_reason in its status"
      - alert: LogDiskSlow
        expr: max without (kind) (quorate_problem{kind="disk_slow"}) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#logdiskslow"
          summary: "the log disk of {{ $labels.instance }} is slow"
          description: Check the disk and what else uses it, or replace it.
      - alert: StoreNearlyFull
        expr: quorate_problem{kind="store_nearly_full"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#storenearlyfull"
          summary: "the store of {{ $labels.instance }} has reached 80 % of its limit"
          description: Delete keys, or give all nodes more heap or MAX_STORE_BYTES.
      - alert: WatchesNearLimit
        expr: quorate_watchers / quorate_watchers_limit >= 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#watchesnearlimit"
          summary: "the open watches of {{ $labels.instance }} are at {{ $value | humanizePercentage }} of its limit"
          description: Close unused watches, spread them over the nodes, or raise MAX_WATCHES.
      - alert: WritesBlocked
        expr: quorate_problem{kind=~"too_few_followers|too_few_zones|store_full|writes_stalled|too_many_writes|idempotency_keys_full"} == 1 and on(instance) quorate_serving == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook: "docs/operate/monitoring.md#writesblocked"
          summary: "{{ $labels.instance }} cannot confirm all writes: {{ $labels.kind }}; quorate status has the remedy"
      - alert: NodeNotReady
        expr: quorate_problem{kind=~"no_leader|lease_expired|not_following|removed|files_deleted"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#nodenotready"
          summary: "{{ $labels.instance }} is not ready: {{ $labels.kind }}; its /readyz has the remedy"
      # Only a node that has led gets reports, and a restart forgets them. 0 means that there was none.
      - alert: BackupBehind
        expr: time() - (max(max_over_time(quorate_backup_timestamp_seconds[1d])) > 0) > 120
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#backupbehind"
          summary: "the continuous backup is {{ $value | humanizeDuration }} behind"
      - alert: CertificateExpires
        expr: quorate_certificate_days_left < 14
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#certificateexpires"
          summary: "the certificate of {{ $labels.instance }} expires in {{ $value }} days"
      - alert: CredentialsStale
        expr: quorate_credentials_stale == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#credentialsstale"
          summary: "{{ $labels.instance }} cannot reload {{ $labels.files }}; its /v1/status says why"
      - alert: LoginsRefused
        expr: sum by (instance) (rate(quorate_refusals_total{reason="unauthenticated"}[150s])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#loginsrefused"
          summary: "{{ $labels.instance }} refuses {{ $value | humanize }} requests a second without valid credentials"
      - alert: HeapNearlyFull
        expr: max by (instance) (jvm_memory_pool_collection_used_bytes{job="quorate", pool=~".*(Old|Tenured).*"} / jvm_memory_pool_collection_max_bytes) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook: "docs/operate/monitoring.md#heapnearlyfull"
          summary: "the heap of {{ $labels.instance }} is nearly full: {{ $value | humanizePercentage }} of it was live after its last full collection"
