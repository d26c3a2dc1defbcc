"""The parts of `cairn-chaos run --target` that need no cluster."""

import codecs
import contextlib
import io
import random
import sys
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

import arguments
from asking import Answer
from harness import WAIT_S, Failure
from harness.cases import main
from judge.evidence import read_lines
from play.hunt import make
from target import clock_offset, inputs
from target.game import READERS, TargetWatch
from target.observations import FAILED_POLLS, LISTED_MAX, Observations, describe
from target.service import Address, Service

SECOND = 1000000
NAMES = ("a", "b", "c")


class Addresses(unittest.TestCase):
    def test_typed_forms_give_the_same_locations(self):
        for text in ("https://a:1/x,b:2", " HTTPS://A:1/x/ , b:2/,\n", "https://a:1/x; b:2 b:2"):
            self.assertEqual(list(map(str, inputs.parse_locations(text))), ["https://a:1/x", "b:2"])
        self.assertEqual(str(inputs.parse_locations("[::1]:7801")[0]), "[::1]:7801")

    def test_a_bad_one_is_named(self):
        for text in ("tcp://a:1", "http://", "a:port", "a:70000", "a:0", "http:/a", "[::1", "a:1/é", "a\x1b:1"):
            with self.assertRaisesRegex(Failure, "is not an address", msg=text):
                inputs.parse_locations(text)

    def test_a_secret_in_one_is_not_repeated(self):
        for text in ("https://me:secret@a", "https://a/admin#token=secret", "a:1/?token=secret"):
            with self.assertRaises(Failure) as caught:
                inputs.parse_locations(text)
            self.assertNotIn("secret", str(caught.exception))

    def test_their_number_is_limited(self):
        for count in (0, inputs.ADDRESSES_MAX + 1):
            with self.assertRaisesRegex(Failure, f"not {count}"):
                inputs.parse_locations("," + ",".join(f"a:{port + 1}" for port in range(count)))

    def test_random_text_is_rejected_or_stable(self):
        chance = random.Random(1)
        pieces = ["http", "s", "://", "/", ":", "a", "1", "[", "]", ",", " ", "%", ".", "\u2100", "\0"]
        for _ in range(5000):
            with contextlib.suppress(Failure):
                locations = inputs.parse_locations("".join(chance.choices(pieces, k=chance.randrange(8))))
                self.assertEqual(inputs.parse_locations(",".join(map(str, locations))), locations)


class CommandLine(unittest.TestCase):
    def parse(self, line):
        with mock.patch.object(sys, "argv", ["cairn-chaos", "run", *line.split()]):
            given = arguments.parse()
        return given.target, str(given.scenario)

    def test_the_scenario_is_optional_and_a_split_list_is_joined(self):
        self.assertEqual(self.parse("--target a:1, http://b , c:3 --keep"), ("a:1,http://b,c:3", "rehearsal"))
        self.assertEqual(self.parse("--target=a:1, b:2, short"), ("a:1,b:2,", "short"))

    def test_contradictions_are_usage_errors(self):
        for line in ("", "short --target=", "--target a:1 --hunt park.yaml", "--target a:1 --seeds 2"):
            with self.assertRaises(SystemExit, msg=line), contextlib.redirect_stderr(io.StringIO()):
                self.parse(line)

    def test_an_option_that_does_not_apply_is_named(self):
        for line, name in (("short --hunt park", "hunt"), ("--target a:1 --redis", "redis")):
            with self.assertRaises(SystemExit), contextlib.redirect_stderr(io.StringIO()) as said:
                self.parse(line)
            self.assertIn(f"--{name} cannot be used", said.getvalue())


class Files(unittest.TestCase):
    def setUp(self):
        self.path = Path(self.enterContext(tempfile.TemporaryDirectory()), "file")
        self.path.touch(0o600)
        self.warnings = []

    def token(self, data):
        self.path.write_bytes(data)
        return inputs.read_token("--token-file", self.path, self.warnings.append)

    def test_saved_forms_give_the_same_token(self):
        for data in (b"abc", b"abc\r\n", codecs.BOM_UTF8 + b"abc\n", "abc\r\n".encode("utf-16"), b"\n abc \n\n",
                     b"abc\nalso-accept: def\n"):
            self.assertEqual(self.token(data), "abc")
        self.assertEqual(self.warnings, [])

    def test_a_bad_token_is_named_but_not_shown(self):
        for data in (b"", b"Bearer secret", b"secret\xff", b"secret" * inputs.TOKEN_CHARACTERS_MAX,
                     b"secret\n" + b" " * inputs.FILE_BYTES_MAX):
            with self.assertRaisesRegex(Failure, "--token-file") as caught:
                self.token(data)
            self.assertNotIn("secret", str(caught.exception))

    def test_a_token_that_everybody_can_read_gets_a_warning(self):
        self.path.chmod(0o644)
        self.token(b"abc")
        self.assertIn("chmod", self.warnings[0])

    def test_a_bad_ca_file_is_named(self):
        for text in ("", "-----BEGIN CERTIFICATE-----\né\n-----END CERTIFICATE-----"):
            self.path.write_text(text, encoding="utf-8")
            with self.assertRaisesRegex(Failure, "--ca"):
                inputs.Credentials(None, None, self.path, print)


def view(node, leader="a", ids={}, **states):
    group = {"voters": list(NAMES), **({"leader": leader} if leader else {})}
    members = [{"name": name, "id": ids.get(name, name), "state": states.get(name, "alive")} for name in NAMES]
    return {"node": node, "members": members, "system": group, "ranges": [{"range": 0, **group}]}


class Observed(unittest.TestCase):
    def setUp(self):
        self.said = []
        self.seen = Observations(0, self.said.append)

    def show(self, second, *views):
        for one in views:
            self.seen.poll_succeeded("url", one, int(second * SECOND))

    def entries(self):
        return [(one["kind"], one["nodes"], one["begun_us"] / SECOND, one.get("ended_us", -SECOND) / SECOND)
                for one in self.seen.since(0)]

    def test_a_failure_lasts_from_the_first_suspicion_until_all_see_the_node_again(self):
        self.show(1, view("a"), view("b"), view("c"))
        self.show(2, view("a", c="suspect"), view("b"))
        self.show(2.5, view("a", c="failed"), view("b", c="failed"))
        self.show(7, view("a", c="failed"), view("b"), view("c"))
        self.show(8, view("a"))
        self.assertEqual(self.entries(), [("failed", ["c"], 2, 8)])
        self.assertEqual(self.said, ["c has failed", "c is back after 6.0 s"])

    def test_a_node_that_is_cut_off_does_not_make_the_others_fail(self):
        for second in range(1, 9):
            self.show(second, view("a", c="failed"), view("c", None, a="failed", b="failed"))
        self.assertEqual(self.entries(), [("failed", ["c"], 1, -1)])

    def test_the_last_survivor_reports_the_lost_quorum(self):
        self.show(1, view("c", None, a="failed", b="left"))
        self.show(5, view("c", b="left"))
        self.assertEqual(self.entries(), [("failed", ["a"], 1, 5), ("stopped", ["b"], 1, -1),
                                          ("no quorum", ["a", "b"], 1, 5)])
        self.assertIn("no quorum in the system group and range 0", self.said)

    def test_a_range_with_a_leader_has_not_lost_its_quorum(self):
        self.show(1, view("c", "c", a="left", b="left"))
        self.assertEqual([kind for kind, *_ in self.entries()], ["stopped", "stopped"])

    def test_only_a_lasting_lack_of_a_leader_counts(self):
        for second, leader in ((1, None), (1.5, "b"), (2, None), (2.5, None), (3, "a")):
            self.show(second, view("a", leader))
        self.assertEqual(self.entries(), [("no leader", [], 2, 3)])

    def test_an_address_is_unreachable_after_several_failures_or_a_timeout(self):
        self.assertEqual([self.seen.poll_failed("url", None, 0, 1) for _ in range(FAILED_POLLS)],
                         [False] * (FAILED_POLLS - 1) + [True])
        self.show(1, view("a"))
        self.assertFalse(self.seen.poll_failed("url", "a", 2 * SECOND, 2 * SECOND))
        self.assertTrue(self.seen.poll_failed("url", "a", 2 * SECOND, 5 * SECOND))
        self.assertEqual(self.entries(), [("unreachable", [], 0, 1), ("unreachable", ["a"], 2, -1)])

    def test_a_new_id_and_a_restart_count_once(self):
        self.show(1, view("a"))
        self.show(2, view("a", ids={"c": "new"}), view("b"), view("a", ids={"c": "new"}))
        for start_us in (0, 3 * SECOND, 3 * SECOND):
            self.seen.process_started(None, start_us)
        self.assertEqual(self.entries(), [("replaced", ["c"], 2, 2), ("restarted", [], 3, 3)])

    def test_what_ended_before_play_is_left_out(self):
        self.show(1, view("a", b="failed", c="failed"))
        self.show(2, view("a", c="failed"))
        [entry] = self.seen.since(3 * SECOND)
        self.assertEqual((entry["nodes"], entry["begun_us"]), (["c"], 3 * SECOND))

    def test_many_ranges_are_counted(self):
        self.assertEqual(describe(set(range(LISTED_MAX + 1))), f"{LISTED_MAX + 1} ranges")


class Clocks(unittest.TestCase):
    def measure(self, offset_ms):
        now_ms = 1800000001234

        def page(path):
            nonlocal now_ms
            now_ms += 20
            return {"time_ms": now_ms - 10 + offset_ms}

        service = mock.Mock(Service, page=page, wait=lambda what, condition: condition())
        with mock.patch.object(clock_offset, "now_us", lambda: now_ms * 1000), mock.patch("time.sleep"):
            return clock_offset.measure_clock_offset_ms(service)

    def test_the_offset_is_found_unless_it_is_negligible(self):
        self.assertEqual(self.measure(5), 0)
        for offset_ms in (400, -400, 7654321, -7654321):
            self.assertAlmostEqual(self.measure(offset_ms), offset_ms, delta=clock_offset.PRECISION_MS)


class FinalReads(unittest.TestCase):
    def test_players_are_read_concurrently_and_a_failed_read_is_repeated(self):
        together = threading.Barrier(READERS, timeout=WAIT_S)
        players = [f"p{number}" for number in range(2 * READERS)]

        def request(method, path, *_, **__):
            if threading.current_thread() is not threading.main_thread():
                together.wait()
                if "/p3?" in path:
                    return None
            return Answer(200, {"path": path})

        address = Address("http://a:1", inputs.Credentials(None, None, None, print))
        address.reachable, address.request = False, request
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        watch = TargetWatch(Service([address], print), "park", folder, visits=False)
        with watch.file, mock.patch.object(together, "wait", wraps=together.wait) as waited:
            watch.collect(players, 9)
        read = [page["body"]["path"] for page in read_lines(folder / "pages.jsonl") if page["page"] == "player"]
        self.assertCountEqual(read, [f"/v1/hunts/park/players/{one}?consistent=true" for one in players])
        self.assertTrue(waited.called)


class LongRuns(unittest.TestCase):
    def test_the_hunt_of_an_hour_stays_within_the_limit_of_treasures(self):
        self.assertLessEqual(len(make("long", 0, 3600, random.Random(1))["treasures"]), 1024)


if __name__ == "__main__":
    main()
