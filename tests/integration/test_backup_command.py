#!/usr/bin/python3
"""`cairnctl backup` and nodes that fail it at a chosen moment: they are played here, on loopback.

Groups consist of a snapshot, whose bytes nobody looks at before the backup is read.
"""

import contextlib
import http.server
import json
import os
import re
import resource
import signal
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse

BIN = os.environ.get("CAIRN_BIN", "build/dev/bin")
EPOCH = 900
SNAPSHOT_BYTES = 12
PIECE_BYTES = 4
NO_LEADER = (503, {"code": "no_leader", "detail": "the node that knows does not answer"})

BUSY = (503, {"code": "overloaded", "detail": "the node is busy"})


def group(name, log_index, leads=False):
    return {"group": name, "leads": leads, "log_index": str(log_index),
            "snapshot": {"log_index": str(log_index), "term": "1", "bytes": SNAPSHOT_BYTES}}


class Cluster:
    """Whoever asks speaks to n1. `groups`: what each node has."""

    def __init__(self, groups, stays_ms=60000):
        self.groups, self.stays_ms = groups, stays_ms
        self.dead_when_copied = set()  # nodes that answer nothing more once they are to give a piece
        self.dead = set()
        self.copying, self.goes_on = threading.Event(), threading.Event()
        self.goes_on.set()
        self.busy = 0  # so many answers say no more than that
        self.asked = []
        self.noted, self.note = [], (200, {"last_backup_ms": 1})  # what it is told of whole ones, and answers
        cluster = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self):
                status, answer = cluster.answer(self.path)
                body = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                with contextlib.suppress(ConnectionError):  # whoever asked was interrupted
                    self.end_headers()
                    self.wfile.write(body)

            def do_POST(self):
                cluster.noted.append(self.path)
                status, answer = cluster.note
                body = json.dumps(answer).encode()
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.daemon_threads = True
        self.thread = threading.Thread(target=self.server.serve_forever)

    def answer(self, target):
        self.asked.append(target)
        path, _, query = target.partition("?")
        query = dict(urllib.parse.parse_qsl(query))
        if path == "/v1/cluster":
            return 200, {"node": "n1", "members": [
                {"name": name, "state": "alive"} for name in self.groups]}
        if path != "/v1/backup":
            self.copying.set()
            self.goes_on.wait()
            self.dead |= self.dead_when_copied & {query["node"]}
        if query["node"] in self.dead:
            return NO_LEADER
        if self.busy > 0:
            self.busy -= 1
            return BUSY
        if path != "/v1/backup":
            return 200, bytes(min(PIECE_BYTES, SNAPSHOT_BYTES - int(query["at"])))
        return 200, {
            "node": query["node"], "id": "%016x" % int(query["node"][1:]), "cluster_id": "%016x" % 7,
            "level": 3, "ranges": 1, "epoch_ms": 1000, "epoch": str(EPOCH), "stays_ms": self.stays_ms,
            "groups": self.groups[query["node"]]}

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.goes_on.set()
        self.server.shutdown()
        self.thread.join()
        self.server.server_close()

    def back_up(self, file, **settings):
        return subprocess.Popen(
            [os.path.join(BIN, "cairnctl"), "--node", "127.0.0.1:%d" % self.server.server_port,
             "backup", file], stdout=subprocess.PIPE, stderr=subprocess.PIPE, **settings)

    def givers(self, name):
        """Who was asked for pieces of the group, in order."""
        return [re.search("node=(n[0-9])", target).group(1) for target in self.asked
                if target.startswith("/v1/backup/%s?" % name)]


def finish(process):
    said, complaint = process.communicate(timeout=60)
    return process.returncode, (said + complaint).decode()


def what_is_copied_stays_until_the_end(file):
    both = [group("system", 5), group("0", 8)]
    with Cluster({"n1": both, "n2": both}, stays_ms=0) as cluster:
        code, said = finish(cluster.back_up(file))
        assert code == 0, said
        pieces = [at for at, target in enumerate(cluster.asked) if target.startswith("/v1/backup/")]
        meanwhile = cluster.asked[pieces[0]:pieces[-1]]
        for name in ("n1", "n2"):
            assert "/v1/backup?node=" + name in meanwhile, meanwhile


def the_system_group_comes_from_who_knows_most(file):
    with Cluster({"n1": [group("system", 9, leads=True), group("0", 8, leads=True)],
                  "n2": [group("system", 7), group("0", 8)]}) as cluster:
        code, said = finish(cluster.back_up(file))
        assert code == 0, said
        assert set(cluster.givers("system")) == {"n1"} and set(cluster.givers("0")) == {"n2"}


def a_range_comes_from_who_has_most_of_its_log(file):
    """The other one may have got its state in place of the log, which then is in no archive, either."""
    with Cluster({"n1": [group("system", 5), group("0", 8, leads=True)],
                  "n2": [group("system", 5), group("0", 9)]}) as cluster:
        code, said = finish(cluster.back_up(file))
        assert code == 0, said
        assert set(cluster.givers("0")) == {"n1"}, cluster.asked


def another_node_has_what_a_dead_one_had(file):
    with Cluster({"n1": [group("system", 5, leads=True), group("0", 8, leads=True)],
                  "n2": [group("system", 5), group("0", 8)]}) as cluster:
        cluster.dead_when_copied.add("n2")
        code, said = finish(cluster.back_up(file))
        assert code == 0, said
        assert cluster.givers("0")[-1] == "n1"


def a_busy_node_is_asked_again(file):
    with Cluster({"n1": [group("system", 5), group("0", 8)]}) as cluster:
        cluster.busy = 3
        code, said = finish(cluster.back_up(file))
        assert code == 0, said


def the_cluster_hears_of_a_whole_one(file):
    groups = {"n1": [group("system", 5), group("0", 8)]}
    for number, (note, complains) in enumerate((
            ((200, {"last_backup_ms": 1}), False), ((405, {"code": "method_not_allowed"}), False),
            ((501, {"code": "not_supported"}), False), ((500, {"detail": "it is lost"}), True))):
        with Cluster(groups) as cluster:
            cluster.note = note
            code, said = finish(cluster.back_up("%s.%d" % (file, number)))
            assert code == 0 and ("it is lost" in said) == complains, said
            assert cluster.noted == ["/v1/backup?epoch=%d" % EPOCH], cluster.noted


def one_that_is_interrupted_leaves_no_file(file):
    for ending in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGKILL):
        with Cluster({"n1": [group("system", 5), group("0", 8)]}) as cluster:
            cluster.goes_on.clear()
            process = cluster.back_up(file)
            assert cluster.copying.wait(60)
            assert not os.path.exists(file)
            process.send_signal(ending)
            code, said = finish(process)
            assert code == -ending, (code, said)
            assert not cluster.noted
            assert not os.path.exists(file)


def one_that_has_no_room_leaves_no_file(file):
    def allow_little():
        resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))

    with Cluster({"n1": [group("system", 5), group("0", 8)]}) as cluster:
        # Python ignores the signal that would end the program, and so does what it starts.
        code, said = finish(cluster.back_up(file, restore_signals=False, preexec_fn=allow_little))
        assert code == 1 and "too large" in said, said
        assert not os.path.exists(file)


def main():
    stories = sys.argv[1:]
    for story in (what_is_copied_stays_until_the_end, the_system_group_comes_from_who_knows_most,
                  a_range_comes_from_who_has_most_of_its_log, another_node_has_what_a_dead_one_had,
                  a_busy_node_is_asked_again, the_cluster_hears_of_a_whole_one,
                  one_that_is_interrupted_leaves_no_file, one_that_has_no_room_leaves_no_file):
        if not stories or story.__name__ in stories:
            began = time.monotonic()
            with tempfile.TemporaryDirectory(prefix="cairn-backup-") as folder:
                story(folder + "/backup.cairn")
            print("ok %s (%.1f s)" % (story.__name__, time.monotonic() - began), flush=True)


if __name__ == "__main__":
    main()
