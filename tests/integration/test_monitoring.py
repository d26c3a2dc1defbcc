"""The alerts and the dashboard of configs/ at a real node's metrics.

Each metric that they name is on the page of a running node. Then promtool takes that page for what a
Prometheus has scraped, and each query of the dashboard must be one and have a result. It also runs the
alerts' own tests, tests/prometheus/.
"""

import json
import os
import re
import shutil
import subprocess
from typing import Iterator

from harness import SOURCE, Node, send, wait_until
from harness.cases import fixture, main, skip

ALERTS = os.path.join(SOURCE, "configs/prometheus/alerts.yaml")
PROMETHEUS = os.path.join(SOURCE, "configs/prometheus/prometheus.yaml")
DASHBOARD = os.path.join(SOURCE, "configs/grafana/cairn.json")
ALERTS_TESTS = [os.path.join(SOURCE, "tests/prometheus", name) for name in ("alerts.yaml", "backups.yaml")]

# What Grafana puts in for its variables.
VARIABLES = {"$job": "cairn", "$instance": ".*", "$__rate_interval": "1m"}


def find_promtool() -> str | None:
    own = os.path.join(SOURCE, "build/tools/promtool")
    return own if os.access(own, os.X_OK) else shutil.which("promtool")


@fixture
def page() -> str:
    """The page of a node that has published boards of a hunt, and knows of a backup."""
    with Node() as node:
        wait_until("the backup to be noted", lambda: send(node, "POST", "/v1/backup?epoch=1", [], b"").status == 200)
        hunt = b"{hunt: park, plane: flat, treasures: [{id: gate, code: GATE, points: 1}]}"
        assert send(node, "PUT", "/v1/hunts/park", [("Content-Type", "application/yaml")], hunt).status == 200
        assert send(node, "GET", "/v1/usage").status == 200

        def with_a_board() -> str | None:
            text: str = send(node, "GET", "/metrics").body.decode()
            return text if re.search(r"^cairn_epochs_completed_total [1-9]", text, re.M) else None
        text: str = wait_until("a board", with_a_board)
        return text


def samples(page: str) -> Iterator[tuple[str, str, str]]:
    """Name, labels as they stand there, and value."""
    for line in page.splitlines():
        if not line.startswith("#"):
            series, value = line.rsplit(" ", 1)
            name, _, labels = series.partition("{")
            yield name, labels.rstrip("}"), value


def unknown_metrics(path: str, known: set[str]) -> list[str]:
    with open(path, encoding="utf-8") as file:
        named = set(re.findall(r"\bcairn_[a-z0-9_]+", file.read()))
    assert named, path + " names no metric"
    return ["%s asks for %s, which no node has" % (path, name) for name in sorted(named - known)]


def queries() -> Iterator[str]:
    with open(DASHBOARD, encoding="utf-8") as file:
        panels = json.load(file)["panels"]
    for panel in panels:
        assert panel["type"] == "row" or panel["targets"], panel["title"] + " asks for nothing"
        for target in panel.get("targets", []):
            query: str = target["expr"]
            for variable, value in VARIABLES.items():
                query = query.replace(variable, value)
            yield query


def write_queries_test(path: str, page: str) -> None:
    """Counters rise, so that what is shown only where something happens is there too."""
    series = [{"series": '%s{%s}' % (name, ",".join(filter(None, [labels, 'job="cairn"', 'instance="n1"']))),
               "values": "%s+%dx20" % (value, name.endswith(("_total", "_bucket")))}
              for name, labels, value in samples(page)]
    asked = [{"expr": "count(%s) > bool 0" % query, "eval_time": "5m",
              "exp_samples": [{"labels": "{}", "value": 1}]} for query in queries()]
    with open(path, "w", encoding="utf-8") as file:
        json.dump({"tests": [{"interval": "15s", "input_series": series, "promql_expr_test": asked}]}, file)


def test_every_metric_that_is_named_exists(page: str) -> None:
    known = {name for name, _, _ in samples(page)} | set(re.findall(r"(?m)^# TYPE (\w+)", page))
    faults = unknown_metrics(ALERTS, known) + unknown_metrics(DASHBOARD, known)
    assert not faults, "\n".join(faults)


def test_promtool_accepts_the_alerts_and_every_query(page: str, folder: str) -> None:
    promtool = find_promtool() or skip("promtool is missing; ./dev install brings it")
    dashboard_test = os.path.join(folder, "dashboard.yaml")
    write_queries_test(dashboard_test, page)
    for command in (["check", "config", PROMETHEUS], ["test", "rules", *ALERTS_TESTS, dashboard_test]):
        subprocess.run([promtool, *command], check=True, env={**os.environ, "GOGC": "800"})  # collect less often


if __name__ == "__main__":
    main()
