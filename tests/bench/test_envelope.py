"""The checks by which the envelope benchmark rejects a wrong result, and its delaying links. No node runs."""

import os
import socket
import time
import unittest
from types import SimpleNamespace

from bench.envelope.boards import agreed_board, require_scores
from bench.envelope.links import Links, address_of
from bench.envelope.meter import require_rate
from harness import Failure
from harness.cases import main
from stage.network import Network


def board(*scores, epoch=5, state="complete"):
    return {"hunt": "bench", "epoch": str(epoch), "state": state, "players": len(scores),
            "entries": [{"score": str(score)} for score in scores]}


def showing(*boards):
    """A fleet whose nodes have these boards, and which gives up after one look."""
    def node(number, shown):
        epoch = {"epoch": shown["epoch"], "state": shown["state"], "hunts": [], "summaries": []}
        return SimpleNamespace(name=f"n{number}", page=lambda path: shown if "leaderboard" in path else epoch)

    nodes = [node(number, shown) for number, shown in enumerate(boards)]
    return SimpleNamespace(live=nodes, first=nodes[0], epoch=lambda: 5, wait=lambda what, look, seconds: look())


class Checks(unittest.TestCase):
    def test_a_board_that_differs_on_one_node_fails(self):
        self.assertEqual(agreed_board(showing(board(9, 3), board(9, 3))), board(9, 3))
        with self.assertRaisesRegex(Failure, "differs at n2"):
            agreed_board(showing(board(9, 3), board(9, 3), board(9, 4)))

    def test_an_old_or_partial_board_is_waited_out(self):
        self.assertIsNone(agreed_board(showing(board(9, epoch=4), board(9, epoch=4))))
        self.assertIsNone(agreed_board(showing(board(9), board(9, state="partial"))))

    def test_a_board_needs_every_player_and_score(self):
        require_scores(board(9, 3), [3, 9])
        for earned in ([3, 9, 1], [4, 9]):
            with self.assertRaises(Failure):
                require_scores(board(9, 3), earned)

    def test_a_load_that_falls_behind_fails(self):
        require_rate("claims", 2000, 20.1, 100, 20)
        for done, took_s in ((1900, 20.1), (2000, 25)):
            with self.assertRaisesRegex(Failure, "fell behind"):
                require_rate("claims", done, took_s, 100, 20)


class DelayingLinks(unittest.TestCase):
    def test_bytes_and_the_end_of_the_stream_arrive_late_and_in_order(self):
        real, advertised = (place.peer for place in Network(2).places)
        with Links() as links, socket.create_server(address_of(real)) as listener:
            links.add(os.getpid(), "a", advertised, real)
            links.delay({"aa": 200})
            with socket.create_connection(address_of(advertised), 30) as caller, listener.accept()[0] as callee:
                began = time.monotonic()
                for number in range(100):
                    caller.sendall(bytes([number]))
                callee.settimeout(30)
                callee.sendall(callee.makefile("rb").read(100))
                callee.shutdown(socket.SHUT_WR)
                self.assertEqual(caller.makefile("rb").read(), bytes(range(100)))
                self.assertGreaterEqual(time.monotonic() - began, 0.2)


if __name__ == "__main__":
    main()
