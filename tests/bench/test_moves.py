"""What ./dev bench moves reads out of records, without a cluster."""

import unittest
from typing import Any

from bench import moves
from bench.moves import Span
from harness import Failure
from harness.cases import main


def claim(invoked_us: int, returned_us: int = 0, number: int = 0, **result: Any) -> dict[str, Any]:
    """One that was answered, or was not."""
    line: dict[str, Any] = {"player": "p", "invoked_us": invoked_us}
    if returned_us:
        line.update(returned_us=returned_us, result={"range": number, **result})
    return line


class Records(unittest.TestCase):
    def test_a_claim_counts_where_it_was_sent(self) -> None:
        record = [claim(at, at + 1000) for at in range(100)] + [claim(200, 90200)]
        self.assertEqual(moves.p99_ms(record, [Span(0, 100)]), 1)
        self.assertEqual(moves.p99_ms(record, [Span(0, 10), Span(200, 201)]), 90)
        with self.assertRaises(Failure):
            moves.p99_ms(record, [Span(300, 400)])

    def test_claims_that_were_never_answered_have_no_quantile(self) -> None:
        with self.assertRaises(Failure):
            moves.p99_ms([claim(1, 2), claim(2)], [Span(0, 9)])

    def test_one_silent_range_is_a_gap_whatever_the_others_answer(self) -> None:
        record = [claim(at, at + 1, 0) for at in range(0, 9000, 100)]
        record += [claim(0, 1000, 1), claim(0, 8000, 1)]
        self.assertEqual(moves.gap_ms(record, Span(0, 9000)), 7)

    def test_the_silence_at_either_end_counts(self) -> None:
        self.assertEqual(moves.gap_ms([claim(0, 4000)], Span(0, 9000)), 5)

    def test_only_finds_bring_points(self) -> None:
        record = [claim(0, 1, outcome="found", points=10), claim(0, 1, outcome="found", points=7),
                  claim(0, 1, outcome="already", points=10), claim(5)]
        self.assertEqual(moves.found_points(record), {"p": 17})


class Shares(unittest.TestCase):
    def test_nodes_are_even_when_nothing_moves_and_none_has_two_more(self) -> None:
        def view(*leads: int, moving: int = 0, state: str = "alive") -> dict[str, Any]:
            return {"ranges_moving": moving, "members": [
                {"leads": lead, "replicas": 8, "state": state} for lead in leads]}

        self.assertTrue(moves.is_even(view(3, 3, 2), 3))
        self.assertFalse(moves.is_even(view(3, 3, 2), 4))
        self.assertFalse(moves.is_even(view(4, 3, 2), 3))
        self.assertFalse(moves.is_even(view(3, 3, 2, moving=1), 3))
        self.assertFalse(moves.is_even(view(3, 3, 2, state="failed"), 3))


if __name__ == "__main__":
    main()
