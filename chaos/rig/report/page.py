"""report.html: one self-contained page. The verdict comes first, then violations, the user's hunt and checks."""

from html import escape
from pathlib import Path
from urllib.parse import quote

from judge.checks import FAILED, NOT_CHECKED, NOT_EXERCISED, PASSED, by_status
from judge.evidence import Evidence, Json
from judge.exercise import counted
from judge.headline import hunt_warnings
from report import violations
from report.layout import duration, ended_us, failure_name, run_time, sentence, table, with_code
from report.timeline import Timeline, node_names

STYLE = Path(__file__).with_name("style.css").read_text(encoding="utf-8")
WORDS = {"held": "passed", "broken": "failed", "proves little": "inconclusive"}
MEANINGS = {
    "passed": "No violation was found. The result covers only the checks that passed.",
    "warnings": "No violation was found, but the checks are about the cluster. Read the warnings about your hunt.",
    "incomplete": "No violation was found, but the run did not test all that its scenario names.",
    "inconclusive": "No violation was found, but too little happened to rely on that. Run it again.",
    "failed": "The cluster broke a guarantee. Keep this folder: it has the whole history."}
SIGNS = {PASSED: "✓", FAILED: "✗", NOT_CHECKED: "?", NOT_EXERCISED: "–"}


def outcome(verdict: Json) -> str:
    if verdict["incomplete"]:
        return "incomplete"
    return "warnings" if verdict["verdict"] == "held" and hunt_warnings(verdict) else WORDS[verdict["verdict"]]


def bullets(items: list[str]) -> str:
    return f"<ul>{''.join(f'<li>{item}' for item in dict.fromkeys(items))}</ul>" if items else ""


def opening(evidence: Evidence, verdict: Json) -> str:
    run = evidence.run
    notes = [f"Not injected: <b>{escape(one.get('line', one['kind']))}</b> ({escape(one['reason'])})."
             for one in verdict["skipped"]]
    notes += map(sentence, filter(None, (*verdict["proves_little"], verdict["figures"]["silence"])))
    if (warnings := hunt_warnings(verdict)) not in verdict["sentence"]:
        notes.append(f'<a href="#hunt">{warnings}</a>')
    if "prelude" in verdict:
        notes.append(f'The <a href="prelude/report.html">prelude</a>, on this cluster: {escape(verdict["prelude"])}')
    system = "" if run.get("system", "Cairn") == "Cairn" else f"{run['system']}, "
    return (f"<header><p class=soft>{escape(run['scenario'])}, seed {run['seed']}</p>"
            f"<h1>{escape(verdict['sentence'])}</h1><p>{MEANINGS[outcome(verdict)]}</p>{bullets(notes)}"
            f"<p class=soft>{sentence(run['title'])} {escape(system)}{counted(run['nodes'], 'node')}, "
            f"{counted(run['players'], 'player')}, {run['rate']} actions per second.</p></header>")


def checks(verdict: Json) -> str:
    rows, with_examples = [], {one["promise"] for one in verdict["findings"]}
    for one in by_status(verdict["promises"]):
        detail = sentence(one["detail"])
        if one["status"] == FAILED:
            target = f"#failed-{one['id']}" if one["id"] in with_examples else "prelude/report.html"
            detail = f'<a href="{target}">{detail}</a>'
        rows.append(f'<li id="check-{one["id"]}" class="{one["status"].replace(" ", "-")}">'
                    f'<b><span aria-hidden=true>{SIGNS[one["status"]]}</span> {one["status"]}</b> '
                    f"<span>{escape(one['promise'])}</span> <span class=soft>{detail}</span>")
    return ("<h2>Checks</h2><p class=soft>A check is “not exercised” if the fault or feature that it is about did not "
            f"occur. This run then says nothing about it.</p><ul class=checks>{''.join(rows)}</ul>")


def station(one: Json) -> str:
    name = f"{one['title']} ({one['id']})" if one["title"] else one["id"]
    count = counted(one["players"], "player") if one["players"] else "<b class=little>not found</b>"
    unsolved = f", skipped or failed by {one['unsolved']}" if one["unsolved"] else ""
    why = f" ({escape(one['why'])})" if one["why"] else ""
    return f"<li>{escape(name)}: <span class=soft>{count}{unsolved}{why}</span>"


def warning(one: Json) -> str:
    line = f"Line {one['line']}: " if "line" in one else ""
    return f"{escape(line)}<code>{escape(one.get('field', ''))}</code> {with_code(one['detail'])}"


def own_hunt(run: Json, verdict: Json) -> str:
    if not (hunt := verdict.get("hunt_file")):
        return ""
    stations = sorted(hunt["stations"], key=lambda one: bool(one["players"]))
    title = f"“{run['hunt']['title']}”, " if run["hunt"].get("title") else ""
    unjudged = [f"<code>{escape(one['key'])}</code>: {escape(one['why'])}" for one in hunt["unjudged"]]
    changes = [with_code(one) for one in hunt["changes"]]
    warnings = [warning(one) for one in hunt["warnings"]]
    return (f"<h2 id=hunt>Your hunt</h2><p>{escape(title)}<code>{escape(hunt['name'])}</code></p>"
            + (f"<h3 class=little>Warnings</h3>{bullets(warnings)}" if warnings else "")
            + f"<h3>Stations</h3><p>Players found {sum(bool(one['players']) for one in stations)} of "
            f"{counted(len(stations), 'station')}. <span class=soft>They know every place, code and answer, so they "
            "also find what real players could not.</span></p>"
            f"<ul class=stations>{''.join(map(station, stations))}</ul>"
            + (f"<h3>Keys that were not judged</h3>{bullets(unjudged)}" if unjudged else "")
            + (f"<h3>How the played copy differs from your file</h3>{bullets(changes)}" if changes else ""))


def fault_row(run: Json, number: int, fault: Json, waits: list[int]) -> tuple[str, tuple[str, ...]]:
    effect = escape(fault["effect"]) or "<b class=little>no effect observed</b>"
    lasted = duration(fault["ended_us"] - fault["begun_us"])
    recovery = f"median {waits[len(waits) // 2]:.0f} ms, max {waits[-1]:.0f} ms" if waits else ""
    if fault["skipped"]:
        effect, lasted, recovery = f"<b class=little>skipped:</b> {escape(fault['skipped'])}", "", ""
    return f'id="fault-{number}"', (f"<b>{number}</b>", escape(failure_name(fault)), run_time(run, fault["begun_us"]),
                                    lasted, effect, recovery)


def faults(run: Json, verdict: Json) -> str:
    rows = [fault_row(run, number, fault, waits)
            for number, (fault, waits) in enumerate(zip(run["faults"], verdict["figures"]["answered_again_ms"]), 1)]
    headings = ("", "fault", "start", "duration", "effect", "its ranges answered again after")
    return f"<h2>Injected faults</h2>{table(headings, rows)}" if rows else ""


def observed_row(run: Json, number: int, failure: Json) -> tuple[str, tuple[str, ...]]:
    lasted_us = ended_us(run, failure) - failure["begun_us"]
    lasted = "to the end" if not failure.get("ended_us") else duration(lasted_us) if lasted_us else ""
    return f'id="observed-{number}"', (f"<b>O{number}</b>", escape(failure_name(failure)),
                                       run_time(run, failure["begun_us"]), lasted, escape(failure["detail"]))


def observed(evidence: Evidence) -> str:
    run = evidence.run
    if rows := [observed_row(run, number, one) for number, one in enumerate(run.get("observed", ()), 1)]:
        return ("<h2>Observed failures</h2><p class=soft>The rig did not inject these. It saw them from outside, so "
                "their times are approximate. What began before play exercises no check, and neither does an "
                "unreachable address without an election, which may be the rig's own connection."
                f"</p>{table(('', 'failure', 'start', 'duration', 'detail'), rows)}")
    return "<h2>Observed failures</h2><p>None. The rig injects no faults into a target.</p>" * evidence.is_of_target


def statistics(figures: Json) -> str:
    outcomes = ", ".join(f"{count} {name.replace('_', ' ')}"
                         for name, count in sorted(figures["outcomes"].items(), key=lambda one: -int(one[1])))
    return (f"<h2>Statistics</h2><p>{figures['actions']} actions, {figures['answers']} answers, "
            f"{100 * figures['answered_while_playing']:.1f} % answered during play; "
            f"{figures['boards']} boards compared, {figures['won']} limited treasures won.</p>"
            f"<p class=soft>Outcomes: {escape(outcomes) or 'none'}.</p>")


def raw_data(run: Json, folder: Path) -> str:
    def links(label: str, pattern: str) -> list[str]:
        paths = {name: pattern.format(name) for name in node_names(run)}
        found = [f'<a href="./{quote(path)}">{escape(name)}</a>' for name, path in paths.items()
                 if (folder / path).exists()]
        return [f"{label}: {', '.join(found)}"] if found else []

    return "<h2>Raw data</h2>" + bullets([
        '<a href="verdict.json">The verdict as JSON</a>', '<a href="history.jsonl">Every action and its response</a>',
        '<a href="pages.jsonl">The state that nodes reported</a>',
        *links("Logs", "../{}/log" if run.get("is_prelude") else "{}/log"), *links("Metrics over time", "{}.metrics")])


def repeating(evidence: Evidence) -> str:
    run = evidence.run
    if not run.keys() & {"command", "again"}:
        return ""
    command = run.get("command") or f"cairn-chaos run {run['again']}"
    same = "" if evidence.is_of_target else (
        "This repeats the same faults at the same times, although the cluster's behaviour varies between runs. ")
    return (f"<h2>Run it again</h2><pre>{escape(command)}</pre><p class=soft>{same}"
            "<code>cairn-chaos judge FOLDER</code> checks this run's recorded history again.</p>")


def make(evidence: Evidence, verdict: Json, folder: Path) -> str:
    """folder: the run's, whose files the page links to."""
    run = evidence.run
    return f"""<!doctype html>
<html lang="en"><meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>{escape(run["scenario"])}: {outcome(verdict)}</title><style>{STYLE}</style>
<body class="{outcome(verdict)}">
{opening(evidence, verdict)}
{violations.section(evidence, verdict)}
{own_hunt(run, verdict)}
{checks(verdict)}
<h2>Timeline</h2>
{Timeline(evidence, verdict).draw()}
{faults(run, verdict)}
{observed(evidence)}
{statistics(verdict["figures"])}
{repeating(evidence)}
{raw_data(run, folder)}
</body></html>
"""
