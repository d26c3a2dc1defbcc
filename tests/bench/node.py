"""One cairnd under measurement, in a folder of its own, and what it says of itself."""

import contextlib
import json
import os
import select
import shutil
import signal
import ssl
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

READY_S = 60
ACTIVE_S = 60
STOP_S = 20

CONFIG = """\
node: {{ name: {name}, data: {folder}/data }}
http: {{ listen: '{http}'{tls} }}
peer: {{ listen: '{peer}' }}
cluster: {{ {cluster} }}
log: {{ level: {log} }}
{more}"""

HUNT = "bench"
TREASURES = 64

SHED_METRICS = ("cairn_http_evicted_total", "cairn_http_throttled_total")
# What nodes had evicted or throttled when they were closed. It invalidates a benchmark of ordinary load.
SHED: list[str] = []


class Failure(Exception):
    """A measurement that could not take place; the text is for people."""


def hunt():
    """64 treasures for everyone, as in the engine's own benchmark."""
    return {"hunt": HUNT, "plane": "flat", "treasures": [
        {"id": f"t{i}", "at": {"x": i % 8 * 1000, "y": i // 8 * 1000}, "radius": 100, "points": 10 + i}
        for i in range(TREASURES)]}


def make_certificate(folder):
    """One for loopback, with its key in the same file."""
    path = os.path.join(folder, "node.pem")
    made = subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days",
         "30", "-subj", "/CN=bench", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", path,
         "-out", path + ".cert"], capture_output=True, check=False)
    if made.returncode != 0:
        raise Failure("openssl makes no certificate: " + made.stderr.decode()[-500:])
    with open(path + ".cert", encoding="ascii") as certificate, open(path, "a", encoding="ascii") as both:
        both.write(certificate.read())
    return path


class Node:
    """with Node(bin, out) as node: a node that is ready, and in which the hunt is active.

    One of several: start() and close() without that, with join as the address of another. With
    secure=True it speaks HTTPS."""

    def __init__(self, bin_folder, out_folder, epoch_ms=10000, name="n1", join=None, secure=False):
        self.bin = bin_folder
        self.folder = tempfile.mkdtemp(prefix="node-", dir=out_folder)
        self.errors = os.path.join(self.folder, "err")
        self.name = name
        self.cluster = f"join: ['{join}']" if join else f"found: true, epoch_ms: {epoch_ms}"
        self.log = "info" if join else "warning"
        self.certificate = make_certificate(self.folder) if secure else None
        self.more = ""  # lines of the configuration, for its next start
        threads = os.environ.get("CAIRN_HTTP_THREADS")
        self.settings = {"http.threads": threads} if threads else {}  # for --set, likewise
        self.prefix = []  # of its command, such as prlimit
        self.token = ""  # the administrator's, if the settings give it one
        self.may_shed = False
        self.process = None
        self.http = "127.0.0.1:0"
        self.peer = "tcp://127.0.0.1:0"

    def __enter__(self):
        try:
            self.start()
            self.put_hunt()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        if self.process is not None and self.process.poll() is None:
            if not self.may_shed:
                with contextlib.suppress(OSError):
                    SHED.extend(f"{self.name}: {series} is {count:.0f}" for series, count in self.shed().items())
            self.process.send_signal(signal.SIGTERM)
            try:
                self.process.wait(STOP_S)
            except subprocess.TimeoutExpired:
                self.process.kill()
        self._reap()
        shutil.rmtree(self.folder, ignore_errors=True)

    def _reap(self):
        if self.process is not None:
            self.process.wait()
            self.process.stdout.close()
            self.process = None

    def kill(self):
        """Returns the time at which it was killed, in seconds of the wall clock."""
        at = time.time()
        self.process.kill()
        self._reap()
        return at

    def start(self):
        """Starts it, or starts it again at the same addresses."""
        self.launch()
        self.wait_ready()

    def launch(self):
        """Like start, without waiting until it is ready."""
        path = os.path.join(self.folder, "n.yaml")
        with open(path, "w", encoding="utf-8") as file:
            file.write(CONFIG.format(folder=self.folder, name=self.name, http=self.http, tls=self._tls(),
                                     peer=self.peer, cluster=self.cluster, log=self.log, more=self.more))
        with open(self.errors, "wb") as errors:
            self.process = subprocess.Popen(
                [*self.prefix, os.path.join(self.bin, "cairnd"), "--config", path,
                 *(f"--set={key}={one}" for key, value in self.settings.items()
                   for one in (value if isinstance(value, list) else [value]))],
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors)

    def wait_ready(self):
        if not select.select([self.process.stdout], [], [], READY_S)[0]:
            raise Failure("the node is not ready: " + self.said())
        line = self.process.stdout.readline().decode()
        if not line.startswith("ready "):
            raise Failure(f"the node says '{line.strip()}': " + self.said())
        words = dict(word.split("=", 1) for word in line.split()[1:])
        self.http = words["http"]
        self.peer = words["peer"]

    def know(self, peers):
        """From its next start on it asks these for the cluster."""
        self.cluster = f"join: {peers}"

    def _tls(self):
        return f", tls: {{ cert: {self.certificate}, key: {self.certificate} }}" if self.certificate else ""

    @property
    def url(self):
        return ("https://" if self.certificate else "http://") + self.http

    def whole_log(self):
        with open(self.errors, encoding="utf-8", errors="replace") as file:
            return file.read()

    def said(self):
        """The end of it, for people."""
        return self.whole_log()[-2000:]

    def ask(self, method, target, body=None, kind="application/json"):
        request = urllib.request.Request(
            self.url + target, data=body, method=method,
            headers={"Content-Type": kind} if body is not None else {})
        if self.token:
            request.add_header("Authorization", "Bearer " + self.token)
        trust = ssl.create_default_context(cafile=self.certificate) if self.certificate else None
        with urllib.request.urlopen(request, timeout=30, context=trust) as answer:
            return answer.read().decode()

    def wait_until(self, condition, what):
        until = time.monotonic() + ACTIVE_S
        while not condition():
            if time.monotonic() > until:
                raise Failure(f"timed out waiting for {what}: " + self.said())
            time.sleep(0.05)

    def _try_put(self, definition):
        """The answer; None: not now, the cluster is just changing its leader, or still decides on
        what an earlier try has brought."""
        try:
            return json.loads(self.ask("PUT", "/v1/hunts/" + definition["hunt"], json.dumps(definition).encode()))
        except urllib.error.HTTPError as error:
            if error.code not in (409, 503):
                raise
            return None

    def put_hunt(self, definition=None):
        """Returns when it is active. The default is the benchmarks' hunt."""
        answers = []

        def is_put():
            answers.append(self._try_put(definition or hunt()))
            return answers[-1] is not None

        self.wait_until(is_put, "the hunt to be taken")
        active = int(answers[-1]["active_from_epoch"])
        self.wait_until(lambda: int(self.view()["epoch"]) >= active, "the hunt")

    def view(self):
        """The cluster as this node sees it."""
        return json.loads(self.ask("GET", "/v1/cluster"))

    def metrics(self):
        """The page of metrics as a dictionary from series to numbers."""
        page = {}
        for line in self.ask("GET", "/metrics").splitlines():
            if not line.startswith("#"):
                series, value = line.rsplit(" ", 1)
                page[series] = float(value)
        return page

    def shed(self):
        """The counters of evictions and throttled requests that are above 0."""
        return {series: count for series, count in self.metrics().items() if series.startswith(SHED_METRICS) and count}

    def load_command(self, options):
        """The arguments of cairn-load with options as {"rate": 0, ...}."""
        return load_command(self.bin, [self], options)

    def load(self, options):
        """Runs cairn-load; its report. A run with trouble is no measurement."""
        report = run_json(self.load_command(options), options["seconds"] + 60)
        check_report(report)
        return report


def load_command(bin_folder, nodes, options):
    """The arguments of cairn-load against all these nodes, with options as {"rate": 0, ...}; None
    is for one that takes no value."""
    words = [os.path.join(bin_folder, "cairn-load"), "--target",
             ",".join(node.url for node in nodes), "--hunt", HUNT, "--json"]
    if nodes[0].certificate:
        words += ["--ca", nodes[0].certificate]
    for key, value in options.items():
        words += ["--" + key] if value is None else ["--" + key, str(value)]
    return words


def run_json(words, timeout_s):
    """What a program prints with --json."""
    done = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, timeout=timeout_s,
                          check=False)
    name = os.path.basename(words[0])
    if done.returncode != 0:
        raise Failure(f"{name} failed ({done.returncode}): {done.stderr.decode()[-500:]}")
    try:
        return json.loads(done.stdout)
    except ValueError as error:
        raise Failure(f"{name} printed no JSON: {error}") from error


def check_report(report, may_time_out=False):
    """Latencies cover only the acknowledged claims, so after a timeout they would show no more than its length."""
    if report["acknowledged"] == 0 or report.get("refused", 0) > 0:
        raise Failure("cairn-load: " + report.get("trouble", "nothing was acknowledged"))
    if report.get("unknown", 0) > 0 and not may_time_out:
        raise Failure(f"cairn-load: {report['unknown']} claims got no response: {report.get('trouble', 'timed out')}")
