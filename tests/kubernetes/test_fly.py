"""fly.toml and the commands of docs/fly.md, on stand-ins for Fly.io's machines, private network and DNS."""

import contextlib
import itertools
import os
import secrets
import signal
import tomllib

import container
from harness import SOURCE
from harness.cases import main
from manual import Manual
from network import Network
from players import Client, Players
from sandbox import BIN, sandbox, say, wait_until

CONFIG = tomllib.loads((SOURCE / "packaging/fly/fly.toml").read_text())
PORT = CONFIG["http_service"]["internal_port"]
USER = 999


class Machine:
    def __init__(self, app, region, volume=None):
        self.app, self.region, self.id = app, region, secrets.token_hex(7)
        self.folder = app.folder / self.id
        self.volume = volume or self.folder / "volume"
        self.folder.mkdir()
        self.volume.mkdir(exist_ok=True)
        os.chown(self.volume, USER, USER)
        self.network, self.address = app.stack.enter_context(app.network.host(self.id))
        files = {"hosts": "127.0.0.1 localhost\n%s fly-local-6pn\n" % self.address,
                 "resolv.conf": "nameserver %s\n" % app.network.gateway, "nsswitch.conf": "hosts: files dns\n"}
        for name, text in files.items():
            (self.folder / name).write_text(text)
        mounts = [(self.folder / name, "/etc/" + name, False) for name in files]
        environment = dict(CONFIG["env"], FLY_MACHINE_ID=self.id, FLY_REGION=region, FLY_APP_NAME=CONFIG["app"])
        self.words = container.prefix(self.network, self.id, USER, [USER], environment | app.secrets,
                                      [*mounts, (self.volume, CONFIG["mounts"]["destination"], True)])
        self.start()
        app.machines.append(self)

    def start(self):
        self.running = container.Container(self.words, CONFIG["experimental"]["exec"], self.folder / "log")

    def is_started(self):
        return self.running.exit_code() is None

    def stop(self):
        self.running.signal(signal.Signals[CONFIG["kill_signal"]])
        assert self.running.process.wait(CONFIG["kill_timeout"]) == 0

    def get(self, path):
        with contextlib.closing(Client(self.address, PORT)) as client:
            return client.send("GET", path, self.app.secrets["CAIRN_ADMIN_TOKEN"])

    def is_healthy(self):
        return self.get(CONFIG["http_service"]["checks"][0]["path"])[0] == 200


class App:
    def __init__(self, folder, stack, app_secrets):
        self.folder, self.stack, self.secrets = folder, stack, app_secrets
        self.machines = []
        self.network = Network("fdaa:0:1::/64", self.resolve)
        self.turn = itertools.count()
        self.cluster_id = None

    def resolve(self, name):
        domain = CONFIG["app"] + ".internal"
        return [one.address for one in self.machines
                if one.is_started() and name in (domain, "%s.vm.%s" % (one.id, domain))]

    def is_settled(self):
        for machine in self.machines:
            if not machine.is_healthy():
                return False
            cluster = machine.get("/v1/cluster")[1]
            self.cluster_id = self.cluster_id or cluster["cluster_id"]
            assert cluster["cluster_id"] == self.cluster_id, "there is a second cluster"
            members = {(one["name"], one.get("zone")) for one in cluster["members"] if one["replicas"]}
            if members != {(one.id, one.region) for one in self.machines}:
                return False
        return True

    def settle(self):
        wait_until("%d machines to settle" % len(self.machines), self.is_settled)


class Proxied(Client):
    """Connects to the healthy machines in turn."""

    def __init__(self, app):
        super().__init__(app.machines[0].address, PORT)
        self.app = app

    def connect(self):
        healthy = [machine for machine in list(self.app.machines) if machine.is_healthy()]
        self.address = healthy[next(self.app.turn) % len(healthy)].address
        return super().connect()


def read_secrets(manual):
    """Runs the manual's commands, with a `fly` that prints its arguments."""
    words = manual.shell("fly() { printf '%s\\n' \"$@\"; }\n" + manual.find("for name in") + "\n" +
                         manual.find("fly secrets set"))
    return dict(word.split("=", 1) for word in words.splitlines() if "=" in word)


def remove(app, manual, machine):
    os.environ["MACHINE"] = machine.id
    manual.run("cairnctl drain")
    machine.stop()
    app.machines.remove(machine)
    wait_until("the removal", lambda: manual.shell(manual.find("cairnctl remove") + " || true"))


def operate(app, manual):
    first = Machine(app, "ams")
    wait_until("the first machine to wait", lambda: "cluster.expect is 3" in str(first.get("/readyz")))
    for region in ("fra", "lhr"):
        Machine(app, region)
    app.settle()
    os.environ.update(CAIRN_NODE="http://[%s]:%d" % (first.address, PORT), CAIRN_TOKEN_FILE="admin.token",
                      PATH="%s:%s" % (BIN, os.environ["PATH"]))
    manual.run("cairnctl status", "hunts put")
    assert first.id in manual.shell("%s cairnctl members" % " ".join(map(repr, first.words)))
    say("three machines found one cluster")
    with Players(lambda: Proxied(app), app.secrets["CAIRN_BACKEND_TOKEN"]) as players, players.without_failures():
        for machine in app.machines:
            machine.stop()
            machine.start()
            wait_until("the machine to be healthy", machine.is_healthy)
        say("they restart one by one")
        fourth = Machine(app, "ams")
        app.settle()
        remove(app, manual, fourth)
        Machine(app, "ams", fourth.volume)
        app.settle()
        assert len(list(fourth.volume.glob("node/old-*"))) == 1
        say("a machine is added and removed, and a new one gets its volume")
        manual.run("cairnctl backup")
    players.check_counted_once(players.acknowledged)
    say("%d acknowledged claims count once, and none failed" % len(players.acknowledged))


def test_the_manuals_commands_operate_an_app():
    with sandbox(*container.PROGRAMS) as folder, contextlib.ExitStack() as stack:
        manual = Manual("fly.md", folder)
        operate(App(folder, stack, read_secrets(manual)), manual)


if __name__ == "__main__":
    main()
