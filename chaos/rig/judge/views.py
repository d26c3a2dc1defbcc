"""What nodes show beside answers: it is the same on all of them, and stays as it is."""

import re

from judge.evidence import Evidence, Json
from judge.findings import Findings
from judge.operations import Operation, event, showing
from judge.versions import Versions

WINNER = ("place", "player", "hlc", "range", "epoch")


def check_clusters(pages: list[Json], recovered: int, findings: Findings) -> None:
    """One cluster id, and one more for each time that a new cluster was made of what was left; in a
    term a range has one leader."""
    leaders: dict[tuple[int, int], tuple[str, Json]] = {}
    ids = {page["body"]["cluster_id"]: page for page in reversed(pages)}
    if len(ids) > 1 + recovered:
        findings.add("leader", f"there are {len(ids)} clusters", ids=sorted(ids),
                     at=[showing(page, f"cluster {id}") for id, page in ids.items()])
    for page in pages:
        for one in page["body"]["ranges"]:
            if "leader" not in one or "term" not in one:
                continue
            told = leaders.setdefault((one["range"], one["term"]), (one["leader"], page))
            if told[0] != one["leader"]:
                findings.add("leader", f"range {one['range']} has two leaders in term {one['term']}",
                             at=[showing(view, f"{leader} leads range {one['range']} in term {one['term']}")
                                 for leader, view in (told, (one["leader"], page))],
                             told=(told[0], told[1]["node"]), other=(one["leader"], page["node"]))


def check_epochs(pages: list[Json], findings: Findings) -> None:
    """Complete ones have the same digests everywhere."""
    digests: dict[tuple[str, str], tuple[str, Json]] = {}
    for page in pages:
        body = page["body"]
        if body["state"] != "complete":
            continue
        # A node that has just restarted may not know a new hunt's id yet.
        named = [(f"hunt {one['hunt']}", one["digest"]) for one in body["hunts"] if "hunt" in one]
        named += [(f"range {one['range']}", one["digest"]) for one in body["summaries"]]
        for name, digest in named:
            first = digests.setdefault((body["epoch"], name), (digest, page))
            # An id that was deleted and created again names the old hunt on a node that lags behind.
            if first[0] != digest and digest not in (one["digest"] for one in first[1]["body"]["hunts"]
                                                     if "hunt" not in one):
                findings.add("same", f"{name} has two digests in epoch {body['epoch']}",
                             at=[showing(view, f"{name}: {value}") for value, view in (first, (digest, page))],
                             nodes=(first[1]["node"], page["node"]))


def complete_boards(pages: list[Json], findings: Findings) -> dict[int, Json]:
    """One for each epoch; another node, or a later time, shows the same. `frozen_epoch` depends on the time
    of the request, so check_frozen_epochs compares it."""
    boards: dict[int, Json] = {}
    for page in pages:
        body = page["body"]
        if body["state"] != "complete":
            continue
        first = boards.setdefault(int(body["epoch"]), page)["body"]
        if {**first, "frozen_epoch": None} != {**body, "frozen_epoch": None}:
            findings.add("final", f"the board of epoch {body['epoch']} differs at "
                         f"{page['node']}, or changed later", first=first["entries"][:3],
                         other=body["entries"][:3], at=[boards[int(body["epoch"])], page])
    return {epoch: page["body"] for epoch, page in boards.items()}


def check_frozen_epochs(pages: list[Json], versions: Versions, findings: Findings) -> None:
    for page in (page for page in pages if page["body"]["state"] == "complete"):
        epoch, named = int(page["body"]["epoch"]), page["body"].get("frozen_epoch")
        if (named and int(named)) not in (allowed := versions.frozen_epochs(epoch, page["asked_us"])):
            findings.add("final", f"the board of epoch {epoch} has the wrong frozen_epoch at {page['node']}",
                         at=[showing(page, f"frozen_epoch {named}")], named=named, allowed=list(allowed))


def partial_boards(pages: list[Json]) -> dict[int, Json]:
    """For each epoch, the one with the most ranges."""
    boards = sorted((page["body"] for page in pages if page["body"]["state"] == "partial"),
                    key=lambda body: -len(body["missing_ranges"]))
    return {int(body["epoch"]): body for body in boards}


def showing_winners(page: Json | None, treasure: str, winners: list[Json]) -> Operation | None:
    return showing(page, f"{treasure} won by {', '.join(one['player'][:8] for one in winners) or 'nobody'}")


def check_awards(pages: list[Json], findings: Findings) -> None:
    """Who won stays: each list begins with the one before it."""
    longest: dict[str, tuple[list[Json], Json]] = {}
    for page in pages:
        for treasure in page["body"]["awards"]:
            name = treasure["treasure"]
            # What was done by hand to a winner since is no change of who won.
            winners = [{key: one[key] for key in WINNER} for one in treasure["winners"]]
            before = longest.setdefault(name, (winners, page))
            shorter, longer = sorted((before, (winners, page)), key=lambda one: len(one[0]))
            if longer[0][:len(shorter[0])] != shorter[0]:
                findings.add("final", f"the winners of {name} have changed", one=before[0], other=winners,
                             at=[showing_winners(before[1], name, before[0]), showing_winners(page, name, winners)])
            longest[name] = longer


def check_proofs(pages: list[Json], findings: Findings) -> None:
    """What a hunt proves only grows, and a node that is behind shows the beginning of what others do. A cluster
    that was made of what was left has a list of its own."""
    longest: dict[str, tuple[list[str], Json]] = {}
    for page in pages:
        name, own = page["body"]["name"], (page["body"]["lines"], page)
        shorter, longer = sorted((longest.get(name, own), own), key=lambda one: len(one[0]))
        if longer[0][:len(shorter[0])] != shorter[0]:
            findings.add("same", f"{shorter[1]['node']} has a proof of winners that contradicts one from "
                         f"{longer[1]['node']}", at=[shorter[1], longer[1]], one=shorter[0], other=longer[0])
        longest[name] = longer


def noticed(evidence: Evidence, sentence: str, at_us: int) -> list[Operation]:
    """An event at the first node that the sentence names, if it names one."""
    nodes = {page.get("node") for page in evidence.pages}
    return [event(sentence, at_us, node=next((word for word in re.findall(r"[\w.-]+", sentence) if word in nodes), ""))]


def check_ends(evidence: Evidence, findings: Findings) -> None:
    run = evidence.run
    for one in run["fallen"]:
        noticed_us = one.get("noticed_us", run["healed_us"])
        last_us = max((page["at_us"] for page in evidence.shown("cluster")
                       if page["node"] == one["node"] and page["at_us"] <= noticed_us), default=run["begun_us"])
        findings.add("alive", f"{one['node']} exited unexpectedly with code {one['code']}", says=one["says"],
                     at=[event("exits at some time after its last response", last_us, noticed_us, one["node"])])
    for sentence in run["stuck"]:
        findings.add("back", sentence, noticed(evidence, sentence, run["healed_us"]))
    for sentence in run.get("aged_lost", []):
        findings.add("kept", f"the history from before the run has changed: {sentence}",
                     noticed(evidence, sentence, run["ended_us"]))
    for node, code in run["exits"].items():
        if code != 0:
            findings.add("alive", f"{node} exited with code {code} on a graceful stop",
                         at=[event(f"is stopped, and exits with code {code}", run["ended_us"], node=node)])


def check_replayed(run: Json, findings: Findings) -> None:
    """What nodes have archived, where they were told to, comes to what the cluster had."""
    replayed = run.get("replayed", {})
    for one in replayed.get("different", []) + replayed.get("unreadable", []):
        findings.add("same", f"the archives of group {one['group']} do not reproduce its state: {one['why']}",
                     at=[event(f"the archives of group {one['group']} are replayed", run["ended_us"])])


def check(evidence: Evidence, versions: Versions, findings: Findings) -> dict[int, Json]:
    check_ends(evidence, findings)
    check_replayed(evidence.run, findings)
    recovered = sum(fault.get("recovers", False) for fault in evidence.run["faults"])
    check_clusters(evidence.shown("cluster"), recovered, findings)
    check_epochs(evidence.shown("epoch"), findings)
    check_awards(evidence.shown("awards"), findings)
    check_proofs(evidence.shown("proof"), findings)
    check_frozen_epochs(evidence.shown("board"), versions, findings)
    return complete_boards(evidence.shown("board"), findings)
