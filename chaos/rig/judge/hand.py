"""What an organiser did by hand: each order that was answered holds, once; nothing was done to anybody
that nobody ordered. versions.py checks the versions that publishing and resuming create.
What follows for answers and boards is judged by replay.py, which
knows from the lists of corrections where each of them stands in its range's log."""

from dataclasses import dataclass, replace
from typing import Iterable

from judge import erasures
from judge.erasures import OFF_US
from judge.evidence import Action, Evidence, Json
from judge.findings import Findings
from judge.operations import Operation, event, showing
from judge.versions import Versions

# A try that had no answer may lie somewhere on its way, and be carried out behind another one that had.
LATE_US = 30000000

ORDERS = 10  # a run with fewer proves little

TYPES = {"ban": "banned", "unban": "unbanned", "adjust": "adjusted", "withdraw": "adjusted",
         "void": "voided", "repair": "timed"}
REPAIR_STAMPS = 3  # the last is its own, and those before it are for the finds that it voids
REFUSED = {"void": 409, "erase": 409}  # what is pending


@dataclass(frozen=True)
class Correction:
    """As his range's log has it."""

    player: str
    range: int
    hlc: int
    type: str
    key: str
    points: int
    seq: int
    start_ms: int | None = None  # these two as a repair has left them
    finish_ms: int | None = None
    is_replaced: bool = False  # it is the void of a finish by a repair

    @property
    def at_us(self) -> int:
        return self.hlc >> 12

    @property
    def operation(self) -> Operation:
        return event(f"range {self.range} logs that player {self.player[:8]} was {self.type}", self.at_us)

    @property
    def about(self) -> tuple[str, str, int]:
        """The next one about the same undoes it, or repeats it."""
        return self.player, self.key or self.type.removeprefix("un"), 0 if self.type == "timed" else self.seq


@dataclass(frozen=True)
class Order:
    """Somebody asked for it, and was answered."""

    what: str
    asked_us: int
    told_us: int
    body: Json
    page: Json

    @property
    def done(self) -> bool:
        return bool(self.body["status"] == 200)

    @property
    def answer(self) -> Json:
        answer: Json = self.body["answer"]
        return answer

    def means(self, one: Correction) -> bool:
        """It is what was ordered."""
        points = {"adjust": 1, "withdraw": -1}.get(self.what, 0) * self.body.get("points", 0)
        return (TYPES.get(self.what) == one.type and self.body["player"] == one.player
                and self.body.get("key", "") == one.key and self.body.get("seq", 0) == one.about[2]
                and self.body.get("start_ms", one.start_ms) == one.start_ms
                and self.body.get("finish_ms", one.finish_ms) == one.finish_ms
                and (one.type != "adjusted" or one.points == points))

    def made(self, one: Correction) -> bool:
        """It may have been this order that did it."""
        return self.means(one) and self.asked_us - OFF_US <= one.at_us and (
            one.at_us <= self.told_us + OFF_US or self.made_late(one))

    def made_late(self, one: Correction) -> bool:
        """By a try that nobody waited for any more: whoever gives up on one cannot call it back."""
        return (self.means(one) and self.body["tries"] > 1
                and self.told_us < one.at_us <= self.told_us + LATE_US)


@dataclass(frozen=True)
class Pause:
    asked_us: int
    told_us: int
    until_us: int
    version: int  # that ends it
    missing: frozenset[int]  # ranges that had not taken it when it was answered


def read_corrections(page: Json) -> list[Correction]:
    listed = [Correction(page["player"], one["range"], int(one["hlc"]), one["type"], one.get("key", ""),
                         one.get("points", 0), int(one.get("seq", 0)), one.get("start_ms"), one.get("finish_ms"))
              for one in page["corrections"]]
    repairs = [one.hlc for one in listed if one.type == "timed"]
    return [replace(one, is_replaced=one.type == "voided" and any(0 < hlc - one.hlc < REPAIR_STAMPS for hlc in repairs))
            for one in listed]


class Hand:
    def __init__(self, evidence: Evidence, findings: Findings) -> None:
        self.evidence, self.findings = evidence, findings
        self.hunt_name: str = evidence.run["hunt"]["hunt"]
        self.epoch_ms: int = evidence.run["epoch_ms"]
        self.orders = [Order(page["body"]["what"], page["asked_us"], page["at_us"], page["body"], page)
                       for page in evidence.shown("hand")]
        self.corrections = [one for page in evidence.shown("corrections") for one in read_corrections(page["body"])]
        self.listings = {page["body"]["player"]: page for page in evidence.shown("corrections")}
        self.pauses = self._pauses()
        self.erased = {one.alias: one for one in erasures.read(evidence)}
        self.names = {one.body["player"]: one for one in self.orders if one.what == "name" and one.done}
        self.divisions: dict[str, list[Order]] = {}  # by player
        for order in self.done("division"):
            self.divisions.setdefault(order.body["player"], []).append(order)
        self.versions = Versions(evidence, findings)
        self.ended_us = max((order.told_us for order in self.orders), default=0)

    def counts(self) -> dict[str, int]:
        """Orders that were carried out."""
        done = [order.what for order in self.orders if order.done]
        return {what: done.count(what) for what in sorted(set(done))}

    def proves_little(self) -> list[str]:
        done = self.counts()
        if sum(done.values()) < ORDERS:
            return [f"the organiser completed only {sum(done.values())} operations"]
        if not any(one.player in self.erased and one.at_us > self.erased[one.player].asked_us
                   for one in self.corrections):
            return ["no erased player was corrected"]
        return []

    # --- Orders -----------------------------------------------------------------------------------

    def done(self, *what: str) -> Iterable[Order]:
        return (order for order in self.orders if order.done and order.what in what)

    def check_orders(self) -> None:
        for order in self.orders:
            if not order.done and order.body["status"] != REFUSED.get(order.what):
                self.findings.add("exact", f"{order.what} was rejected with status {order.body['status']}",
                                  at=[order.page], order=order.body)
        for one in self.corrections:
            if not one.is_replaced and not any(order.made(one) for order in self.orders):
                self.findings.add("exact", f"a player was {one.type} without a request from the organiser",
                                  at=[one.operation, self.listings.get(one.player)], done=one.__dict__)
        last = {one.about: one for one in sorted(self.corrections, key=lambda one: one.hlc)}
        wanted: dict[tuple[str, str, int], Order] = {}
        for order in sorted(self.done(*TYPES), key=lambda one: one.told_us):
            about = (order.body["player"], order.body.get("key", "") or TYPES[order.what].removeprefix("un"),
                     order.body.get("seq", 0))
            wanted[about] = order
        for about, order in wanted.items():
            done = last.get(about)
            if done is None or not (order.means(done) or any(other.made_late(done) for other in self.orders)):
                self.findings.add("kept", f"{order.what} was acknowledged but is not in effect",
                                  at=[order.page, done and done.operation,
                                      showing(self.listings.get(order.body["player"]), f"no such {order.what}")],
                                  order=order.body, done=done and done.__dict__)

    def order_of(self, one: Correction) -> Order | None:
        """The one that did it: others may have asked for the same, before or after."""
        def off_us(order: Order) -> int:
            return max(order.asked_us - one.at_us, one.at_us - order.told_us, 0)

        made = [order for order in self.orders if order.made(one)]
        return min(made, key=off_us) if made else None

    def source_of(self, one: Correction) -> Json | Operation:
        """The request that made the correction, or else its log entry."""
        order = self.order_of(one)
        return order.page if order else one.operation

    # --- Pauses -----------------------------------------------------------------------------------

    def _pauses(self) -> list[Pause]:
        made = []
        begun: Order | None = None
        for order in self.done("pause", "resume"):
            if order.what == "pause":
                begun = order
            elif begun is not None:
                made.append(Pause(begun.asked_us, begun.told_us,
                                  int(order.answer["active_from_epoch"]) * self.epoch_ms * 1000,
                                  order.answer["version"], frozenset(begun.answer["missing_ranges"])))
                begun = None
        return made

    def check_pause(self, line: Json) -> None:
        """An answer that says that the hunt is paused."""
        t_us, number = int(line["result"]["hlc"]) >> 12, line["result"]["range"]
        if not self.versions.awaits_extension(line) and not any(pause.asked_us - OFF_US <= t_us and (
                t_us < pause.until_us or self.versions.may_lack(number, pause.version, t_us)) for pause in self.pauses):
            self.findings.add("exact", "an action was rejected as paused while the hunt was running", answer=line)

    def _may_have_ended_first(self, pause: Pause, result: Json) -> bool:
        """A pause holds nothing in a range that takes it after the hunt has ended."""
        t_us = int(result["hlc"]) >> 12
        taken_us = t_us if result["range"] in pause.missing else min(t_us, pause.told_us + OFF_US)
        return (result["outcome"] == "ended"
                and any(hunt.has_closed(taken_us - hunt.late_us) for hunt in self.versions.judging(result)))

    def check_pauses(self, actions: Iterable[Action]) -> None:
        """Once a range has taken a pause it judges nothing until the end."""
        judged = [action for action in actions if action.answers and "hlc" in action.first]
        for pause in self.pauses:
            first: dict[int, int] = {}
            for action in actions:
                for line in action.held:
                    result = line["result"]
                    hlc = int(result["hlc"])
                    if (result["why"] == "paused" and pause.asked_us - OFF_US <= hlc >> 12 < pause.until_us
                            and not self.versions.awaits_extension(line)):
                        first[result["range"]] = min(hlc, first.get(result["range"], hlc))
            for action in judged:
                hlc, number = int(action.first["hlc"]), action.first["range"]
                if hlc >> 12 >= pause.until_us or self._may_have_ended_first(pause, action.first):
                    continue
                known = number not in pause.missing and action.invoked_us > pause.told_us
                if known or first.get(number, hlc) < hlc:
                    self.findings.add("exact", "a claim was judged while the hunt was paused",
                                      at=[event("the hunt is paused", pause.told_us, pause.until_us)],
                                      answer=action.answers[0], pause=pause.__dict__ | {"missing": []})

    # --- What players are told of a void ----------------------------------------------------------

    def check_receipts(self, actions: dict[tuple[str, int], Action]) -> None:
        voids = {(one.player, one.seq): one for one in self.corrections if one.type == "voided"}
        for where, action in actions.items():
            done = voids.get(where)
            for line in action.answers:
                voided = line["result"].get("voided", False)
                if voided and (done is None or done.at_us > line["returned_us"] + OFF_US):
                    self.findings.add("exact", "a claim is reported as voided but was not voided", answer=line)
                if not voided and done is not None and self._known(done, line["invoked_us"]):
                    self.findings.add("kept", "a voided claim counts again", at=[self.source_of(done)], answer=line)

    def _known(self, done: Correction, at_us: int) -> bool:
        return any(order.done and order.made(done) and order.told_us < at_us for order in self.orders)

    # --- Names and divisions ----------------------------------------------------------------------

    def check_name(self, player: str, told: str | None, until_us: int, page: Json | None) -> None:
        """until_us: what was said by then holds. page: the one that shows the name."""
        order = self.names.get(player)
        given = order.body["name"] if order is not None else None
        may = {given} if order is not None and order.told_us + OFF_US < until_us else (
            {None} if order is None or order.asked_us - OFF_US >= until_us else {None, given})
        if told not in may:
            self.findings.add("exact", f"player {player[:8]} is named {told}, expected {given}",
                              at=[order and order.page, page])

    def check_division(self, player: str, told: str, until_us: int, page: Json | None) -> None:
        """Like check_name. The orders for one player follow each other."""
        may = {self.evidence.run.get("hunt_file", {}).get("divisions", {}).get(player, "")}
        orders = [one for one in self.divisions.get(player, ()) if one.asked_us - OFF_US < until_us]
        for order in orders:
            may = {order.body["division"], *(() if order.told_us + OFF_US < until_us else may)}
        if told not in may:
            self.findings.add("exact", f"player {player[:8]} is in the division {told or 'none'}, expected "
                              f"{' or '.join(sorted(one or 'none' for one in may))}",
                              at=[page, *(order.page for order in orders)])

    def check_erased(self, alias: str, identified: bool, name: str | None, until_us: int, page: Json | None) -> None:
        """identified: the record is shown under the id that it had before."""
        erasure = self.erased[alias]
        at = [erasure.operation, page]
        if identified and erasure.told_us + OFF_US < until_us:
            self.findings.add("erased", f"player {erasure.player[:8]} was erased but appears on a later board", at)
        if not identified and erasure.asked_us - OFF_US >= until_us:
            self.findings.add("final", f"the erasure of player {erasure.player[:8]} changed an earlier board", at)
        if identified:
            self.check_name(alias, name, until_us, page)
        elif name is not None:
            self.findings.add("erased", f"player {erasure.player[:8]} was erased but is still named {name}", at)

    # --- What everybody sees ----------------------------------------------------------------------

    def check_message(self, pages: list[Json]) -> None:
        orders = sorted(self.done("tell"), key=lambda one: one.told_us)
        told = [order.body["text"] for order in orders]
        may = {*told[-1:], *(order.body["text"] for order in orders if order.body["tries"] > 1)}  # late
        for page in pages:
            hunt = next((one for one in page["body"]["hunts"] if one["hunt"] == self.hunt_name), None)
            if told and (hunt is None or hunt.get("message") not in may):
                self.findings.add("kept", f"{page['node']} does not show the organiser's last message",
                                  at=[orders[-1].page, page], told=hunt, right=told[-1])


def check(hand: Hand, actions: dict[tuple[str, int], Action]) -> None:
    if hand.corrections:
        hand.check_orders()
        hand.check_receipts(actions)
    hand.versions.check_receipts(actions.values())
    hand.check_pauses(list(actions.values()))
    hand.check_message(hand.evidence.shown("hunts"))
