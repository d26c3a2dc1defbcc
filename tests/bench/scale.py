"""The CPU time per claim, and of an idle node, by the number of nodes in a cluster.

On a busier machine, caches are colder and wake-ups are cheaper. So that only the cluster's size differs, every size
runs the same number of nodes under the same load: eight clusters of 3 nodes are compared with one of 24. The sizes take
turns, and the others are suspended meanwhile.

OUT/scale-table.md gets the tables, OUT/scaling.svg the plot, and OUT/scale-results.json all values. Exit code 1: a
ratio is above its bound, a claim failed, the load fell behind, or there was an election during a measurement."""

import argparse
import json
import signal
import statistics
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import asdict, dataclass, replace
from pathlib import Path

import bench
from bench import plot
from bench.cluster import Spell
from bench.envelope.fleet import NODES_MAX, Fleet, Json
from bench.envelope.meter import Claims
from bench.envelope.players import line_hunt, populate
from bench.envelope.run import Run, require
from bench.node import SHED_METRICS, check_report
from bench.paired import Figure, positive
from harness import Failure

FULL = {"sizes": [3, 6, 12, 24], "rounds": 9, "rate": 40, "seconds": 1}
SHORT = {"sizes": [3, 6], "rounds": 1, "rate": 20, "seconds": 1}

ROUTES = {"leader": "to the leader", "any": "to any node"}
# Regression bounds on the CPU time per claim of the largest size, divided by that of the smallest. Entries replace
# heartbeats, so more idle work can lower the first ratio; the second catches that.
RATIO_MAX = {"above idle": 1.3, "including idle": 1.4}

# For each node.
RANGES = 4
PLAYERS = 400  # with finds, before the first round
ACTIVE_PLAYERS = 50  # new in each run of cairn-load
CONNECTIONS = 8

REPLICAS = 3
P99_MAX_MS = 500  # beyond this, the claims that were due in a window are not those that it processed


@dataclass(frozen=True)
class Usage:
    """Resources that a node uses, on average: per second, or per claim."""

    cpu_us: float
    entries: float
    messages: float
    fsyncs: float

    def per_claim(self, idle: "Usage", rate: float) -> "Usage":
        """The usage above idle at `rate` claims/s per node."""
        return Usage(**{key: (value - getattr(idle, key)) / rate for key, value in asdict(self).items()})


Round = dict[str, Usage]  # per second, for "idle" and each of ROUTES


def require_steady(report: Json, rate: int) -> None:
    """Fails unless cairn-load had every claim acknowledged at the first attempt, and in time."""
    check_report(report)
    require(report["retries"] == 0, f"{report['retries']} claims were retried: {report.get('trouble', 'unavailable')}")
    require(report["p99_ms"] <= P99_MAX_MS and report["acknowledged"] >= rate * (report["seconds"] - P99_MAX_MS / 1000),
            f"the load fell behind: {report['rate']:.0f} of {rate} claims/s, p99 {report['p99_ms']:.0f} ms; "
            "lower --rate")


def total(page: dict[str, float], prefix: str | tuple[str, ...]) -> float:
    return sum(value for series, value in page.items() if series.startswith(prefix))


class Layout:
    """Clusters of one size that run side by side. They end with `stack`. Layouts need different port offsets."""

    def __init__(self, stack: ExitStack, run: Run, size: int, nodes: int, epoch_s: int, port_offset: int = 0) -> None:
        self.size, self.epoch_s = size, epoch_s
        self.fleets = [stack.enter_context(Fleet(run, settings={"http.threads": 0}, ranges=RANGES * size,
                                                 replicas=REPLICAS, epoch_ms=1000 * epoch_s))
                       for _ in range(nodes // size)]
        for number, fleet in enumerate(self.fleets):
            fleet.places = [replace(place, shift=port_offset) for place in fleet.places[number * size:]]
        with ThreadPoolExecutor(len(self.fleets)) as starters:
            list(starters.map(self._start, self.fleets))
        self.nodes = [node for fleet in self.fleets for node in fleet.nodes]

    def _start(self, fleet: Fleet) -> None:
        fleet.grow(self.size)
        populate(fleet, [line_hunt()], PLAYERS * self.size)

    def suspend(self) -> None:
        for node in self.nodes:
            node.signal(signal.SIGSTOP)

    def resume(self) -> None:
        """Returns when the elections and the backlog of epochs that a long suspension causes are over."""
        for node in self.nodes:
            node.signal(signal.SIGCONT)
        for fleet in self.fleets:
            fleet.wait("the cluster to recover", lambda: self._has_caught_up(fleet) and fleet.is_balanced())

    def _has_caught_up(self, fleet: Fleet) -> bool:
        return all(page["cairn_epoch_lag_seconds"] < 1.5 * self.epoch_s and page["cairn_settle_lag_epochs"] <= 2
                   and page["cairn_peer_links_up"] == page["cairn_peer_links"]
                   for page in (node.metrics() for node in fleet.nodes))

    def _scrape(self) -> list[tuple[float, dict[str, float]]]:
        pages = [(time.monotonic(), node.metrics()) for node in self.nodes]
        require(not any(total(page, SHED_METRICS) for _, page in pages), "a client was evicted or throttled")
        return pages

    def usage(self) -> Usage:
        """Measures for the length of an epoch, which includes exactly one epoch's end. The CPU time excludes the
        scrapes."""
        before, spell = self._scrape(), Spell(self.nodes)
        time.sleep(max(0, self.epoch_s - spell.seconds()))
        percent, after = spell.percent(), self._scrape()

        def per_second(series: str) -> float:
            return statistics.mean((new[series] - old[series]) / (ended - began)
                                   for (began, old), (ended, new) in zip(before, after))

        return Usage(cpu_us=1e4 * statistics.mean(percent),
                     entries=per_second("cairn_log_entries_applied_total") / REPLICAS,
                     messages=per_second("cairn_peer_messages_sent_total"),
                     fsyncs=per_second("cairn_log_writes_total"))

    @contextmanager
    def loaded(self, route: str, rate: int) -> Iterator[None]:
        """Each cluster gets `rate` claims/s per node throughout the block."""
        def answered(fleet: Fleet) -> float:
            return total(fleet.first.metrics(), "cairn_actions_total")

        options = {"players": ACTIVE_PLAYERS * self.size, "connections": CONNECTIONS * self.size,
                   "connect-first": None, **({"route": None} if route == "leader" else {})}
        before = [answered(fleet) for fleet in self.fleets]
        with ExitStack() as stack:
            loads = [stack.enter_context(Claims(fleet.nodes, rate * self.size, **options)) for fleet in self.fleets]
            for fleet, load, count in zip(self.fleets, loads, before):
                fleet.wait("claims", lambda: answered(fleet) > count or load.process.poll() is not None)
            yield
            for load in loads:
                require_steady(load.stop(), load.rate)

    def measure(self, routes: Sequence[str], rate: int) -> Round:
        terms = [fleet.terms() for fleet in self.fleets]
        found = {"idle": self.usage()}
        for route in routes:
            with self.loaded(route, rate):
                found[route] = self.usage()
        require(terms == [fleet.terms() for fleet in self.fleets],
                f"a cluster of {self.size} nodes held an election during a measurement")
        return found


@dataclass
class Results:
    rate: int
    rounds: dict[int, list[Round]]  # by size

    def per_claim(self, size: int, route: str, key: str = "cpu_us") -> list[float]:
        return [getattr(one[route].per_claim(one["idle"], self.rate), key) for one in self.rounds[size]]

    def idle(self, size: int, key: str = "cpu_us") -> list[float]:
        return [getattr(one["idle"], key) for one in self.rounds[size]]

    def idle_percent(self, size: int) -> list[float]:
        return [cpu_us / 1e4 for cpu_us in self.idle(size)]

    def ratio(self, route: str, kind: str) -> Figure:
        """Each round is a pair. `kind` is a key of RATIO_MAX."""
        def cpu_us(size: int) -> list[float]:
            if kind == "above idle":
                return self.per_claim(size, route)
            return [one[route].cpu_us for one in self.rounds[size]]

        pairs = list(zip(cpu_us(min(self.rounds)), cpu_us(max(self.rounds))))
        return Figure(f"claims sent {ROUTES[route]}, ratio {kind}", "µs", pairs, ("<=", RATIO_MAX[kind]))

    def ratios(self) -> list[Figure]:
        return [self.ratio(route, kind) for route in ROUTES for kind in RATIO_MAX]

    def tables(self) -> str:
        """As in docs/figures.md."""
        def spread(values: list[float]) -> str:
            return f"{statistics.median(values):.2f} ({min(values):.2f} to {max(values):.2f})"

        sizes = list(self.rounds)
        costs = [["figure", *(f"{size} nodes" for size in sizes)]]
        for route, title in ROUTES.items():
            for name, key, unit, digits in ((f"CPU above idle per claim sent {title}", "cpu_us", " µs", 0),
                                            ("its Raft entries", "entries", "", 2),
                                            ("its peer messages", "messages", "", 2), ("its fsyncs", "fsyncs", "", 2)):
                medians = (statistics.median(self.per_claim(size, route, key)) for size in sizes)
                costs.append([name, *(bench.number(median, digits) + unit for median in medians)])
        # Means, because some background work is less frequent than the windows.
        costs.append(["CPU of an idle node, % of a core",
                      *(f"{statistics.mean(self.idle_percent(size)):.1f}" for size in sizes)])
        costs.append(["its peer messages per second",
                      *(bench.number(statistics.mean(self.idle(size, "messages")), 0) for size in sizes)])
        ratios = [[f"CPU per claim: ratio of {max(sizes)} nodes to {min(sizes)}", *RATIO_MAX],
                  *([f"sent {title}", *(spread(self.ratio(route, kind).values) for kind in RATIO_MAX)]
                    for route, title in ROUTES.items())]
        return "\n\n".join(bench.with_bars(lines, ["---"] + ["--:"] * len(lines[0])) for lines in (costs, ratios))

    def plot(self) -> str:
        claims = {title: {size: self.per_claim(size, route) for size in self.rounds}
                  for route, title in ROUTES.items()}
        idle = {"": {size: self.idle_percent(size) for size in self.rounds}}
        return plot.draw("CPU time by cluster size", "nodes", [
            plot.Panel("CPU above idle per claim, µs", claims, statistics.median),
            plot.Panel("CPU of an idle node, % of a core", idle, statistics.mean)])


def collect(run: Run, sizes: list[int], rounds: int, rate: int, seconds: int) -> Results:
    results, layouts = Results(rate, {size: [] for size in sizes}), []
    with ExitStack() as stack:
        for number, size in enumerate(sizes):
            bench.say(f"starting {max(sizes) // size} x {size} nodes")
            layouts.append(Layout(stack, run, size, max(sizes), seconds, port_offset=number))
            layouts[-1].suspend()
        # The smallest and the largest size are compared, so they are measured next to each other.
        layouts.insert(0, layouts.pop())
        for layout in bench.alternate(layouts, rounds):
            done = results.rounds[layout.size]
            layout.resume()
            done.append(layout.measure(list(ROUTES)[::-1 if len(done) % 2 else 1], rate))
            layout.suspend()
            bench.say(f"round {len(done)}, {layout.size} nodes: idle {results.idle_percent(layout.size)[-1]:.1f} %, "
                      + ", ".join(f"{results.per_claim(layout.size, route)[-1]:.0f} µs {title}"
                                  for route, title in ROUTES.items()))
    return results


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev bench scale", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", required=True, help="the folder of the programs")
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true", help="run a smoke test, without bounds")
    parser.add_argument("--sizes", type=positive, nargs="+", metavar="NODES", help="each must divide the largest")
    parser.add_argument("--rounds", type=positive)
    parser.add_argument("--rate", type=positive, help="claims per second and node")
    parser.add_argument("--seconds", type=positive, help="the length of a measurement, and of an epoch")
    parser.set_defaults(**(SHORT if parser.parse_args().short else FULL))
    given = parser.parse_args()
    given.sizes = sorted(set(given.sizes))
    if any(not REPLICAS <= size <= NODES_MAX or given.sizes[-1] % size for size in given.sizes):
        parser.error(f"each of --sizes must be from {REPLICAS} to {NODES_MAX}, and divide the largest")
    return given


def main() -> int:
    given = parse_arguments()
    given.out.mkdir(parents=True, exist_ok=True)
    run, about, began = Run(given.bin, given.out.resolve(), given.short), bench.machine(), time.monotonic()
    plan = {key: getattr(given, key) for key in FULL}
    try:
        results = collect(run, **plan)
    except (Failure, OSError) as error:
        bench.say(f"{error}\nThe nodes' logs are in {run.logs}")
        return 1
    seconds = round(time.monotonic() - began)
    files = {"scale-table.md": results.tables(), "scaling.svg": results.plot(),
             "scale-results.json": json.dumps({"machine": about, "seconds": seconds, "plan": plan, **asdict(results)})}
    for name, text in files.items():
        (run.out / name).write_text(text + "\n", encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}; {given.rate} claims/s per node, "
          f"{given.rounds} rounds, {seconds} s\n\n{results.tables()}\n\nFull results in {run.out}: {', '.join(files)}")
    return 1 if bench.misses_bound(results.ratios(), given.short) else 0


if __name__ == "__main__":
    sys.exit(main())
