"""Line charts as SVG, side by side. Like the manual's diagrams they have a background, and so suit any theme."""

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape

# Of one panel: its size, and the edges of the area within its axes.
WIDTH, HEIGHT = 390, 290
LEFT, RIGHT, TOP, BOTTOM = 56, 370, 58, 240
INSET = 12
STEPS_MAX = 5
COLOURS = ("#0969da", "#bc4c00")


@dataclass(frozen=True)
class Panel:
    """Each line has samples for each of its x values. It joins their `centre`s, and bars show their ranges. The
    horizontal axis is logarithmic, unless `proportional`."""

    title: str
    lines: Mapping[str, Mapping[int, Sequence[float]]]  # by the name in the legend
    centre: Callable[[Sequence[float]], float]
    ceiling: float | None = None  # a line ends where it leaves the chart
    mark: float | None = None  # a dashed horizontal line
    proportional: bool = False  # a dashed line from the origin through the first line's first point


def ticks(highest: float) -> list[float]:
    """Round values from 0 to at least `highest`."""
    power = 10 ** math.floor(math.log10(highest / STEPS_MAX))
    step = next(factor * power for factor in (1, 2, 5, 10) if factor * power * STEPS_MAX >= highest)
    return [step * number for number in range(math.ceil(highest / step) + 1)]


def text(x: float, y: float, words: object, anchor: str = "middle", more: str = "") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}"{more}>{escape(str(words))}</text>'


def short(value: float) -> str:
    return f"{value / 1000:g}k" if value >= 1000 else f"{value:g}"


def labelled(xs: Sequence[int]) -> list[int]:
    """The x values that get a label: all, or round ones if there are many."""
    if len(xs) <= STEPS_MAX:
        return list(xs)
    return [x for power in range(9) for factor in (1, 2, 5) if xs[0] <= (x := factor * 10 ** power) <= xs[-1]]


def shapes(panel: Panel, axis: str) -> Iterator[str]:
    xs = sorted(set().union(*panel.lines.values()))
    linear = panel.centre(next(iter(panel.lines.values()))[xs[0]]) * xs[-1] / xs[0] if panel.proportional else 0
    levels = ticks(panel.ceiling or max(linear, *(max(samples) for line in panel.lines.values()
                                                  for samples in line.values())))
    top = levels[-1]

    def x(value: int) -> int:
        if panel.proportional:
            return round(LEFT + (RIGHT - LEFT - INSET) * value / xs[-1])
        return round(LEFT + INSET + (RIGHT - LEFT - 2 * INSET) * math.log(value / xs[0]) / math.log(xs[-1] / xs[0]))

    def y(value: float) -> int:
        return round(BOTTOM - (BOTTOM - TOP) * min(value, top) / top)

    yield text(LEFT, 24, panel.title, "start", ' font-weight="bold"')
    yield text((LEFT + RIGHT) / 2, BOTTOM + 38, axis)
    yield "".join(text(x(value), BOTTOM + 20, short(value)) for value in labelled(xs))
    for level in levels:
        yield f'<path d="M{LEFT} {y(level)}H{RIGHT}" stroke="#d0d7de"/>'
        yield text(LEFT - 8, y(level) + 4, short(level), "end")
    if panel.mark:
        yield f'<path d="M{LEFT} {y(panel.mark)}H{RIGHT}" stroke="#1f2328" stroke-dasharray="4 4"/>'
    if panel.proportional:
        yield f'<path d="M{LEFT} {BOTTOM}L{x(xs[-1])} {y(linear)}" stroke="#1f2328" stroke-dasharray="4 4"/>'
        yield text(RIGHT, 43, "- - linear", "end")
    for number, ((name, line), colour) in enumerate(zip(panel.lines.items(), COLOURS)):
        shift = 2 * number - (len(panel.lines) - 1)  # keeps the lines' bars apart
        points, marks = [], []
        for value, samples in line.items():
            at, centre = x(value) + shift, panel.centre(samples)
            points.append(f"{at},{y(centre)}")
            if centre > top:
                break
            marks.append(f'<path d="M{at} {y(min(samples))}V{y(max(samples))}" stroke="{colour}" opacity="0.4"/>'
                         f'<circle cx="{at}" cy="{y(centre)}" r="3.5" fill="{colour}"/>')
        yield f'<polyline points="{" ".join(points)}" fill="none" stroke="{colour}" stroke-width="2"/>'
        yield from marks
        if name:
            yield text(LEFT + 110 * number, 43, "● " + name, "start", f' fill="{colour}"')


def draw(title: str, axis: str, panels: Sequence[Panel]) -> str:
    width = WIDTH * len(panels)
    lines = [f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {HEIGHT}" width="{width}" role="img"',
             'font-family="sans-serif" font-size="12" fill="#1f2328">',
             f'<title>{escape(title)}</title><rect width="{width}" height="{HEIGHT}" fill="#f6f8fa"/>']
    for number, panel in enumerate(panels):
        lines += [f'<g transform="translate({WIDTH * number})">', *shapes(panel, axis), "</g>"]
    return "\n".join([*lines, "</svg>"])
