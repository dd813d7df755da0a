# Each case names all alerts that fire. In most, the server `bad` has the trouble and `good` comes close to it.
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: a server that is away for longer than a restart
    interval: 1m
    input_series:
      - {series: 'up{job="longboat", instance="bad"}', values: 1x5 0x10}
      - {series: 'up{job="longboat", instance="good"}', values: 1x8 0 0 1x5}
      - {series: 'up{job="other", instance="other"}', values: 0x15}
    promql_expr_test:
      - expr: &firing count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{alertname="LongboatDown", instance="bad"}', value: 1}]

  - name: conditions that last, each with one alert, and daily backups that are in time
    interval: 1m
    input_series:
      - {series: 'longboat_condition{job="longboat", instance="bad", condition="space_low", severity="warning"}', values: 1x40}
      - {series: 'longboat_condition{job="longboat", instance="bad", condition="of_a_later_release", severity="critical"}', values: 1x40}
      - {series: 'longboat_condition{job="longboat", instance="full", condition="store_full", severity="critical"}', values: 1x40}
      - {series: 'longboat_store_full{job="longboat", instance="full"}', values: 1x40}
      - {series: 'longboat_condition{job="longboat", instance="good", condition="backup_failing", severity="warning"}', values: 0x37 1x2}
      - {series: 'longboat_condition{job="longboat", instance="good", condition="backup_old", severity="warning"}', values: 0x40}
      - {series: 'longboat_backup_age_seconds{job="longboat", instance="good"}', values: 80000x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="LongboatWarningCondition", instance="bad"}', value: 1}
          - {labels: '{alertname="LongboatCriticalCondition", instance="bad"}', value: 1}
          - {labels: '{alertname="LongboatStoreFull", instance="full"}', value: 1}

  - name: a full store, and damage
    interval: 1m
    input_series:
      - {series: 'longboat_store_full{job="longboat", instance="bad"}', values: 1x5}
      - {series: 'longboat_store_full{job="longboat", instance="good"}', values: 0x5}
      - {series: 'longboat_damaged_files{job="longboat", instance="bad"}', values: 2x5}
      - {series: 'longboat_damaged_files{job="longboat", instance="good"}', values: 0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="LongboatStoreFull", instance="bad"}', value: 1}
          - {labels: '{alertname="LongboatDamagedFiles", instance="bad"}', value: 1}

  - name: disks that fill
    interval: 1m
    input_series:
      - {series: 'longboat_disk_free_bytes{job="longboat", instance="low"}', values: 400000000x120}
      - {series: 'longboat_disk_free_bytes{job="longboat", instance="fast"}', values: 10000000000-10000000x120}
      - {series: 'longboat_disk_free_bytes{job="longboat", instance="slow"}', values: 10000000000-1000000x120}
      - {series: 'longboat_disk_free_bytes{job="longboat", instance="new"}', values: _x70 10000000000-10000000x50}
    promql_expr_test:
      - expr: *firing
        eval_time: 2h
        exp_samples:
          - {labels: '{alertname="LongboatDiskFilling", instance="low"}', value: 1}
          - {labels: '{alertname="LongboatDiskFilling", instance="fast"}', value: 1}

  - name: errors of the server, but not of its clients
    interval: 1m
    input_series:
      - {series: 'longboat_call_seconds_count{job="longboat", instance="bad", status="INTERNAL"}', values: 0+1x20}
      - {series: 'longboat_call_seconds_count{job="longboat", instance="good", status="INTERNAL"}', values: 0x5 1x15}
      - {series: 'longboat_call_seconds_count{job="longboat", instance="good", status="NOT_FOUND"}', values: 0+100x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: [{labels: '{alertname="LongboatInternalErrors", instance="bad"}', value: 1}]

  - name: slow puts, but not long watches
    interval: 1m
    input_series:
      - {series: 'longboat_call_seconds_bucket{job="longboat", instance="bad", method="longboat.v1.Longboat/Set", le="0.5"}', values: 0+90x20}
      - {series: 'longboat_call_seconds_bucket{job="longboat", instance="bad", method="longboat.v1.Longboat/Set", le="2.0"}', values: 0+100x20}
      - {series: 'longboat_call_seconds_bucket{job="longboat", instance="bad", method="longboat.v1.Longboat/Set", le="+Inf"}', values: 0+100x20}
      - {series: 'longboat_call_seconds_bucket{job="longboat", instance="good", method="etcdserverpb.Watch/Watch", le="2.0"}', values: 0x20}
      - {series: 'longboat_call_seconds_bucket{job="longboat", instance="good", method="etcdserverpb.Watch/Watch", le="+Inf"}', values: 0+100x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: [{labels: '{alertname="LongboatSlowCalls", instance="bad"}', value: 1}]

  - name: memory, with one alert despite the deprecated series
    interval: 1m
    input_series:
      - {series: 'longboat_budget_held_bytes{job="longboat", instance="bad"}', values: 90x20}
      - {series: 'longboat_budget_limit_bytes{job="longboat", instance="bad"}', values: 100x20}
      - {series: 'longboat_budget_held_bytes{job="longboat", instance="good"}', values: 70x20}
      - {series: 'longboat_budget_limit_bytes{job="longboat", instance="good"}', values: 100x20}
      - {series: 'jvm_gc_pause_seconds_sum{job="longboat", instance="bad", cause="a"}', values: 0+8x20}
      - {series: 'jvm_gc_pause_seconds_sum{job="longboat", instance="bad", cause="b"}', values: 0+8x20}
      - {series: 'jvm_gc_pause_seconds_sum{job="longboat", instance="good", cause="a"}', values: 0+8x20}
      - {series: 'jvm_gc_pause_seconds_sum{job="other", instance="other", cause="a"}', values: 0+30x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="LongboatOverloaded", instance="bad"}', value: 1}
          - {labels: '{alertname="LongboatLongPauses", instance="bad"}', value: 1}

  - name: backups, of which one node must know
    interval: 1m
    input_series:
      - {series: 'longboat_backup_age_seconds{job="old", instance="a"}', values: 7200+60x40}
      - {series: 'longboat_backup_age_seconds{job="never", instance="b"}', values: +Inf+0x40}
      - {series: 'longboat_backup_age_seconds{job="good", instance="c"}', values: +Inf+0x40}
      - {series: 'longboat_backup_age_seconds{job="good", instance="d"}', values: 0+60x40}
    promql_expr_test:
      - expr: &firingByJob count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="LongboatBackupOld", job="old"}', value: 1}
          - {labels: '{alertname="LongboatBackupOld", job="never"}', value: 1}

  - name: clusters without a majority, without one node, and with a restart
    interval: 1m
    input_series:
      - {series: 'longboat_node_ready{job="down", instance="a"}', values: 0x10}
      - {series: 'longboat_node_ready{job="degraded", instance="b"}', values: 0x10}
      - {series: 'longboat_node_ready{job="degraded", instance="c"}', values: 1x10}
      - {series: 'longboat_cluster_nodes{job="degraded", instance="c"}', values: 3x10}
      - {series: 'longboat_cluster_nodes_ready{job="degraded", instance="c"}', values: 2x10}
      - {series: 'longboat_cluster_nodes{job="good", instance="d"}', values: 3x10}
      - {series: 'longboat_cluster_nodes_ready{job="good", instance="d"}', values: 3x7 2x2}
    promql_expr_test:
      - expr: *firingByJob
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="LongboatUnavailable", job="down"}', value: 1}
          - {labels: '{alertname="LongboatNodeMissing", job="degraded"}', value: 1}

  - name: damage that stays, damage that was repaired, and a replica that differs
    interval: 1m
    input_series:
      - {series: 'longboat_node_damage{job="bad", instance="a", state="values_lost"}', values: 1x15}
      - {series: 'longboat_node_differs{job="bad", instance="a"}', values: 0x13 1x1}
      - {series: 'longboat_node_damage{job="healed", instance="b", state="needs_store"}', values: 0x10 1x2 0x1}
      - {series: 'longboat_repairs_total{job="healed", instance="b", kind="store"}', values: 0x13 1x1}
      - {series: 'longboat_repairs_total{job="good", instance="c", kind="value"}', values: 3x15}
    promql_expr_test:
      - expr: *firingByJob
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="LongboatDamageNotRepaired", job="bad"}', value: 1}
          - {labels: '{alertname="LongboatReplicaDiffers", job="bad"}', value: 1}
          - {labels: '{alertname="LongboatDamageRepaired", job="healed"}', value: 1}

  - name: a node that lags, and leaders that change
    interval: 1m
    input_series:
      - {series: 'longboat_node_lag{job="bad", instance="a"}', values: 5000x15}
      - {series: 'longboat_node_lag{job="good", instance="b"}', values: 0x10 5000x4}
      - {series: 'longboat_leader_changes_total{job="bad", instance="a"}', values: 0+1x15}
      - {series: 'longboat_leader_changes_total{job="good", instance="b"}', values: 0x5 1+1x4 5x4}
    promql_expr_test:
      - expr: *firingByJob
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="LongboatNodeLagging", job="bad"}', value: 1}
          - {labels: '{alertname="LongboatLeaderUnstable", job="bad"}', value: 1}

  - name: sites, for which no follower speaks
    interval: 1m
    input_series:
      - {series: 'longboat_site_broker_connected{job="cut", instance="a"}', values: 0x40}
      - {series: 'longboat_site_reached{job="cut", instance="a", site="oslo"}', values: 0x40}
      - {series: 'longboat_node_role{job="cut", instance="a", role="alone"}', values: 1x40}
      - {series: 'longboat_site_broker_connected{job="oslo", instance="follower"}', values: 0x40}
      - {series: 'longboat_node_role{job="oslo", instance="follower", role="leader"}', values: 0x40}
      - {series: 'longboat_site_broker_connected{job="oslo", instance="leader"}', values: 1x40}
      - {series: 'longboat_node_role{job="oslo", instance="leader", role="leader"}', values: 1x40}
      - {series: 'longboat_site_reached{job="oslo", instance="leader", site="cut"}', values: 0x40}
      - {series: 'longboat_site_reached{job="oslo", instance="leader", site="rome"}', values: 1x40}
      - {series: 'longboat_site_conflicts{job="oslo", instance="leader"}', values: 3x20 4x20}
      - {series: 'longboat_site_conflicts{job="cut", instance="a"}', values: 3x40}
    promql_expr_test:
      - expr: *firingByJob
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="LongboatBrokerUnreachable", job="cut"}', value: 1}
          - {labels: '{alertname="LongboatSiteUnreachable", job="oslo"}', value: 1}
          - {labels: '{alertname="LongboatSiteConflicts", job="oslo"}', value: 1}
    alert_rule_test:
      - alertname: LongboatSiteUnreachable
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: oslo, instance: leader, site: cut}
            exp_annotations:
              summary: leader does not hear the site cut.
              description: Check that site and its link to the broker. If it is gone permanently, use `lbclient site remove`.
