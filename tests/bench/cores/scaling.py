"""The highest rate of single JSON claims with a bounded p99, by number of workers, on one node.

A small machine imitates a large one: the core thread and each worker get the same small share of a CPU."""

import statistics
from collections.abc import Callable, Sequence
from contextlib import ExitStack, nullcontext
from dataclasses import asdict, dataclass
from functools import partial

import bench
from bench import redis_claims, shares
from bench.cluster import Background, Spell
from bench.cores import search
from bench.cores.run import CONNECTIONS, EPOCH_MS, Run, ThreadedNode
from bench.paired import Figure, Json, Table
from harness import Failure

WORKERS = (0, 1, 2, 4)
BOUNDS = {2: 1.8, 4: 3}  # by workers: the least ratio of throughput to that with none
SHARE = 0.1
MANY_CPUS = 8
NODE_CPUS = max(WORKERS) + 2  # with the core thread and the log writer

# Gives each of a process's threads its share.
Hold = Callable[[int, Sequence[int]], object]


@dataclass
class Trial(search.Trial):
    batch: float  # requests per hand-off to the core thread; 0 without workers
    core_used: float  # of its share, or of a CPU
    worker_used: float  # likewise, by the busiest worker


def p99_limit_ms(run: Run) -> int:
    return run.size(1000, 100)


def generators(run: Run) -> int:
    """One cairn-load cannot saturate workers that have whole CPUs."""
    return 1 if run.shares else max(2, min(run.cpus - NODE_CPUS, 8))


def merge(reports: Sequence[Json]) -> Json:
    """Of simultaneous runs of cairn-load. The highest p99 is an upper bound of the p99 of all."""
    sums = ("rate", "acknowledged", "unknown", "refused", "unsent", "retries")
    return {**{key: sum(report[key] for report in reports) for key in sums},
            **{key: max(report[key] for report in reports) for key in ("p99_ms", "late_p99_ms")}}


def offer(run: Run, node: ThreadedNode, rate: float) -> Json:
    count = generators(run)
    command = node.load_command({"rate": round(rate / count), "seconds": run.seconds, "format": "json",
                                 "players": run.size(500, 5000), "connections": CONNECTIONS, "connect-first": None})
    with ExitStack() as stack:
        loads = [stack.enter_context(Background(command)) for _ in range(count)]
        return merge([load.report(run.seconds + 60) for load in loads])


def attempt(run: Run, node: ThreadedNode, rate: float) -> Trial:
    share = SHARE if run.shares else 1
    handoffs, spell = node.handoffs(), Spell([node])
    plain, report = search.run_trial(partial(offer, run, node, rate), rate, p99_limit_ms(run))
    (used,), available_s = spell.threads_s(), share * spell.seconds()
    plain.players_cpu /= generators(run)
    # --connect-first sends one request per connection, each on its own.
    batches = max(1, node.handoffs() - handoffs - CONNECTIONS * generators(run))
    trial = Trial(**asdict(plain), batch=report["acknowledged"] / batches if node.workers else 0,
                  core_used=used[node.core_thread] / available_s,
                  worker_used=max((used[thread] for thread in node.worker_threads()), default=0) / available_s)
    run.note("scaling", {"workers": node.workers, "asked": rate, **report, **asdict(trial), "limit": trial.limit()})
    return trial


def cairn_most(run: Run, workers: int, hold: Hold) -> search.Most:
    with ThreadedNode(run.bin, str(run.out), EPOCH_MS, workers=workers) as node:
        hold(node.process.pid, [node.core_thread, *node.worker_threads()])
        most = search.seek(partial(attempt, run, node), run.size(1.5, 1.06))
    bench.say(f"http.threads {workers}: {most.trial.rate:.0f} claims/s, p99 {most.trial.p99_ms:.1f} ms"
              + (f"; {most.limit} may be the limit" if most.limit else ""))
    return most


def saturate_rival(run: Run, product: str, workers: int, hold: Hold) -> Json:
    """A closed loop without a limit on the p99, which throttled I/O threads exceed even on a few connections."""
    # io-threads counts the main thread. Redis 7 reads on the others only if told to; Valkey ignores the option.
    options = ["--io-threads", str(workers + 1), "--io-threads-do-reads", "yes", "--auto-aof-rewrite-percentage", "0"]
    with redis_claims.Redis(str(run.out), product, tcp=True, options=options) as redis:
        threads = shares.threads_named(redis.server.pid, r"io_thd_\d+")
        if len(threads) != workers:
            raise Failure(f"{product}-server has {len(threads)} threads named io_thd_N, instead of {workers}")
        hold(redis.server.pid, [redis.server.pid, *threads])
        connections = CONNECTIONS * generators(run)
        count = round(run.seconds * redis.claims(4 * connections, False, connections)["rate"])
        report = redis.claims(max(count, connections), False, connections)
    bench.say(f"  {product}: {report['rate']:.0f} claims/s, p99 {report['p99_ms']:.1f} ms")
    return run.note(product, {"workers": workers, **report})


@dataclass
class Results:
    """Both are by number of workers."""

    cairn: dict[int, list[search.Most]]
    product: str | None
    rival: dict[int, list[Json]]

    def rival_values(self, workers: int, key: str) -> list[float]:
        return [report[key] for report in self.rival[workers]]

    def figures(self) -> list[Figure]:
        def pairs(workers: int) -> list[tuple[float, float]]:
            return [(baseline.trial.rate, most.trial.rate)
                    for baseline, most in zip(self.cairn[0], self.cairn[workers])]

        return [Figure(f"throughput with {workers} workers", "claims/s", pairs(workers), (">=", bound), digits=0)
                for workers, bound in BOUNDS.items()]

    def table(self) -> Table:
        lines = [["workers", "claims/s", "requests per hand-off", "core thread busy", "busiest worker",
                  *([f"{self.product.title()}, saturated: claims/s", "p99, ms"] if self.product else [])]]
        for workers, rounds in self.cairn.items():
            most = search.typical(rounds)
            trial = most.trial
            assert isinstance(trial, Trial)
            lines.append([str(workers), ("≥ " if most.limit else "") + bench.number(trial.rate, 0),
                          f"{trial.batch:.1f}" if workers else "", f"{100 * trial.core_used:.0f} %",
                          f"{100 * trial.worker_used:.0f} %" if workers else "",
                          *(bench.number(statistics.median(self.rival_values(workers, key)), 0)
                            for key in ("rate", "p99_ms") if self.product)])
        return lines


def collect(run: Run) -> Results:
    product = next(filter(redis_claims.is_there, ("valkey", "redis")), None)
    results = Results({workers: [] for workers in WORKERS}, product, {workers: [] for workers in WORKERS})
    with shares.Shares(SHARE) if run.shares else nullcontext() as held:
        def hold(pid: int, threads: Sequence[int]) -> None:
            if held is not None:
                held.free()
                held.hold_threads("server", pid, threads)

        for workers in run.turns(WORKERS):
            results.cairn[workers].append(cairn_most(run, workers, hold))
            if product:
                results.rival[workers].append(saturate_rival(run, product, workers, hold))
    return results


def measure(run: Run) -> None:
    results = collect(run)
    for figure in results.figures():
        run.add(figure)
    run.tables.append(results.table())
    limit = f"p99 within {p99_limit_ms(run)} ms"
    each = f"{100 * SHARE:.0f} % of a CPU per thread" if run.shares else f"{run.cpus} CPUs"
    run.notes.append(f"Throughput is the highest rate with {limit}, with {each}.")
    for workers, rounds in results.cairn.items():
        if bottleneck := search.typical(rounds).limit:
            run.notes.append(f"With http.threads {workers}, {bottleneck} may have been the limit, "
                             "which would distort the ratios.")
    if results.product and run.shares:
        run.notes.append(f"{results.product.title()}'s I/O threads spin while they wait, which a CPU quota penalises.")
