#!/usr/bin/env tests/python
"""Generator of docs/metrics.md, the metrics reference, from the /metrics of a running node.

    reference_metrics.py ROOT             fail with a diff if the page is stale
    reference_metrics.py ROOT --update    rewrite the page

$CAIRN_BIN is the folder that holds cairnd. It must not be a sanitizer build, which omits one metric.
"""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from harness import Node, send
from reference_api import check_or_update, code, prose, table

PAGE = "docs/metrics.md"
UPDATE = "tests/style/reference_metrics.py . --update"
# Each section runs from its first metric to the next section, in the order in which the node serves them.
SECTIONS = {
    "cairn_build_info": "Node",
    "cairn_actions_total": "Actions",
    "cairn_http_requests_total": "HTTP",
    "cairn_event_streams": "Event feeds",
    "cairn_requests_waiting": "Queues",
    "cairn_peer_links": "Peer transport",
    "cairn_members": "Membership",
    "cairn_level": "Level",
    "cairn_warning": "Health",
    "cairn_turn_memory_bytes": "Core memory",
    "cairn_epoch": "Epochs",
    "cairn_ranges": "Ranges",
    "cairn_hunt_missing_ranges": "Hunts",
    "cairn_log_sync_duration_seconds": "Log store",
    "cairn_disk_reserve_bytes": "Disk and snapshots",
    "cairn_archive_files_total": "Archive",
    "cairn_photo_requests": "Photo store",
    "cairn_resident_bytes": "Process",
}


@dataclass
class Metric:
    help: str
    type: str = ""
    labels: dict[str, list[str]] = field(default_factory=dict)


def scrape() -> dict[str, Metric]:
    """The metrics of a new one-node cluster, which serves every family."""
    with Node() as node:
        text = send(node, "GET", "/metrics").body.decode()
    metrics: dict[str, Metric] = {}
    for line in text.splitlines():
        if line.startswith("# HELP "):
            name, description = line.split(" ", 3)[2:]
            metric = metrics[name] = Metric(description)
        elif line.startswith("# TYPE "):
            metric.type = line.split()[3]
        else:
            for label, value in re.findall(r'(\w+)="([^"]*)"', line):
                if label != "le":
                    metric.labels.setdefault(label, []).append(value)
    return metrics


def names_in_source(root: Path) -> set[str]:
    """Every metric name in a C file that writes metric families."""
    sources = (path.read_text(encoding="utf-8") for path in (root / "node").rglob("*.c"))
    return {name for text in sources if "metrics_text_family(" in text for name in re.findall(r'"(cairn_\w+)"', text)}


def row(name: str, metric: Metric) -> list[str]:
    labels = (code(label) if label == "version" else f"{code(label)}: {', '.join(map(code, values))}"
              for label, values in metric.labels.items())
    by_hunt = name.startswith("cairn_hunt_") and name != "cairn_hunt_missing_ranges"
    open_label = "hunt" if by_hunt else "pair" if name == "cairn_broken_link" else ""
    return [code(name), metric.type, code(open_label) if open_label else "; ".join(labels), metric.help]


def page_blocks(root: Path) -> Iterator[str]:
    metrics = scrape()
    if different := sorted(metrics.keys() ^ names_in_source(root)):
        sys.exit(f"the node's /metrics and the source disagree about: {', '.join(different)}")
    yield "# Metrics reference"
    yield from prose("Each node serves these metrics at `GET /metrics`, in the Prometheus text format. They describe "
                     "that node and its view of the cluster. Every label but `hunt` and `pair` has a fixed set of "
                     "values. Histograms have the usual `_bucket`, `_sum` and `_count` series. The "
                     "[glossary](glossary.md) defines the terms.")
    yield from prose("The metrics under Epochs, Ranges and Hunts appear once the node has joined a cluster. "
                     "`cairn_broken_link` has series only while a link is broken. All others are always present. Those "
                     "of an unused feature (peers, TLS, the archive, photos) are 0.")
    yield from prose("Those under Hunts are cluster-wide and refreshed every five seconds, so aggregate them with "
                     "`max by (hunt)`. Each has one series for each of up to 64 hunts, which ends when the hunt is "
                     "deleted. Unlisted and frozen hunts appear only if the scrape has the admin or back-end token.")
    yield from prose("This page is generated. Do not edit it: change "
                     f"[node.c](../node/routes/metrics/node.c), rebuild, and run `{UPDATE}`.")
    sections: dict[str, list[list[str]]] = {}
    for name, metric in metrics.items():
        if name in SECTIONS:
            rows = sections[SECTIONS[name]] = []
        rows.append(row(name, metric))
    for title, rows in sections.items():
        yield f"## {title}"
        yield from table(["Name", "Type", "Labels", "Description"], rows)


if __name__ == "__main__":
    sys.exit(check_or_update(PAGE, UPDATE, page_blocks))
