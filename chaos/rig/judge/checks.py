"""The table of checks, and the status of each in a run."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from judge.evidence import Json
from judge.exercise import Exercise, counted

PASSED, FAILED, NOT_EXERCISED, NOT_CHECKED = "passed", "failed", "not exercised", "not checked"
STATUSES = (FAILED, NOT_CHECKED, PASSED, NOT_EXERCISED)  # in the order of a report


@dataclass(frozen=True)
class Check:
    id: str  # as given to Findings.add
    exercised: Callable[[Exercise], str]
    promise: str
    violation: str  # for the headline
    needs: str  # what would exercise it


CHECKS = (
    Check("kept", Exercise.kept, "An acknowledged claim is never lost (G1)", "an acknowledged claim was lost",
          "a node that fails after claims were acknowledged, as in the scenario 'kill-a-shard'"),
    Check("once", Exercise.once, "A claim counts once (G2)", "a retry returned a different result",
          "an action that is sent again and answered"),
    Check("supply", Exercise.supply, "A prize is awarded only while it has fewer winners than its supply (G3)",
          "a prize was awarded beyond its supply", "a treasure with a supply, and more claims than that supply"),
    Check("earliest", Exercise.earliest, "Each unit of a prize goes to the earliest claim (G3)",
          "a prize did not go to the earliest claim", "a prize with both a winner and a pending claim that lost"),
    Check("standings", Exercise.standings, "A final board changes only through an organiser's write (G4)",
          "a final board was not final", "a final board and a later one, as in the scenario 'results'"),
    Check("closing", Exercise.closing, "A confirmed closing time applies at once (G4)",
          "a claim was judged by an outdated closing time",
          "claims between an old and a new closing time, as in the scenario 'results'"),
    Check("settled", Exercise.settled, "Claims settle, and a hunt that has ended becomes final (G11)",
          "a claim did not settle, or a hunt did not become final", "a pending claim, or a hunt that ends"),
    Check("final", Exercise.final, "Final results never change (G4)", "a final result changed",
          "a final result or a complete board that is read twice"),
    Check("same", Exercise.same, "Every node reports the same state (G5)", "nodes report different states",
          "two different nodes that report their state for the same epoch"),
    Check("exact", Exercise.exact, "Every result, score and rank follows the rules (G6)",
          "a result or a board violates the rules", "a player who finds a treasure"),
    Check("order", Exercise.order, "Results are consistent with the log order", "results contradict the log order",
          "two answered actions in one range"),
    Check("clock", Exercise.clock, "A bad clock affects only its own node (G7)",
          "a stamp disagrees with real time", "a node with a wrong clock, as in the scenario 'clock'"),
    Check("leader", Exercise.leader, "There is one cluster, and at most one leader per range and term",
          "there were two clusters, or two leaders in a term",
          "an election, and two nodes that report their leaders, as in the scenario 'kill-a-shard'"),
    Check("back", Exercise.back, "Service recovers after the faults (G11)", "service did not recover",
          "a fault that has an effect, or a failure that the rig observes"),
    Check("erased", Exercise.erased, "What is erased, deleted or revoked stays so (G13)",
          "something erased, deleted or revoked came back",
          "an erased player or a deleted hunt, as in the scenario 'everything'"),
    Check("served", Exercise.served, "One client cannot deny service to others (G12)",
          "a greedy client denied service to others", "a client that reaches its limits, as in the scenario 'greedy'"),
    Check("isolated", Exercise.isolated, "One hunt cannot harm another (G14)",
          "one hunt harmed another, or exceeded its bounds",
          "a hunt that reaches all its bounds, as in the scenario 'noisy-neighbour'"),
    Check("memory", Exercise.memory, "No node exceeds its documented memory beside a noisy neighbour (G9)",
          "a node exceeded its documented memory",
          "a hunt that reaches all its bounds, as in the scenario 'noisy-neighbour'"),
    Check("contained", Exercise.contained, "An outage affects only what the availability table says (G14)",
          "a node did not serve what it should during an outage",
          "a lasting outage in which every operation is probed, as in the scenario 'lost-range'"),
    Check("progress", Exercise.progress, "Actions are answered while volumes are throttled",
          "actions stalled on throttled volumes",
          "a volume that reaches its limit, as in the scenario 'throttled-volumes'"),
    Check("photos", Exercise.photos, "An acknowledged photo reads back intact until it is removed",
          "an acknowledged photo was lost or damaged", "a photo hunt, as in the scenario 'photos'"),
    Check("deleted", Exercise.deleted, "Removed and unclaimed photos leave the store in time",
          "a removed or unclaimed photo stayed in the store",
          "a photo hunt that waits for deletions, as in the scenario 'photos'"),
    Check("store", Exercise.store, "A stopped or slow photo store affects only photos, and uploads say so",
          "a fault of the photo store was not contained",
          "a fault of the store and no other, as in the scenario 'photos'"),
    Check("zone", Exercise.zone, "Leaders are in the preferred zone while it is healthy",
          "leaders stayed outside the preferred zone", "nodes in distant zones, as in the scenario 'zone-down'"),
    Check("alive", Exercise.alive, "No node exits unexpectedly", "a node exited unexpectedly",
          "nodes that the rig starts itself, because it cannot see why a target's node exits"),
)


def row(check: Check, status: str, detail: str, violations: int = 0) -> Json:
    """An entry of `promises` in verdict.json."""
    return {"promise": check.promise, "broken": violations, "checked": status in (PASSED, FAILED), "id": check.id,
            "status": status, "detail": detail}


def assess(check: Check, exercise: Exercise, violations: int, undecided: Mapping[str, str]) -> Json:
    """undecided: why the evidence cannot decide a check, by its id. A violation counts even without exercise."""
    if violations:
        return row(check, FAILED, counted(violations, "violation"), violations)
    if check.id in undecided:
        return row(check, NOT_CHECKED, undecided[check.id])
    if exercised := check.exercised(exercise):
        return row(check, PASSED, exercised)
    return row(check, NOT_EXERCISED, f"needs {check.needs}")


def merged(check: Check, own: Json, prelude: Json) -> Json:
    """The status over a run and its prelude, which used the same cluster."""
    if prelude["broken"]:
        violations = own["broken"] + prelude["broken"]
        return row(check, FAILED, f"{counted(violations, 'violation')}, {prelude['broken']} in the prelude", violations)
    if STATUSES.index(prelude["status"]) < STATUSES.index(own["status"]):
        return row(check, prelude["status"], f"in the prelude: {prelude['detail']}")
    return own


def by_status(promises: list[Json]) -> list[Json]:
    return sorted(promises, key=lambda one: STATUSES.index(one["status"]))
