"""The failures that the responses of a cluster reveal. It does no I/O, and times are arguments.

Nodes disagree: one that is cut off sees all others as failed. So the witnesses are the nodes that responded lately and
see a majority alive, or all that responded if none does. A failure begins and ends only when they agree."""

from collections.abc import Callable, Iterable
from typing import Any

Json = dict[str, Any]
Key = tuple[str, str]

FRESH_US = 2000000  # how long a node's view counts
LEADERLESS_US = 400000  # a leadership transfer takes less
FAILED_POLLS = 5  # in a row; fewer may be a load balancer's dead nodes
SILENT_US = 2500000  # without a response, however few polls that were
START_US = 5000000  # between the others' noticing that a node is down and its start, either way
SYSTEM = -1
LISTED_MAX = 8
DOWN = {"failed": ("failed", "has failed"), "left": ("stopped", "was stopped")}


def groups_of(view: Json) -> dict[int, Json]:
    return {SYSTEM: view["system"]} | {one["range"]: one for one in view["ranges"]}


def members_of(view: Json) -> dict[str, Json]:
    """Of two members with one name, the live one counts."""
    members: list[Json] = view["members"]
    return {member["name"]: member for member in sorted(members, key=lambda one: bool(one["state"] == "alive"))}


def sees_majority(view: Json) -> bool:
    return 2 * [member["state"] for member in view["members"]].count("alive") > len(view["members"])


def describe(groups: Iterable[int]) -> str:
    ranges = sorted(set(groups) - {SYSTEM})
    parts = ["the system group"] if SYSTEM in groups else []
    if len(ranges) > LISTED_MAX:
        parts.append(f"{len(ranges)} ranges")
    elif ranges:
        parts.append(f"range{'s' if len(ranges) > 1 else ''} {', '.join(map(str, ranges))}")
    return " and ".join(parts)


class Observations:
    def __init__(self, begun_us: int, say: Callable[[str], None]) -> None:
        self.begun_us, self.say = begun_us, say
        self.entries: list[Json] = []  # `observed` of run.json
        self.lasting: dict[Key, Json] = {}  # entries that have not ended
        self.onsets: dict[Key, int] = {}  # the first sign of what may become an entry
        self.failed_polls: dict[str, int] = {}
        self.views: dict[str, tuple[int, Json]] = {}  # the latest of each node
        self.ids: dict[str, set[str]] = {}  # that each member's name has had
        self.starts: set[int] = set()
        self.affected: dict[str, set[int]] = {}  # the groups of a lasting entry, by its kind

    def _add(self, kind: str, nodes: list[str], detail: str, **times: int) -> Json:
        self.entries.append({"kind": kind, "nodes": nodes, "detail": detail, **times})
        self.say(detail)
        return self.entries[-1]

    def _begin(self, key: Key, kind: str, nodes: list[str], detail: str) -> None:
        if key not in self.lasting:
            self.lasting[key] = self._add(kind, nodes, detail, begun_us=self.onsets[key])

    def _end(self, key: Key, at_us: int, message: str) -> None:
        self.onsets.pop(key, None)
        if entry := self.lasting.pop(key, None):
            entry["ended_us"] = at_us
            self.say(f"{message} after {(at_us - entry['begun_us']) / 1e6:.1f} s")

    def poll_failed(self, url: str, node: str | None, asked_us: int, at_us: int) -> bool:
        """Returns whether the address counts as unreachable. `node` is None for a load balancer."""
        key = ("address", url)
        self.failed_polls[url] = self.failed_polls.get(url, 0) + 1
        since_us = self.onsets.setdefault(key, asked_us)
        if self.failed_polls[url] >= FAILED_POLLS or at_us - since_us >= SILENT_US:
            self._begin(key, "unreachable", [node] if node else [],
                        f"{node} does not respond at {url}" if node else f"{url} does not respond")
            self.views.pop(node or "", None)
        return key in self.lasting

    def poll_succeeded(self, url: str, view: Json, at_us: int) -> None:
        self.failed_polls[url] = 0
        self._end(("address", url), at_us, f"{url} responds again")
        self.views[view["node"]] = (at_us, view)
        fresh = [one for seen_us, one in sorted(self.views.values(), key=lambda pair: pair[0])
                 if at_us - seen_us <= FRESH_US]
        witnesses = [one for one in fresh if sees_majority(one)] or fresh
        self._follow_members(witnesses, at_us)
        self._follow_groups(witnesses, at_us)

    def _follow_members(self, witnesses: list[Json], at_us: int) -> None:
        lists = {view["node"]: members_of(view) for view in witnesses}
        for name in sorted({*self.ids, *(name for members in lists.values() for name in members)}):
            # A node never reports its own failure.
            reports = [members[name] for node, members in lists.items()
                       if name in members and (node != name or len(lists) == 1)]
            self._follow_ids(name, {member["id"] for member in reports}, at_us)
            key, states = ("member", name), [member["state"] for member in reports]
            if all(state == "alive" for state in states):
                self._end(key, at_us, f"{name} is back" if states else f"{name} was removed")
                continue
            self.onsets.setdefault(key, at_us)
            if all(state in DOWN for state in states):
                kind, words = DOWN[states[-1]]
                self._begin(key, kind, [name], f"{name} {words}")

    def _follow_ids(self, name: str, ids: set[str], at_us: int) -> None:
        known = self.ids.setdefault(name, set(ids))
        if not ids <= known:
            known |= ids
            self._add("replaced", [name], f"{name} has joined again with an empty data directory", begun_us=at_us,
                      ended_us=at_us)

    def _follow_groups(self, witnesses: list[Json], at_us: int) -> None:
        down = {name for what, name in self.lasting if what == "member"}
        views = [groups_of(view) for view in witnesses]
        # News of a return takes a moment, so in a rolling restart the members' states alone would mislead.
        lost = {number for number, group in views[-1].items()
                if "leader" not in group and group["voters"]
                and 2 * len(set(group["voters"]) - down) <= len(group["voters"])}
        leaderless = {number for number in views[-1] if not any("leader" in view.get(number, {}) for view in views)}
        voters = {name for number in lost for name in views[-1][number]["voters"]}
        self._follow_lack("quorum", lost, sorted(down & voters), at_us, 0)
        explained = set() if ("groups", "leader") in self.lasting else lost
        self._follow_lack("leader", leaderless - explained, [], at_us, LEADERLESS_US)

    def _follow_lack(self, what: str, groups: set[int], nodes: list[str], at_us: int, minimum_us: int) -> None:
        key = ("groups", what)
        if not groups:
            self._end(key, at_us, f"the lack of a {what} has ended")
            self.affected.pop(what, None)
        elif at_us - self.onsets.setdefault(key, at_us) >= minimum_us:
            self.affected[what] = self.affected.get(what, set()) | groups
            detail = f"no {what} in {describe(self.affected[what])}"
            self._begin(key, f"no {what}", nodes, detail)
            self.lasting[key] |= {"detail": detail, "nodes": sorted({*self.lasting[key]["nodes"], *nodes})}

    def process_started(self, node: str | None, start_us: int) -> None:
        """Metrics do not name their node, so behind a load balancer it is the one that was down at the time."""
        if start_us <= self.begun_us or start_us in self.starts:
            return
        self.starts.add(start_us)
        nodes = {node} if node else {
            entry["nodes"][0] for entry in self.entries if entry["kind"] in ("failed", "stopped")
            and entry["begun_us"] - START_US <= start_us <= entry.get("ended_us", start_us)}
        names = list(nodes) if len(nodes) == 1 else []
        self._add("restarted", names, f"{names[0] if names else 'a node'} has restarted", begun_us=start_us,
                  ended_us=start_us)

    def since(self, from_us: int) -> list[Json]:
        """Returns the entries that had not ended by then, in order, cut to begin no earlier."""
        return sorted(({**entry, "begun_us": max(entry["begun_us"], from_us)} for entry in self.entries
                       if entry.get("ended_us", from_us) >= from_us), key=lambda entry: int(entry["begun_us"]))
