"""Players who claim and read their page, and never retry, so that every failed request shows."""

import contextlib
import http.client
import json
import socket
import threading
import time
import uuid

from sandbox import wait_until

CONNECTIONS = 6
PAUSE_S = 0.15
FINDS_PER_STEP = 30


class Client:
    """A keep-alive connection to `address`. With `tls`, the certificate must be valid for `name`."""

    def __init__(self, address, port, name=None, tls=None):
        self.address, self.port, self.name, self.tls = address, port, name, tls
        self.connection = http.client.HTTPConnection(address, port, timeout=15)

    def connect(self):
        plain = socket.create_connection((self.address, self.port), timeout=15)
        self.connection.sock = self.tls.wrap_socket(plain, server_hostname=self.name) if self.tls else plain
        return self.connection.sock

    def send(self, method, path, token, body=None):
        """Returns the status and the JSON body, or None and the error."""
        try:
            if self.connection.sock is None:
                self.connect()
            self.connection.request(method, path, body and json.dumps(body),
                                    {"Authorization": "Bearer " + token, "Content-Type": "application/json"})
            response = self.connection.getresponse()
            return response.status, json.loads(response.read())
        except (OSError, http.client.HTTPException) as error:
            self.close()
            return None, repr(error)

    def close(self):
        self.connection.close()


class Players:
    """Each claim is a new player's find of the harbour's gate. `new_client` returns a Client."""

    def __init__(self, new_client, token, prefix=""):
        self.new_client, self.token, self.prefix = new_client, token, prefix
        self.acknowledged, self.failures = [], []
        self.stopped = threading.Event()
        self.threads = [threading.Thread(target=self.play, args=[number], daemon=True) for number in range(CONNECTIONS)]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.stopped.set()
        for thread in self.threads:
            thread.join()

    def succeeds(self, client, method, path, body=None):
        began = time.strftime("%H:%M:%S")
        status, response = client.send(method, self.prefix + path, self.token, body)
        if status == 200 and (not body or response["results"][0]["outcome"] == "found"):
            return True
        self.failures.append((began, time.strftime("%H:%M:%S"), client.address, method, status, response))
        return False

    def play(self, number):
        client = self.new_client()
        while not self.stopped.wait(PAUSE_S):
            player = str(uuid.uuid4())
            claim = {"player": player, "seq": 1, "x": 0, "y": 0, "time_ms": int(time.time() * 1000)}
            if self.succeeds(client, "POST", "/hunt", {"hunt": "harbour", "claims": [claim]}):
                self.acknowledged.append(player)
                self.succeeds(client, "GET", "/v1/hunts/harbour/players/" + player)
            if number % 2:  # half of them never reuse a connection
                client.close()

    def await_finds(self):
        """Waits for a run of finds without a failure."""
        start = [len(self.failures), len(self.acknowledged)]

        def has_run():
            if len(self.failures) != start[0]:
                start[:] = len(self.failures), len(self.acknowledged)
            return len(self.acknowledged) >= start[1] + FINDS_PER_STEP

        wait_until("claims to succeed", has_run)

    @contextlib.contextmanager
    def without_failures(self):
        self.await_finds()
        before = len(self.failures)
        yield
        self.await_finds()
        assert not self.failures[before:], "%d requests failed: %s" % (
            len(self.failures) - before, self.failures[before:before + 10])

    def check_counted_once(self, players):
        with contextlib.closing(self.new_client()) as client:
            for player in players:
                status, body = client.send("GET", "/v1/hunts/harbour/players/" + player, self.token)
                assert status == 200 and int(body["score"]) == 10, (player, status, body)
