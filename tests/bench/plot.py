"""Line charts as SVG, side by side. Like the manual's diagrams they have a background, and so suit any theme."""

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from html import escape

# Of one panel: its size, and the edges of the area within its axes.
WIDTH, HEIGHT = 390, 290
LEFT, RIGHT, TOP, BOTTOM = 56, 370, 58, 240
STEPS_MAX = 5
COLOURS = ("#0969da", "#bc4c00")


@dataclass(frozen=True)
class Panel:
    """Each line has samples for each category. It joins their `centre`s, and bars show their ranges."""

    title: str
    lines: dict[str, Sequence[Sequence[float]]]  # by the name in the legend
    centre: Callable[[Sequence[float]], float]


def ticks(highest: float) -> list[float]:
    """Round values from 0 to at least `highest`."""
    power = 10 ** math.floor(math.log10(highest / STEPS_MAX))
    step = next(factor * power for factor in (1, 2, 5, 10) if factor * power * STEPS_MAX >= highest)
    return [step * number for number in range(math.ceil(highest / step) + 1)]


def text(x: float, y: float, words: object, anchor: str = "middle", more: str = "") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}"{more}>{escape(str(words))}</text>'


def shapes(panel: Panel, axis: str, categories: Sequence[object]) -> Iterator[str]:
    levels = ticks(max(max(samples) for line in panel.lines.values() for samples in line))
    xs = [LEFT + (RIGHT - LEFT) * (number + 0.5) / len(categories) for number in range(len(categories))]

    def y(value: float) -> int:
        return round(BOTTOM - (BOTTOM - TOP) * value / levels[-1])

    yield text(LEFT, 24, panel.title, "start", ' font-weight="bold"')
    yield text((LEFT + RIGHT) / 2, BOTTOM + 38, axis)
    yield "".join(text(x, BOTTOM + 20, category) for x, category in zip(xs, categories))
    for level in levels:
        yield f'<path d="M{LEFT} {y(level)}H{RIGHT}" stroke="#d0d7de"/>'
        yield text(LEFT - 8, y(level) + 4, f"{level:g}", "end")
    for number, ((name, line), colour) in enumerate(zip(panel.lines.items(), COLOURS)):
        shift = 6 * number - 3 * (len(panel.lines) - 1)  # keeps the lines' bars apart
        points = [(round(x + shift), y(panel.centre(samples))) for x, samples in zip(xs, line)]
        path = " ".join(f"{x},{height}" for x, height in points)
        yield f'<polyline points="{path}" fill="none" stroke="{colour}" stroke-width="2"/>'
        for (x, height), samples in zip(points, line):
            yield (f'<path d="M{x} {y(min(samples))}V{y(max(samples))}" stroke="{colour}"/>'
                   f'<circle cx="{x}" cy="{height}" r="3.5" fill="{colour}"/>')
        if name:
            yield text(LEFT + 110 * number, 43, "● " + name, "start", f' fill="{colour}"')


def draw(title: str, axis: str, categories: Sequence[object], panels: Sequence[Panel]) -> str:
    """All panels have the categories, evenly spaced, on their horizontal axis."""
    width = WIDTH * len(panels)
    lines = [f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {HEIGHT}" width="{width}" role="img"',
             'font-family="sans-serif" font-size="12" fill="#1f2328">',
             f'<title>{escape(title)}</title><rect width="{width}" height="{HEIGHT}" fill="#f6f8fa"/>']
    for number, panel in enumerate(panels):
        lines += [f'<g transform="translate({WIDTH * number})">', *shapes(panel, axis, categories), "</g>"]
    return "\n".join([*lines, "</svg>"])
