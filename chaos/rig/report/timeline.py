"""The timeline: rows over one time, with the faults shaded behind all of them. Shapes are SVG that
stretches to any width; words are HTML, so that they stay readable on a phone."""

import math
from html import escape
from typing import Iterable

from judge.evidence import Evidence, Json
from report.layout import ended_us, failure_name, placed
from report.series import SLOT_MS, epochs_behind, live_nodes, slots, strips
from report.violations import begun_us, numbered

WIDE = 1000.0  # units from left to right
COLOURS = ("#3b6fb6", "#d98a29", "#3f9c6d", "#a65aa8", "#c4524a", "#6d7f2f", "#2f8f9c", "#8a6a4f",
           "#777777", "#d06f9e", "#b3a325", "#5a54c4")
APART = WIDE / 10  # on a phone, marks that are nearer would overlap


def node_names(run: Json) -> list[str]:
    names: list[str] = run.get("node_names") or [f"n{at + 1}" for at in range(run["nodes"] + run.get("joiners", 0))]
    return names


class Timeline:
    def __init__(self, evidence: Evidence, verdict: Json) -> None:
        self.evidence, run = evidence, evidence.run
        self.failed = sorted((at, number, one["sentence"]) for number, one in numbered(verdict)
                             if (at := begun_us(one)) is not None)
        self.injected = [(number, one) for number, one in enumerate(run["faults"], 1) if not one["skipped"]]
        self.observed = list(enumerate(run.get("observed", ()), 1))
        self.begun = run["begun_us"]
        # The final reads come after the play, and are drawn only if something happened there.
        later = [at for at, *_ in self.failed] + [one["begun_us"] for _, one in self.observed]
        self.length = max(1, run["healed_us"] - self.begun, *(1.02 * (at - self.begun) for at in later))
        self.names = list(dict.fromkeys(
            [*node_names(run), *(leader for strip in strips(evidence) for leader in strip.leaders if leader)]))

    def at(self, us: float) -> float:
        return round(float(max(0.0, min(WIDE, (us - self.begun) * WIDE / self.length))), 1)

    def colour(self, node: str) -> str:
        return COLOURS[self.names.index(node) % len(COLOURS)] if node in self.names else "#0000"

    # --- Shapes -----------------------------------------------------------------------------------

    def shade(self, failure: Json, kind: str, high: float) -> str:
        left, right = self.at(failure["begun_us"]), self.at(ended_us(self.evidence.run, failure))
        return (f'<rect class="{kind}" x="{left}" y="0" height="{high}" width="{max(3.0, right - left):.1f}">'
                f'<title>{"observed" if kind == "observed" else "injected"}: {escape(failure_name(failure))}</title>'
                "</rect>")

    def shades(self, high: float) -> str:
        return "".join([*(self.shade(one, "fault", high) for _, one in self.injected),
                        *(self.shade(one, "observed", high) for _, one in self.observed),
                        *(f'<line class="failed" x1="{self.at(at)}" x2="{self.at(at)}" y1="0" y2="{high}"/>'
                          for at, *_ in self.failed)])

    def row(self, title: str, scale: str, high: float, shapes: str) -> str:
        return (f'<div class="row"><p><b>{escape(title)}</b> <span>{escape(scale)}</span></p>'
                f'<svg viewBox="0 0 {WIDE} {high}" preserveAspectRatio="none" '
                f'style="height:{high}px" role="img" aria-label="{escape(title)}">'
                f'{self.shades(high)}{shapes}</svg></div>')

    @staticmethod
    def line(points: Iterable[tuple[float, float]], kind: str) -> str:
        text = " ".join(f"{x},{y:.1f}" for x, y in points)
        return f'<polyline class="{kind}" points="{text}"/>' if text else ""

    def answers(self) -> str:
        seen = slots(self.evidence)
        most = max([slot.answers for slot in seen], default=1) or 1
        wide = SLOT_MS * 1000 * WIDE / self.length
        bars = "".join(f'<rect class="bar" x="{at * wide:.1f}" width="{wide * 0.86:.1f}" '
                       f'y="{70 - 66 * slot.answers / most:.1f}" '
                       f'height="{66 * slot.answers / most:.1f}"/>' for at, slot in enumerate(seen))
        return self.row("Throughput", f"answered actions; peak: {most * 1000 // SLOT_MS} per second", 70, bars)

    def nodes(self) -> str:
        """Omitted if their number never changes."""
        steps = live_nodes(self.evidence)
        if len(steps) < 2:
            return ""
        most = max(count for _, count in steps)
        ends = [self.at(at) for at, _ in steps[1:]] + [WIDE]
        points = [(x, 56 - 52 * count / most) for (at, count), end in zip(steps, ends) for x in (self.at(at), end)]
        return self.row("Nodes", f"alive; {steps[0][1]} at first, at most {most}, {steps[-1][1]} at the end", 56,
                        self.line(points, "median"))

    def waits(self) -> str:
        """Logarithmic: 1 ms is the ground, each decade a step."""
        seen = slots(self.evidence)
        worst = max([slot.worst_ms for slot in seen], default=1.0)
        decades = max(2, len(str(int(worst))))

        def points(values: list[float]) -> list[tuple[float, float]]:
            return [(self.at(self.begun + (at + 0.5) * SLOT_MS * 1000),
                     70 - 66 * min(1.0, max(0.0, _log10(value) / decades)))
                    for at, value in enumerate(values)]

        steps = "".join(f'<line class="step" x1="0" x2="{WIDE}" y1="{70 - 66 * step / decades:.1f}" '
                        f'y2="{70 - 66 * step / decades:.1f}"/>' for step in range(1, decades))
        lines = (self.line(points([slot.worst_ms for slot in seen]), "worst")
                 + self.line(points([slot.median_ms for slot in seen]), "median"))
        return self.row("Latency", "p50, and p99 in blue; lines: "
                        + ", ".join(_short(10 ** step) for step in range(1, decades))
                        + f"; worst {_short(worst)}", 70, steps + lines)

    def leaders(self) -> str:
        seen = strips(self.evidence)
        count = max([len(strip.leaders) for strip in seen], default=1)
        high = 6 * count
        cells = []
        for number in range(count):
            begun, leader = 0, ""
            for strip in [*seen, None]:
                now = strip.leaders[number] if strip and number < len(strip.leaders) else ""
                if strip is not None and now == leader:
                    continue
                until = strip.from_us if strip else self.evidence.run["ended_us"]
                if leader:
                    cells.append(f'<rect x="{self.at(begun)}" y="{number * 6}" height="5" fill="'
                                 f'{self.colour(leader)}" width="{self.at(until) - self.at(begun):.1f}"/>')
                begun, leader = until, now
        names = " ".join(f'<span><i style="background:{self.colour(name)}"></i>{escape(name)}</span>'
                         for name in self.names)
        return self.row("Range leaders", "", high, "".join(cells)).replace(
            "<span></span>", f'<span class="names">{names}</span>', 1)

    def settling(self) -> str:
        told = epochs_behind(self.evidence)
        worst = max([behind for _, behind in told], default=0.0)
        top = max(3.0, worst)
        points = [(self.at(at), 44 - 40 * behind / top) for at, behind in told]
        return self.row("Unsettled epochs", f"how long prizes wait for their winners; worst: {worst:.1f}", 44,
                        self.line(points, "median"))

    def lateness(self) -> str:
        late = self.evidence.run["late"]
        marks = "".join(f'<rect class="late" x="{self.at(at)}" y="0" height="10" width="'
                        f'{max(1.5, ms * 1000 * WIDE / self.length):.1f}"/>' for at, ms in late)
        worst = max([ms for _, ms in late], default=0)
        return self.row("Scheduling lag of the rig", f"may explain gaps above; worst: {worst:.0f} ms",
                        10, marks)

    def labels(self, failures: list[tuple[int, Json]], kind: str, prefix: str) -> str:
        """Above the rows: what happened, with its number in the table."""
        marks, last = "", -WIDE
        for number, failure in failures:
            place = self.at(failure["begun_us"])
            if place - last >= APART:
                marks += (f'<a href="#{kind}-{number}" style="left:min({place / 10:.1f}%,100% - 2.6em)" '
                          f'title="{escape(failure_name(failure))}">{prefix}{number}</a>')
                last = place
        return marks and f'<div class="marks {kind}">{marks}</div>'

    def flags(self) -> str:
        """A link to each violation. Those that are close together share a row."""
        rows: list[tuple[float, list[str]]] = []
        for at, number, sentence in self.failed:
            if not rows or self.at(at) - rows[-1][0] >= APART / 2:
                rows.append((self.at(at), []))
            rows[-1][1].append(f'<a href="#violation-{number}" title="{escape(sentence)}">V{number}</a>')
        return "".join(placed(place / 10, place / 10, " ".join(links), "flags") for place, links in rows)

    def legend(self) -> str:
        entries = (("injected", "fault that the rig injected", self.injected),
                   ("observed", "failure that the rig observed, not injected", self.observed),
                   ("bad", "violation", self.failed))
        return "<p class=legend>" + " ".join(f'<span><i style="background:var(--{colour})"></i>{text}</span>'
                                             for colour, text, present in entries if present) + "</p>"

    def draw(self) -> str:
        seconds = self.length / 1e6
        step = next(step for step in (1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800) if
                    seconds / step <= 7 or step == 1800)
        ticks = "".join(f'<span style="left:{100 * at / seconds:.2f}%">{at} s</span>'
                        for at in range(0, int(seconds * 0.9) + 1, step))
        labels = self.flags() + self.labels(self.injected, "fault", "") + self.labels(self.observed, "observed", "O")
        return (f'{self.legend()}<div class="timeline">{labels}{self.answers()}{self.nodes()}{self.waits()}'
                f'{self.leaders()}{self.settling()}{self.lateness()}<div class="ticks">{ticks}</div></div>')


def _log10(value: float) -> float:
    return math.log10(max(value, 1.0))


def _short(ms: float) -> str:
    return f"{ms / 1000:.1f} s".replace(".0", "") if ms >= 1000 else f"{ms:.0f} ms"
