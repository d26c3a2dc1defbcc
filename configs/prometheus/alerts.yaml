# What an operator is woken for, or should look at in the morning, for Prometheus' rule_files. The nodes of one cluster
# are one job, whose name is cairn (prometheus.yaml beside this). docs/operations.md has what to do, under the heading
# that `runbook` names.
#
# critical: players notice it. warning: they will if nobody does anything.
groups:
  - name: cairn
    rules:
      # --- Nodes ---
      - alert: CairnDown
        expr: max by (job) (up{job="cairn"}) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No node answers
          description: None of the nodes can be asked for its metrics.
          runbook: docs/operations.md#most-nodes-are-gone

      - alert: CairnNodeDown
        expr: up{job="cairn"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: The others do its work. One more loss may stop claims.
          runbook: docs/operations.md#a-node-died

      - alert: CairnNodeNotReady
        expr: cairn_ready == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} runs and does not serve"
          description: Its /readyz says why.
          runbook: docs/operations.md#is-it-well

      # cairn_warning has one series for each cause that /readyz can warn of.
      - alert: CairnJoinStalled
        expr: cairn_warning{cause="join_stalled"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot join its cluster"
          description: Its /readyz says whether it is rejected, or which address does not answer.
          runbook: docs/operations.md#is-it-well

      - alert: CairnTwoClusters
        expr: cairn_warning{cause="other_cluster"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Nodes of another cluster take {{ $labels.instance }} for a member
          description: Both may be accepting claims. After a restore, stop the old nodes and empty their data directories.
          runbook: docs/operations.md#backups

      - alert: CairnNodeTooOld
        expr: |
          cairn_build_info
            unless on (job, instance)
              (cairn_level_known >= on (job) group_left () max by (job) (cairn_level))
            and on (job) (max by (job) (cairn_level) > 1)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} runs {{ $labels.version }}, which the cluster has left behind"
          description: The cluster's level has risen without it, and the others do not listen to it.
          runbook: docs/operations.md#upgrades

      # --- Ranges ---
      # The least of what the nodes say: one that is cut off misses all leaders, and only it is wrong.
      - alert: CairnRangesWithoutLeader
        expr: min by (job) (cairn_ranges_without_leader) > 0
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} ranges take no claims"
          description: They have no leader. The log and /readyz say which nodes they wait for, or whose clock is wrong.
          runbook: docs/operations.md#most-nodes-are-gone

      - alert: CairnRangesShort
        expr: max by (job) (cairn_ranges_short) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} ranges have fewer copies than they should"
          description: One more failure may stop them.
          runbook: docs/operations.md#a-node-died

      # As above, only when all nodes say so.
      - alert: CairnSystemGroupWithoutQuorum
        expr: min by (job) (cairn_warning{cause="system_no_quorum"} and on (job, instance) cairn_ranges) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The system group has no quorum
          description: No node can join, and no hunt can be changed or paused. /readyz names the nodes to start.
          runbook: docs/operations.md#most-nodes-are-gone

      - alert: CairnReplicaNotRunning
        expr: cairn_warning{cause=~"replica_not_started|replica_failed"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Replicas on {{ $labels.instance }} do not run: {{ $labels.cause }}"
          description: Its /readyz names the ranges, and the nodes that they wait for.
          runbook: docs/operations.md#is-it-well

      - alert: CairnVoterLagging
        expr: cairn_warning{cause="voter_lagging"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A voter lags behind in groups that {{ $labels.instance }} leads
          description: The leader's /readyz names the node. One more failure may stop claims until it has caught up.
          runbook: docs/operations.md#is-it-well

      - alert: CairnMovesStalled
        expr: max by (job) (cairn_warning{cause="moves_stalled"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: A drain or a rebalance makes no progress
          description: The /readyz of the system group's leader says what it waits for.
          runbook: docs/operations.md#is-it-well

      # --- Epochs ---
      - alert: CairnBoardsLate
        expr: cairn_epoch_lag_seconds > 3 * cairn_epoch_length_seconds
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The newest board on {{ $labels.instance }} is {{ $value | humanizeDuration }} old
          description: A range does not report the ends of its epochs, or this node does not hear of them.
          runbook: docs/operations.md#boards-or-winners-are-late

      - alert: CairnSettlingLate
        expr: min by (job) (cairn_settle_lag_epochs) > 3
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Limited treasures have been undecided for {{ $value }} epochs
          description: Their claims stay pending. All ranges must have reported an epoch before it is settled; /readyz names those that have not.
          runbook: docs/operations.md#boards-or-winners-are-late

      # Also where only some nodes stall, or copies have diverged; then the alert above may stay silent.
      - alert: CairnSettlingStalled
        expr: cairn_warning{cause="settling_stalled"} == 1 unless on (job) (min by (job) (cairn_settle_lag_epochs) > 3)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Settling has stalled on {{ $labels.instance }}
          description: Its /readyz names the ranges whose summary, ledger or result is missing.
          runbook: docs/operations.md#boards-or-winners-are-late

      # --- Disks ---
      - alert: CairnDiskFull
        expr: cairn_disk_full == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} refuses claims: its disk is nearly full"
          description: They are taken again when a quarter more than the reserve is free.
          runbook: docs/operations.md#a-disk-is-full

      - alert: CairnDiskFillsUp
        expr: cairn_disk_free_bytes < 2 * cairn_disk_reserve_bytes and cairn_disk_full == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B left on its disk"
          description: With half of that it refuses claims.
          runbook: docs/operations.md#a-disk-is-full

      - alert: CairnSyncsSlow
        expr: histogram_quantile(0.99, rate(cairn_log_sync_duration_seconds_bucket[5m])) > 0.05
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} syncs its log in {{ $value | humanizeDuration }}"
          description: That is the slowest of a hundred. Claims wait for the disks of two nodes.
          runbook: docs/operations.md#claims-are-slow-or-refused

      - alert: CairnSnapshotsFail
        expr: increase(cairn_snapshots_failed_total[30m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} finds no room for its snapshots"
          description: The log behind them is kept meanwhile, and grows.
          runbook: docs/operations.md#a-disk-is-full

      # --- Backups ---
      # All nodes say the same of it; one that is behind says less. One that is taken each night is at most a day old,
      # and as much as it takes.
      - alert: CairnBackupOld
        expr: time() - (max by (job) (cairn_last_backup_seconds) > 0) > 26 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The newest backup is {{ $value | humanizeDuration }} old
          description: What was claimed since is in no backup. See why cairnctl backup fails, or is not run.
          runbook: docs/operations.md#backups

      # Backups that nobody has set up are missed just as much. A cluster has a day for its first one, so one that is for an
      # evening is left in peace. Who wants none deletes this.
      - alert: CairnNeverBackedUp
        expr: max by (job) (cairn_last_backup_seconds) == 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: There is no backup
          description: None was ever taken of this cluster.
          runbook: docs/operations.md#backups

      # --- The archive ---
      # It says so until the next piece of a log is written, of whatever range: that may be hours later, or at once.
      - alert: CairnArchiveFails
        expr: cairn_archive_failing == 1 or increase(cairn_archive_gaps_total[1h]) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot write its archive"
          description: Claims are taken as before. What no other node has archived cannot be replayed.
          runbook: docs/operations.md#the-archive

      # --- Clocks ---
      - alert: CairnClockWrong
        # Of two nodes neither can tell which of them is wrong.
        expr: cairn_clock_skewed == 1 or (cairn_clocks_apart > 0 unless on (job) (cairn_clock_skewed == 1))
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The clock of {{ $labels.instance }} differs from the others'
          description: A node whose clock is wrong leads nothing until it is right again.
          runbook: docs/operations.md#a-clock-is-wrong

      - alert: CairnClockNotSynchronised
        expr: cairn_clock_synchronised == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Nothing keeps the clock of {{ $labels.instance }} right
          description: Awards say that it may be off by 16 seconds.
          runbook: docs/operations.md#a-clock-is-wrong

      # --- Load and strangers ---
      # 0 is a node without HTTPS.
      - alert: CairnCertificateEnds
        expr: (cairn_http_certificate_end_seconds > 0) - time() < 14 * 86400
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          description: When it has ended, clients do not talk to the node any more.
          runbook: docs/operations.md#https

      - alert: CairnShedding
        expr: rate(cairn_requests_shed_total[1m]) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} turns {{ $value | humanize }} requests a second away"
          description: More comes in than it can do. Clients are told to come back.
          runbook: docs/operations.md#claims-are-slow-or-refused

      # A former address of another node is no stranger.
      - alert: CairnPeersRefused
        expr: sum by (job, instance, reason) (increase(cairn_peer_messages_refused_total{reason!="other_node"}[10m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} refuses messages of other nodes: {{ $labels.reason }}"
          description: The nodes' keys differ, or somebody else talks to the peer port.
          runbook: docs/operations.md#is-it-well
