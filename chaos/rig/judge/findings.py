"""A broken promise: which one, a sentence, and what shows it."""

from typing import Any

# Of docs and design: what each check is there for.
PROMISES = {
    "kept": "An acknowledged claim is never lost",
    "once": "A claim counts once",
    "supply": "A limited treasure goes to the earliest claims, never to more than its supply",
    "final": "Final results never change",
    "same": "Every node reports the same state",
    "exact": "Every result, score and rank follows the rules",
    "order": "Results are consistent with the log order",
    "clock": "A bad clock affects only its own node",
    "leader": "There is one cluster, and at most one leader per range and term",
    "back": "Service recovers after the faults",
    "erased": "What is erased, deleted or revoked stays so",
    "served": "One client cannot deny service to others",
    "isolated": "One hunt cannot harm another",
    "memory": "No node exceeds its documented memory beside a noisy neighbour",
    "contained": "An outage affects only what the availability table says",
    "progress": "Actions are answered while volumes are throttled",
    "zone": "Leaders are in the preferred zone while it is healthy",
    "alive": "No node exits unexpectedly",
}

# So many examples of a broken promise are told; all are counted.
EXAMPLES = 5

# What a broken one is called in the verdict.
BROKEN = {
    "kept": "an acknowledged claim was lost",
    "once": "a retry returned a different result",
    "supply": "a limited treasure went to the wrong players",
    "final": "a final result changed",
    "same": "nodes report different states",
    "exact": "a result or a board violates the rules",
    "order": "results contradict the log order",
    "clock": "a stamp disagrees with real time",
    "leader": "there were two clusters, or two leaders in a term",
    "back": "service did not recover",
    "erased": "something erased, deleted or revoked came back",
    "served": "a greedy client denied service to others",
    "isolated": "one hunt harmed another, or exceeded its bounds",
    "memory": "a node exceeded its documented memory",
    "contained": "a node did not serve what it should during an outage",
    "progress": "actions stalled on throttled volumes",
    "zone": "leaders stayed outside the preferred zone",
    "alive": "a node exited unexpectedly",
}


class Findings:
    def __init__(self, unchecked: tuple[str, ...] = ()) -> None:
        """unchecked: promises for which the evidence is missing."""
        self.unchecked = unchecked
        self.counts = {promise: 0 for promise in PROMISES}
        self.examples: list[dict[str, Any]] = []

    def add(self, promise: str, sentence: str, **shown: Any) -> None:
        if promise in self.unchecked:
            return
        self.counts[promise] += 1
        if self.counts[promise] <= EXAMPLES:
            self.examples.append({"promise": promise, "sentence": sentence, "shown": shown})

    @property
    def total(self) -> int:
        return sum(self.counts.values())
