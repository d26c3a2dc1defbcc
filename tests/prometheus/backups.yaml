# Tests of the alerts that take a day to fire. Like alerts.yaml, with a longer evaluation interval.
rule_files: [../../configs/prometheus/alerts.yaml]
evaluation_interval: 4m

tests:
  - name: a missed backup and a cluster without any fire (test time starts at 0)
    interval: 4m
    input_series:
      - { series: 'up{job="cairn", instance="n1"}', values: "1+0x420" }
      # n2 lags and does not know of the latest backup.
      - { series: 'cairn_last_backup_seconds{job="cairn", instance="n1"}', values: "3600+0x420" }
      - { series: 'cairn_last_backup_seconds{job="cairn", instance="n2"}', values: "60+0x420" }
      - { series: 'cairn_last_backup_seconds{job="new", instance="o1"}', values: "0+0x420" }
      - { series: 'cairn_last_backup_seconds{job="nightly", instance="p1"}', values: "60+0x360 86460+0x60" }
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 23h }
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - { labels: '{alertname="CairnNeverBackedUp", job="new"}', value: 1 }
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 27h30m
        exp_samples:
          - { labels: '{alertname="CairnNeverBackedUp", job="new"}', value: 1 }
          - { labels: '{alertname="CairnBackupOld", job="cairn"}', value: 1 }
