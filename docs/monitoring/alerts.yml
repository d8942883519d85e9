# Alerts for the nodes of a Lockstep cluster. docs/operations/MONITORING.md says what each metric means.
# The annotation "runbook" is a page of the archive.
# Each node reports the problems of the whole cluster, so the rules merge their samples.
# After "or on" follow a node's own metrics. They work while that list is unknown.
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
          runbook: docs/operations/runbooks/NODE-DOWN.md
      - alert: LockstepNoLeader
        # A node that is cut off sees no leader, and nodes that are all down report nothing.
        expr: |
          (max by (cluster) (lockstep_problem{kind=~"no-leader|no-majority", database=""})
            unless max by (cluster) (lockstep_leader) == 1)
          or on (cluster) (max by (cluster) (lockstep_leader) or max by (cluster) (up{job="lockstep"})) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No node leads {{ $labels.cluster }}: nothing can be written."
          action: "A majority of the nodes must run and reach each other at their ports for nodes."
          runbook: docs/operations/runbooks/NO-LEADER.md
      - alert: LockstepDatabaseHasNoLeader
        expr: |
          (max by (cluster, database) (lockstep_problem{kind=~"no-leader|no-majority", database!=""})
            unless max by (cluster, database) (lockstep_database_leader) == 1)
          or on (cluster, database) max by (cluster, database) (lockstep_database_leader{database!=""}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No node leads the database {{ $labels.database }}: nothing can be written to it."
          action: "A majority of its nodes must run; lockstep status names them."
          runbook: docs/operations/runbooks/NO-LEADER.md
      - alert: LockstepDatabaseClosed
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind=~"copy-closed|copy-damaged"})
            or on (cluster, database) lockstep_database_up{database!=""} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The copy of {{ or $labels.database \"the first database\" }} on {{ or $labels.node $labels.instance }} is closed or damaged."
          action: "lockstep status says why."
          runbook: docs/operations/runbooks/NODE-DOWN.md#a-node-has-lost-its-log
      - alert: LockstepDatabaseTimeStandsStill
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="time-ahead", database!=""})
            or on (cluster, database) min by (cluster, database) (lockstep_database_clock_ahead_seconds{database!=""}) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The time of the database {{ $labels.database }} is ahead of all clocks, and stands still."
          action: "A write came while a clock was wrong. lockstep reset-clock --database puts it right."
          runbook: docs/operations/runbooks/WRONG-CLOCK.md
      - alert: LockstepUnknown
        expr: absent(up{job="lockstep"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus knows no node of Lockstep."
          action: "See that there are nodes, and that Prometheus finds them under the job lockstep."
      - alert: LockstepOutOfService
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind=~"copy-out-of-service|copies-differ"})
            or on (cluster, database) (lockstep_fault == 1 and lockstep_rebuilding == 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} does not serve the database."
          action: "lockstep status says why."
          runbook: docs/operations/OPERATIONS.md#when-something-is-wrong
      - alert: LockstepRebuilding
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="copy-repairing"})
            or on (cluster, database) lockstep_rebuilding == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} has been taking its state from another node for an hour."
          action: "lockstep status says how far it is, or what it waits for."
          runbook: docs/operations/runbooks/NODE-DOWN.md#a-node-has-lost-its-log
      - alert: LockstepReplicasDiffer
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="copy-diverged"})
            or increase(lockstep_rebuilds_total[1d]) > 0 or lockstep_digests_undecided == 1
        labels: {severity: warning}
        annotations:
          summary: "The state of {{ or $labels.node $labels.instance }} was found to differ, or its file to be damaged."
          action: "It heals by itself; look for the reason in the node's log, and test its disk and memory."
          runbook: docs/operations/runbooks/NODES-DIFFER.md
      - alert: LockstepLeaderDiverged
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="writes-at-risk"})
            or on (cluster, database) lockstep_divergence_leader == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} has set aside a copy that may hold acknowledged writes which the others lack."
          action: "Compare that copy with the cluster, and repeat the writes that are missing."
          runbook: docs/operations/runbooks/NODES-DIFFER.md#examine-a-diverged-node
      - alert: LockstepDiskFull
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="disk-full"})
            or on (cluster) lockstep_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} refuses writes, because its disk has no room."
          action: "Make room, or enlarge the disk. Nothing is lost, and it goes on by itself."
          runbook: docs/operations/runbooks/DISK-FULL.md
      - alert: LockstepDiskFails
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="disk-failing"})
            or on (cluster) lockstep_disk_failing == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ or $labels.node $labels.instance }} hangs, is very slow, or returns errors."
          action: "Check the disk, and stop no other node. It goes on by itself when the disk works."
          runbook: docs/operations/runbooks/DISK-FAILS.md
      - alert: LockstepDiskFillsUp
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="disk-low"})
            or predict_linear(lockstep_disk_free_bytes[6h], 24 * 3600) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ or $labels.node $labels.instance }} is low, or will be full within a day."
          action: "Make room, or enlarge the disk."
          runbook: docs/operations/runbooks/DISK-FULL.md
      - alert: LockstepLags
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="copy-lagging"})
            or on (cluster, database) lockstep_log_committed_index - lockstep_log_applied_index > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} does not keep up with applying the log."
          action: "Compare lockstep_apply_batch_seconds_max of the nodes: is this one's disk slower?"
      - alert: LockstepSnapshotsFail
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="snapshot-failing"})
            or on (cluster, database) (increase(lockstep_snapshots_failed_total[6h]) > 0 unless on (instance) lockstep_problems)
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} cannot take or receive snapshots."
          action: "lockstep status says why; most often there is no room."
      - alert: LockstepDoesNotArchive
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind=~"archive-failing|archive-late"})
            or on (cluster, database) (lockstep_archive_failing == 1 or lockstep_archive_lag_seconds > 60)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.node $labels.instance }} does not archive: later moments cannot be restored from its archive."
          action: "lockstep status says why; most often the archive's disk is full or gone."
          runbook: docs/operations/runbooks/ARCHIVE-FAILS.md
      - alert: LockstepSlowCommits
        expr: histogram_quantile(0.99, sum by (le, cluster) (rate(lockstep_write_consensus_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One write in a hundred waits for more than 250 ms until a majority has it."
          action: "lockstep doctor measures a node's disk."
          runbook: docs/operations/runbooks/SLOW-QUERY.md#everything-is-slow
      - alert: LockstepRefusesWork
        expr: sum by (instance, sqlstate) (rate(lockstep_requests_failed_total{sqlstate=~"53.*"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses work with {{ $labels.sqlstate }}: it is at a limit."
          action: "Reduce the load, or raise the limit. 53100 means a full disk."
          runbook: docs/operations/runbooks/TIMEOUTS.md#a-node-is-overloaded
      - alert: LockstepManyConflicts
        expr: sum by (instance) (rate(lockstep_conflicts_total[10m])) > 0.1 * sum by (instance) (rate(lockstep_transactions_certified_total[10m])) + 0.1
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "One transaction in ten ends with 40001."
          action: "Keep transactions short; docs/guides/TRANSACTIONS.md says how to avoid conflicts."
      - alert: LockstepClocksDiffer
        expr: |
          max by (cluster) (lockstep_problem{kind="clocks-differ"})
            or on (cluster) max by (cluster) (lockstep_time_seconds - timestamp(lockstep_time_seconds))
              - min by (cluster) (lockstep_time_seconds - timestamp(lockstep_time_seconds)) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clocks of the nodes of {{ $labels.cluster }} differ."
          action: "Every node needs NTP; lockstep status names the clock that is wrong."
      - alert: LockstepTimeStandsStill
        expr: |
          max by (cluster, node, database) (lockstep_problem{kind="time-ahead", database=""})
            or on (cluster) min by (cluster) (lockstep_clock_ahead_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The time of the database of {{ $labels.cluster }} is ahead of all clocks, and stands still."
          action: "A write came while a clock was wrong. lockstep reset-clock puts it right."
          runbook: docs/operations/runbooks/WRONG-CLOCK.md
      - alert: LockstepCopyMissing
        expr: max by (cluster, node, database) (lockstep_problem{kind="copy-missing"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} lacks its copy of {{ or $labels.database \"the first database\" }}."
          action: "Keep the other nodes running; lockstep status says how far the new copy is."
      - alert: LockstepMoveStalled
        expr: max by (cluster, node, database) (lockstep_problem{kind="move-stalled"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A move or a new copy of {{ or $labels.database \"the first database\" }} does not go on."
          action: "lockstep status says what it waits for."
          runbook: docs/operations/DATABASES.md#move
      - alert: LockstepCertificateExpires
        expr: max by (cluster, node, database) (lockstep_problem{kind="certificate-expiring"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.node }} expires within 14 days."
          action: "Run lockstep init --renew, and install the new certificates."
          runbook: docs/operations/INSTALL.md#renew-the-certificates
      - alert: LockstepProblem
        # All other kinds, each with its own severity.
        expr: |
          max by (cluster, kind, severity, node, database) (lockstep_problem{severity!="notice",
            kind!~"no-leader|no-majority|copy-closed|copy-damaged|time-ahead|copy-out-of-service|copies-differ|copy-repairing|copy-diverged|writes-at-risk|disk-full|disk-failing|disk-low|copy-lagging|snapshot-failing|archive-failing|archive-late|clocks-differ|copy-missing|move-stalled|certificate-expiring"})
        for: 5m
        annotations:
          summary: "{{ $labels.cluster }} has a problem of the kind {{ $labels.kind }}."
          action: "lockstep status gives its cause and the next step."
          runbook: docs/operations/MONITORING.md#problems
