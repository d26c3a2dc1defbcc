"""A treasure's question, tips and skip, and what a claim that names it does once the treasure is in class 1
(docs/hunts.md). The capacity for attempts is not modelled, because no run comes near it."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from judge.matcher import MILLION, lacks_number, logged, matches, normalise

Json = dict[str, Any]

NOT_A_NUMBER = "not_a_number"  # the only `why` of an action that was judged
WRONG_MAX = 8  # stored for each player and treasure

# Like rules.PATHS, for hunts with these keys. Few of the rig's players take "repeated", "tip_again" and the
# second matcher's "same_form" and "no_number".
QUESTION_PATHS = ("matched", "chosen", "no_choice", "counted", "failed", "tip", "skipped", "costly_find")


@dataclass(frozen=True)
class Attempt:
    cost: int
    wrong: tuple[str, bool] | None = None  # the answer as it is logged; None for a tip


@dataclass(frozen=True)
class Effect:
    outcome: str  # empty: the claim continues with rule 8
    path: str = ""
    names_treasure: bool = True
    how: str = ""
    attempt: Attempt | None = None
    why: str = ""


@dataclass(frozen=True)
class Question:
    keys: tuple[str, ...] = ()
    match: str = "text"
    tolerance: int = 0  # in millionths
    choices: tuple[str, ...] = ()
    tries: int = 0  # 0: unlimited
    wrong_cost: int = 0
    tip_costs: tuple[int, ...] = ()
    skip: bool = False
    tip_delays_us: tuple[int, ...] = ()

    @staticmethod
    def read(page: Json) -> "Question":
        return Question(
            tuple(page.get("answers", ())), page.get("match", "text"),
            int(Decimal(str(page.get("tolerance", 0))) * MILLION), tuple(page.get("choices", ())),
            page.get("tries", int("choices" in page and "wrong_cost" not in page)), page.get("wrong_cost", 0),
            tuple(tip.get("cost", 0) for tip in page.get("tips", ())), page.get("skip", False),
            tuple(1000 * tip.get("delay_ms", 0) for tip in page.get("tips", ())))

    @property
    def needs_name(self) -> bool:
        """No code finds the treasure."""
        return bool(self.match != "text" or self.choices or self.tries or self.wrong_cost)

    def offers(self, action: Json) -> bool:
        return bool(self.keys if "answer" in action else self.tip_costs if "tip" in action else self.skip)

    def accepts(self, typed: str, edition: int) -> bool:
        if self.choices:
            return logged(typed) in map(logged, self.keys)
        return any(matches(edition, self.match, key, typed, self.tolerance) for key in self.keys)

    def judge(self, action: Json, attempts: list[Attempt], keeps_answers: bool, edition: int) -> Effect:
        """attempts: the player's earlier ones at this treasure."""
        wrong = [one.wrong for one in attempts if one.wrong]
        if "tip" in action:
            return self._tip(action["tip"], len(attempts) - len(wrong))
        if "answer" not in action:
            return Effect("found", "skipped", how="skipped")
        if lacks_number(edition, self.match, self.keys, action["answer"]):
            return Effect("nothing", "no_number", names_treasure=False, why=NOT_A_NUMBER)
        if self.accepts(action["answer"], edition):
            return Effect("", "chosen" if self.choices else "matched" if self.match != "text" else "")
        return self._wrong(logged(action["answer"]), wrong, keeps_answers, edition)

    def _tip(self, number: int, taken: int) -> Effect:
        if number > min(taken + 1, len(self.tip_costs)):
            return Effect("nothing", names_treasure=False)
        if number <= taken:
            return Effect("already", "tip_again")
        return Effect("revealed", "tip", attempt=Attempt(self.tip_costs[number - 1]))

    def _wrong(self, answer: tuple[str, bool], earlier: list[tuple[str, bool]], keeps_answers: bool,
               edition: int) -> Effect:
        if self.choices and answer not in map(logged, self.choices):
            return Effect("nothing", "no_choice", names_treasure=False)
        if answer in earlier and (self.choices or not answer[1]):
            return Effect("nothing", "repeated", names_treasure=False)
        if edition >= 2 and not self.choices and (normalise(answer[0]), answer[1]) in [
                (normalise(text), False) for text, cut in earlier if not cut]:
            return Effect("nothing", "same_form", names_treasure=False)
        attempt = Attempt(self.wrong_cost, answer) if len(earlier) < (self.tries or WRONG_MAX) else None
        if 0 < self.tries <= len(earlier) + 1:
            return Effect("found", "failed", how="failed", attempt=attempt)
        if attempt and (self.tries or self.wrong_cost):
            return Effect("nothing", "counted", attempt=attempt)
        return Effect("nothing", names_treasure=False, attempt=attempt if keeps_answers else None)
