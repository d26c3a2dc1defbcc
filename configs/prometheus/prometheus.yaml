# Scrapes the three nodes of ./dev up: prometheus --config.file=configs/prometheus/prometheus.yaml
# All nodes of a cluster form one job. The alerts and the dashboard expect it to be named cairn.
global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: cairn
    static_configs: [{ targets: ["127.0.0.1:7801", "127.0.0.1:7802", "127.0.0.1:7803"] }]
    # With the back-end token, the metrics include unlisted and frozen hunts:
    # authorization: { credentials_file: /etc/cairn/backend.token }
