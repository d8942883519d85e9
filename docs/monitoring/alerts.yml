# Alerts for the nodes of a Lockstep cluster. docs/MONITORING.md says what each metric means.
groups:
  - name: lockstep
    rules:
      - alert: LockstepNodeDown
        expr: up{job="lockstep"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer. The others go on as long as they are a majority."
          action: "Look at the process and its log; start it again."
      - alert: LockstepNoLeader
        # Nodes that are all down have no sample of lockstep_leader.
        expr: (max by (cluster) (lockstep_leader) or max by (cluster) (up{job="lockstep"})) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No node leads {{ $labels.cluster }}: nothing can be written."
          action: "A majority of the nodes must run and reach each other at their ports for nodes."
      - alert: LockstepDatabaseHasNoLeader
        expr: max by (cluster, database) (lockstep_database_leader{database!=""}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No node leads the database {{ $labels.database }}: nothing can be written to it."
          action: "A majority of its nodes must run; lockstep status names them."
      - alert: LockstepDatabaseClosed
        expr: lockstep_database_up{database!=""} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot open the database {{ $labels.database }}."
          action: "lockstep status says why."
      - alert: LockstepDatabaseTimeStandsStill
        expr: min by (cluster, database) (lockstep_database_clock_ahead_seconds{database!=""}) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The time of the database {{ $labels.database }} is {{ $value }} s ahead of all clocks, and stands still."
          action: "A write came while a clock was wrong. lockstep reset-clock --database puts it right."
      - alert: LockstepUnknown
        expr: absent(up{job="lockstep"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus knows no node of Lockstep."
          action: "See that there are nodes, and that Prometheus finds them under the job lockstep."
      - alert: LockstepOutOfService
        expr: lockstep_fault == 1 and lockstep_rebuilding == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not serve the database."
          action: "lockstep status says why; docs/OPERATIONS.md what to do."
      - alert: LockstepRebuilding
        expr: lockstep_rebuilding == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has been taking its state from another node for an hour."
          action: "The value rebuild of lockstep status says how far it is, or what it lacks."
      - alert: LockstepReplicasDiffer
        expr: increase(lockstep_rebuilds_total[1d]) > 0 or lockstep_digests_undecided == 1
        labels: {severity: warning}
        annotations:
          summary: "The state of {{ $labels.instance }} was found to differ, or its file to be damaged."
          action: "It heals by itself; look for the reason in the node's log, and test its disk and memory."
      - alert: LockstepLeaderDiverged
        expr: lockstep_divergence_leader == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} diverged while it led: acknowledged writes may be missing."
          action: "Compare its condemned state with the cluster, as docs/OPERATIONS.md says."
      - alert: LockstepDiskFull
        expr: lockstep_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes, because its disk has no room."
          action: "Make room, or enlarge the disk. Nothing is lost, and it goes on by itself."
      - alert: LockstepDiskFillsUp
        expr: predict_linear(lockstep_disk_free_bytes[6h], 24 * 3600) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a day."
          action: "Make room, or enlarge the disk."
      - alert: LockstepLags
        expr: lockstep_log_committed_index - lockstep_log_applied_index > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not keep up with applying the log."
          action: "Compare lockstep_apply_batch_seconds_max of the nodes: is this one's disk slower?"
      - alert: LockstepSnapshotsFail
        expr: increase(lockstep_snapshots_failed_total[6h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot take snapshots, so that its log grows."
          action: "snapshot.failure in lockstep status says why; most often there is no room."
      - alert: LockstepDoesNotArchive
        expr: lockstep_archive_failing == 1 or lockstep_archive_lag_seconds > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not archive: later moments cannot be restored from its archive."
          action: "archive.failure in lockstep status says why; most often the archive's disk is full or gone."
      - alert: LockstepSlowCommits
        expr: histogram_quantile(0.99, sum by (le, cluster) (rate(lockstep_write_consensus_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One write in a hundred waits for more than 250 ms until a majority has it."
          action: "lockstep doctor measures a node's disk."
      - alert: LockstepRefusesWork
        expr: sum by (instance, sqlstate) (rate(lockstep_requests_failed_total{sqlstate=~"53.*"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses work with {{ $labels.sqlstate }}: it is at a limit."
          action: "docs/LIMITS.md has the limit of each SQLSTATE."
      - alert: LockstepManyConflicts
        expr: sum by (instance) (rate(lockstep_conflicts_total[10m])) > 0.1 * sum by (instance) (rate(lockstep_transactions_certified_total[10m])) + 0.1
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "One transaction in ten ends with 40001."
          action: "Keep transactions short; docs/TRANSACTIONS.md says how to avoid conflicts."
      - alert: LockstepClocksDiffer
        expr: |
          max by (cluster) (lockstep_time_seconds - timestamp(lockstep_time_seconds))
            - min by (cluster) (lockstep_time_seconds - timestamp(lockstep_time_seconds)) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of the nodes of {{ $labels.cluster }} differ by {{ $value }} s."
          action: "Every node needs NTP; lockstep status names the clock that is wrong."
      - alert: LockstepTimeStandsStill
        expr: min by (cluster) (lockstep_clock_ahead_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The time of the database of {{ $labels.cluster }} is {{ $value }} s ahead of all clocks, and stands still."
          action: "A write came while a clock was wrong. lockstep reset-clock puts it right."
