# promtool test rules integrations/metrics/src/test/prometheus/alerts-test.yml
rule_files:
  - ../../../../../docs/monitoring/alerts.yml
evaluation_interval: 15s
tests:
  - name: a healthy cluster, and one node that starts anew, are no reason to call anybody
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", cluster="demo", instance="a"}', values: '1x80'}
      - {series: 'lockstep_leader{cluster="demo", instance="a"}', values: '1x80'}
      - {series: 'lockstep_leader{cluster="demo", instance="b"}', values: '0x40 _x4 0x35'}
      - {series: 'lockstep_fault{cluster="demo", instance="b"}', values: '0x40 _x4 0x35'}
      - {series: 'lockstep_rebuilds_total{cluster="demo", instance="b"}', values: '1x40 _x4 0x35'}
      - {series: 'lockstep_snapshots_failed_total{cluster="demo", instance="b"}', values: '2x40 _x4 0x35'}
      - {series: 'lockstep_time_seconds{cluster="demo", instance="a"}', values: '0+15x80'}
      - {series: 'lockstep_time_seconds{cluster="demo", instance="b"}', values: '1+15x80'}
      - {series: 'lockstep_disk_free_bytes{cluster="demo", instance="b"}', values: '9e10-1000x80'}
      - {series: 'lockstep_clock_ahead_seconds{cluster="demo", instance="a"}', values: '-0.1-15x80'}
    alert_rule_test:
      - {eval_time: 20m, alertname: LockstepNodeDown}
      - {eval_time: 20m, alertname: LockstepNoLeader}
      - {eval_time: 20m, alertname: LockstepUnknown}
      - {eval_time: 20m, alertname: LockstepTimeStandsStill}
      - {eval_time: 20m, alertname: LockstepOutOfService}
      - {eval_time: 20m, alertname: LockstepReplicasDiffer}
      - {eval_time: 20m, alertname: LockstepSnapshotsFail}
      - {eval_time: 20m, alertname: LockstepClocksDiffer}
      - {eval_time: 20m, alertname: LockstepDiskFillsUp}

  - name: nodes that are all down are the worst, though they say nothing
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", cluster="demo", instance="a"}', values: '1x20 0x80'}
      - {series: 'up{job="lockstep", cluster="demo", instance="b"}', values: '1x20 0x80'}
      - {series: 'lockstep_leader{cluster="demo", instance="a"}', values: '1x20 stale'}
      - {series: 'lockstep_leader{cluster="demo", instance="b"}', values: '0x20 stale'}
    promql_expr_test:
      - expr: count by (alertname, cluster, severity) (ALERTS{alertstate="firing", severity="critical"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="LockstepNoLeader", cluster="demo", severity="critical"}', value: 1}

  - name: Prometheus that has lost sight of all nodes says so
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", cluster="demo", instance="a"}', values: '1x20 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="LockstepUnknown"}', value: 1}

  - name: what is wrong is told
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", cluster="demo", instance="a"}', values: '1x40 0x40'}
      - {series: 'lockstep_leader{cluster="demo", instance="b"}', values: '0x80'}
      - {series: 'lockstep_rebuilds_total{cluster="demo", instance="b"}', values: '_x4 0x40 1x35'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="no-majority", severity="critical"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="clocks-differ", severity="warning"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="time-ahead", severity="warning"}', values: '1x80'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="LockstepNodeDown"}', value: 1}
          - {labels: '{alertname="LockstepNoLeader"}', value: 1}
          - {labels: '{alertname="LockstepReplicasDiffer"}', value: 1}
          - {labels: '{alertname="LockstepClocksDiffer"}', value: 1}
          - {labels: '{alertname="LockstepTimeStandsStill"}', value: 1}

  - name: a problem that all nodes report calls once, and one that is healed or a notice calls nobody
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", cluster="demo", instance="a"}', values: '1x80'}
      - {series: 'lockstep_leader{cluster="demo", instance="a"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="no-leader", severity="critical"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="a", kind="archive-failing", severity="critical", node="n1", database="billing"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="archive-failing", severity="critical", node="n1", database="billing"}', values: '1x80'}
      - {series: 'lockstep_archive_failing{cluster="demo", instance="a", database="billing"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="copy-stuck", severity="critical", node="n2"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="copy-set-aside", severity="notice", node="n2"}', values: '1x80'}
      - {series: 'lockstep_problem{cluster="demo", instance="b", kind="move-stalled", severity="warning", database="billing"}', values: '1x40 stale'}
    promql_expr_test:
      - expr: count by (alertname, severity, node) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="LockstepDoesNotArchive", severity="critical", node="n1"}', value: 1}
          - {labels: '{alertname="LockstepProblem", severity="critical", node="n2"}', value: 1}

  - name: nodes without a list of problems raise the alerts by their own metrics
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_leader{cluster="demo", instance="a"}', values: '0x300'}
      - {series: 'lockstep_database_leader{cluster="demo", instance="a", database="billing"}', values: '0x300'}
      - {series: 'lockstep_database_up{cluster="demo", instance="a", database="billing"}', values: '0x300'}
      - {series: 'lockstep_database_clock_ahead_seconds{cluster="demo", instance="a", database="billing"}', values: '400x300'}
      - {series: 'lockstep_clock_ahead_seconds{cluster="demo", instance="a"}', values: '400x300'}
      - {series: 'lockstep_fault{cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_rebuilding{cluster="demo", instance="a"}', values: '0x300'}
      - {series: 'lockstep_rebuilding{cluster="demo", instance="b"}', values: '1x300'}
      - {series: 'lockstep_divergence_leader{cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_disk_full{cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_disk_failing{cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_log_committed_index{cluster="demo", instance="a"}', values: '20000x300'}
      - {series: 'lockstep_log_applied_index{cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_snapshots_failed_total{cluster="demo", instance="a"}', values: '0+1x300'}
      - {series: 'lockstep_archive_failing{cluster="demo", instance="a"}', values: '1x300'}
      - {series: 'lockstep_time_seconds{cluster="demo", instance="a"}', values: '0+15x300'}
      - {series: 'lockstep_time_seconds{cluster="demo", instance="b"}', values: '9+15x300'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="LockstepNoLeader"}', value: 1}
          - {labels: '{alertname="LockstepDatabaseHasNoLeader"}', value: 1}
          - {labels: '{alertname="LockstepDatabaseClosed"}', value: 1}
          - {labels: '{alertname="LockstepDatabaseTimeStandsStill"}', value: 1}
          - {labels: '{alertname="LockstepOutOfService"}', value: 1}
          - {labels: '{alertname="LockstepRebuilding"}', value: 1}
          - {labels: '{alertname="LockstepLeaderDiverged"}', value: 1}
          - {labels: '{alertname="LockstepDiskFull"}', value: 1}
          - {labels: '{alertname="LockstepDiskFails"}', value: 1}
          - {labels: '{alertname="LockstepLags"}', value: 1}
          - {labels: '{alertname="LockstepSnapshotsFail"}', value: 1}
          - {labels: '{alertname="LockstepDoesNotArchive"}', value: 1}
          - {labels: '{alertname="LockstepClocksDiffer"}', value: 1}
          - {labels: '{alertname="LockstepTimeStandsStill"}', value: 1}
