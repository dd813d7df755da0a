# Alert rules for Prometheus. They expect a job for each cluster or single server, with "longboat" in its name.
# docs/metrics.md says how to scrape. `promtool test rules alerts.test.yaml` tests them.
#
# The server decides what needs a person, and says so in longboat_condition. Where a rule adds another metric by `or`,
# that also covers servers before 1.3.0. The remaining rules need a history, which only Prometheus has.
groups:
  # These two cover every condition that has no rule of its own below, also those of later releases.
  - name: longboat-conditions
    rules:
      - alert: LongboatCriticalCondition
        expr: longboat_condition{severity="critical", condition!~"damage|no_leader|replica_differs|store_full"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.condition }}."
          description: "`lbclient health` says what is wrong, and what to do."

      - alert: LongboatWarningCondition
        expr: longboat_condition{severity="warning", condition!~"backup_old|broker_unreachable|node_silent|node_unready|site_silent"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.condition }}."
          description: "`lbclient health` says what is wrong, and what to do."

  - name: longboat-server
    rules:
      - alert: LongboatDown
        expr: up{job=~".*longboat.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped."
          description: Ask its /health/ready and read its log. If it is ready, check the token and the CA of the scrape.

      - alert: LongboatStoreFull
        expr: longboat_condition{condition="store_full"} == 1 or on (job, instance) longboat_store_full == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses new values, because its disk is full or its quota is reached."
          description: "`lbclient stat` says which. Add space or raise --quota, or free space with `lbclient trim` or `purge`."

      - alert: LongboatDiskFilling
        expr: >-
          longboat_disk_free_bytes < 512 * 1024 * 1024
          or (predict_linear(longboat_disk_free_bytes[6h], 24 * 3600) < 0 and longboat_disk_free_bytes offset 1h)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has less than 512 MiB free, or will be full within a day."
          description: Add space, or keep less history with lbclient retention.

      - alert: LongboatDamagedFiles
        expr: longboat_condition{condition="damage"} == 1 or on (job, instance) longboat_damaged_files > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged files."
          description: "`lbclient scrub` names them. Check the disk. A cluster repairs them, as `lbclient cluster status` shows; restore a single server from a backup."

      - alert: LongboatInternalErrors
        expr: sum by (job, instance) (rate(longboat_call_seconds_count{status=~"INTERNAL|DATA_LOSS"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Calls keep failing inside {{ $labels.instance }}."
          description: Its log has the cause.

      - alert: LongboatSlowCalls
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (
            rate(longboat_call_seconds_bucket{method=~".*/(Get|Set|Delete|Transact|Put|Txn)"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 1 % of the short calls at {{ $labels.instance }} take over half a second."
          description: "`lbclient slow` says where their time goes."

      - alert: LongboatOverloaded
        expr: longboat_budget_held_bytes / longboat_budget_limit_bytes > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has used up most of its memory for requests and replies."
          description: Look for clients that send too much at once or read slowly, or raise LB_HEAP and --call-budget.

      - alert: LongboatLongPauses
        expr: sum by (job, instance) (rate(jvm_gc_pause_seconds_sum{job=~".*longboat.*"}[5m])) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} pauses for garbage collection more than a fifth of the time."
          description: Raise LB_HEAP or the memory limit, or lower --memory.

      - alert: LongboatBackupOld
        expr: >-
          min by (job, condition) (longboat_condition{condition="backup_old"} and on (job, instance) longboat_backup_age_seconds) == 1
          or (min by (job) (longboat_backup_age_seconds) > 2 * 3600 unless on (job) longboat_condition)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has no recent backup."
          description: "`lbclient health` says why."

  - name: longboat-cluster
    rules:
      - alert: LongboatUnavailable
        expr: min by (job, condition) (longboat_condition{condition="no_leader"}) == 1 or on (job) max by (job) (longboat_node_ready) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} can serve clients."
          description: "`lbclient cluster status` says which nodes are missing. Bring a majority back."

      - alert: LongboatNodeMissing
        expr: >-
          max by (job) (longboat_condition{condition=~"node_silent|node_unready"}) == 1
          or max by (job) (longboat_cluster_nodes - longboat_cluster_nodes_ready) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A member of {{ $labels.job }} is down, cut off or not ready."
          description: "`lbclient cluster status` names it. Start or replace it, or remove it if it is gone permanently."

      - alert: LongboatDamageNotRepaired
        expr: longboat_node_damage > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is degraded by damage ({{ $labels.state }})."
          description: "`lbclient cluster status` says what is being done. Keep the directories of all nodes: each may have the last good copy."

      - alert: LongboatDamageRepaired
        expr: sum by (job, instance) (increase(longboat_repairs_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has repaired damage."
          description: Check its disk. Its log names the files.

      - alert: LongboatReplicaDiffers
        expr: longboat_condition{condition="replica_differs"} == 1 or on (job, instance) longboat_node_differs > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has other data than other nodes."
          description: "This is not repaired. `lbclient cluster compare` says which node to replace."

      - alert: LongboatNodeLagging
        expr: longboat_node_lag > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} stays more than 1,000 entries behind the leader."
          description: Check its disk, its free space and its network.

      # A rolling restart of five nodes may change the leader five times.
      - alert: LongboatLeaderUnstable
        expr: max by (job) (increase(longboat_leader_changes_total[15m])) > 6
        labels: {severity: warning}
        annotations:
          summary: "The leader of {{ $labels.job }} keeps changing."
          description: Look for a slow disk, a lossy network, a wrong clock or too little CPU. The logs say why each leader stepped down.

  # In a cluster, only the leader speaks for the site.
  - name: longboat-site
    rules:
      - alert: LongboatBrokerUnreachable
        expr: >-
          longboat_condition{condition="broker_unreachable"} == 1
          or on (job, instance) (longboat_site_broker_connected == 0 and on (job, instance) longboat_node_role{role=~"alone|leader"} == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The site at {{ $labels.instance }} cannot use its MQTT broker."
          description: "`lbclient site status` says why. The site goes on taking writes, and sends them later."

      - alert: LongboatSiteUnreachable
        expr: >-
          (longboat_site_reached == 0 and on (job, instance) longboat_site_broker_connected == 1)
          or on (job, instance) longboat_condition{condition="site_silent"} == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not hear the site {{ $labels.site }}."
          description: Check that site and its link to the broker. If it is gone permanently, use `lbclient site remove`.

      - alert: LongboatSiteConflicts
        expr: max by (job) (delta(longboat_site_conflicts[1h])) > 0
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.job }} has new conflicts between sites."
          description: "`lbclient site conflicts` lists the writes that lost, and `site bring-back` restores one."
