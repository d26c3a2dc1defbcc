"""The commands of the operator's manual (PAGES), run as they are written: from three bare machines to a
cluster with HTTPS, tokens, metrics and a backup; a machine that is lost; an upgrade; a restore.

The pages are those that are installed. Of their commands only those that leave a machine's tree are
played here: systemctl, for there is no systemd, and scp.
"""

import glob
import json
import os
import re
import shutil
import signal
import ssl
import threading
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any, Callable

import yaml  # type: ignore[import]

from harness import wait_until
from machine import Machine

ADDRESS = "10.0.0.%d"
PAGES = ["usr/share/doc/cairn/docs/%s.md" % name for name in ("deploy", "maintain", "troubleshoot")]
PATIENCE_S = 120  # only a machine that is very busy needs it

# Its question is a line for the command, its folder, and each word.
OUTSIDE = """#!/bin/sh
printf '%s\\n' "${0##*/}" "$PWD" "$@" >/run/asked
read -r code </run/answered
exit "$code"
"""


class Typist(Machine):
    """A machine at which somebody sits as root. `all_of_them`: by address."""

    def __init__(self, number: int, folder: Path, layers: list[Path], all_of_them: dict[str, "Typist"],
                 name: str = "drill-%d") -> None:
        super().__init__(name % number, folder, layers)
        self.number, self.address, self.all = number, ADDRESS % number, all_of_them
        self.all[self.address] = self
        for command in ("systemctl", "scp"):
            path = self.root / "usr/local/bin" / command
            path.write_text(OUTSIDE)
            path.chmod(0o755)
        for pipe in ("asked", "answered"):
            os.mkfifo(self.root / "run" / pipe)
        threading.Thread(target=self.answer, daemon=True).start()

    def answer(self) -> None:
        while True:
            with open(self.root / "run/asked", encoding="utf-8") as asked:
                command, where, *words = asked.read().splitlines()
            try:
                {"systemctl": self.systemctl, "scp": self.scp}[command](where, words)
                code = 0
            except (AssertionError, OSError, KeyError) as fault:
                print("%s: %s %s: %s" % (self.name, command, words, fault), flush=True)
                code = 1
            with open(self.root / "run/answered", "w", encoding="utf-8") as answered:
                answered.write("%d\n" % code)

    def systemctl(self, _where: str, words: list[str]) -> None:
        assert words[-1] == "cairnd", words
        if words[0] in ("stop", "restart"):
            self.stop()
        if words[0] in ("start", "restart") or words[:-1] == ["enable", "--now"]:
            self.start()

    def scp(self, where: str, words: list[str]) -> None:
        def path(text: str) -> Path:
            remote = re.fullmatch(r"root@([0-9.]+):(/.*)", text)
            machine, text = (self.all[remote[1]], remote[2]) if remote else (self, os.path.join(where, text))
            return machine.root / text.lstrip("/")

        sources = [name for word in words[:-1] for name in glob.glob(str(path(word)))]
        assert sources, "there is nothing to copy"
        for source in sources:
            shutil.copy(source, path(words[-1]))

    def type(self, text: str) -> str:
        """In a new login, in root's folder. Who looks at the status too early looks again."""
        text = re.sub(r"(?m)^cairnctl status", "cairnctl status || true", text)
        return self.run("bash", "-lc", "set -e; cd /root\n" + text)

    def status(self) -> dict[str, Any]:
        """As `cairnctl status` has it; {}: nobody answers."""
        told = self.type("cairnctl --json status || true").splitlines()
        value: dict[str, Any] = json.loads(told[0]) if told and told[0].startswith("{") else {}
        return value if value.get("ready") else {}

    def is_well(self) -> bool:
        status = self.status()
        return bool(status) and status["members_alive"] == 3 and all(
            len(one["voters"]) == 3 and "leader" in one for one in status["range_list"]) and not any(
                "copies" in warning for warning in status["warnings"])

    def wait_well(self) -> None:
        wait_until("%s to be well" % self.name, self.is_well, PATIENCE_S)

    def has(self, package: Path, version: str) -> None:
        """The package lies in root's folder, and no other one."""
        for old in (self.root / "root").glob("cairn_*.deb"):
            old.unlink()
        shutil.copy(package, self.root / ("root/cairn_%s_amd64.deb" % version))


class Page:
    def __init__(self, text: str) -> None:
        self.text = text

    def blocks(self, heading: str, language: str = "sh") -> list[str]:
        section = re.search(r"(?ms)^## %s\n(.*?)(?=^## )" % re.escape(heading), self.text)
        assert section is not None, "none of %s has a section '%s'" % (PAGES, heading)
        return re.findall(r"(?ms)^```%s\n(.*?)^```" % language, section[1])


def begin_node(machine: Typist, block: str) -> None:
    """With its own name and address; epochs are short, for the test's sake."""
    first = "node=n1 address=10.0.0.1\n"
    assert block.startswith(first) and "found: true," in block, block
    machine.type(block.replace(first, "node=n%d address=%s\n" % (machine.number, machine.address))
                 .replace("found: true,", "found: true, epoch_ms: 500,"))


def play(machine: Typist) -> None:
    """From the epoch on at which the hunt begins at the latest."""
    put = int(machine.status()["epoch"])
    wait_until("the hunt", lambda: int(machine.status().get("epoch", 0)) > put + 2, PATIENCE_S)
    told = machine.type("cairn-load --target $CAIRN_NODE --ca $CAIRN_CA --token-file $CAIRN_TOKEN_FILE --json "
                        "--hunt harbour --players 50 --rate 100 --seconds 1")
    assert json.loads(told.splitlines()[-1])["acknowledged"] > 0, told


def refused_without_token(machine: Typist, trust: ssl.SSLContext) -> None:
    request = urllib.request.Request("https://%s:7801/hunt" % machine.address, data=b"{}",
                                     headers={"Content-Type": "application/json"})
    try:
        urllib.request.urlopen(request, context=trust, timeout=30)
    except urllib.error.HTTPError as error:
        assert error.code == 401, error
        return
    raise AssertionError("everybody may claim")


def scrape(job: dict[str, Any], trust: ssl.SSLContext) -> list[str]:
    """What Prometheus would get with the page's configuration."""
    pages = []
    for target in job["static_configs"][0]["targets"]:
        with urllib.request.urlopen("%s://%s/metrics" % (job["scheme"], target), context=trust, timeout=30) as page:
            pages.append(page.read().decode())
    return pages


def found(folder: Path, layers: list[Path], package: Path, page: Page) -> list[Typist]:
    """Three machines."""
    install, share, begin, look, back_up = page.blocks("Three machines")
    (prometheus,) = page.blocks("Three machines", "yaml")
    all_of_them: dict[str, Typist] = {}
    machines = [Typist(number, folder, layers, all_of_them) for number in (1, 2, 3)]
    for machine in machines:
        machine.has(package, "0.0.1")
        machine.type(install)
    machines[0].type(share)
    for machine in machines:
        begin_node(machine, begin)
    machines[0].wait_well()
    machines[0].type(look)
    assert "none was taken" in machines[0].type("cairnctl status")
    play(machines[0])
    (machines[0].root / "etc/cron.d").mkdir(exist_ok=True)  # cron has it
    machines[0].type(back_up)
    (job,) = yaml.safe_load(prometheus)["scrape_configs"]
    trust = ssl.create_default_context(cafile=str(machines[0].root / "etc/cairn" / job["tls_config"]["ca_file"]))
    wait_until("all nodes to tell of the backup", lambda: all(
        re.search(r"(?m)^cairn_last_backup_seconds [1-9]", text) for text in scrape(job, trust)), PATIENCE_S)
    refused_without_token(machines[0], trust)
    return machines


def lose_a_machine(machines: list[Typist], folder: Path, layers: list[Path], package: Path, page: Page) -> None:
    lost = machines.pop()
    assert lost.process is not None
    lost.process.send_signal(signal.SIGKILL)
    lost.process.wait()
    new = Typist(3, folder, layers, lost.all, "drill-new-%d")
    machines.append(new)
    new.has(package, "0.0.1")
    (replace,) = page.blocks("A disk is lost")
    new.type(replace)
    begin_node(new, page.blocks("Three machines")[2])
    for machine in machines:
        machine.wait_well()


def restore(machines: list[Typist], page: Page) -> None:
    (back_up,) = page.blocks("Backups")
    clear, put_back = page.blocks("Restore a backup")
    first = machines[0]
    board = "cairnctl --json board harbour --limit 1000"

    def scores() -> list[Any]:
        told = json.loads(first.type(board + " || true").splitlines()[-1])
        return [(one["player"], one["score"]) for one in told.get("entries", [])]

    before = scores()
    assert before
    first.type(back_up)
    for machine in machines:
        machine.type(clear)
    first.type(put_back)
    for machine in machines[1:]:
        machine.type("systemctl start cairnd")
    for machine in machines:
        machine.wait_well()
    wait_until("the board", lambda: scores() == before, PATIENCE_S)


def run(folder: Path, layers: list[Path], older: Path, package: Path, say: Callable[[str], None]) -> None:
    page = Page("".join((layers[0] / page).read_text(encoding="utf-8") for page in PAGES))
    machines = found(folder, layers, older, page)
    say("three machines are set up as the page has it")
    lose_a_machine(machines, folder, layers, older, page)
    say("a new one takes a lost one's place")
    machines[1].has(package, "9")
    (upgrade,) = page.blocks("Upgrades")
    machines[1].type(upgrade)
    machines[1].wait_well()
    restore(machines, page)
    say("what was backed up is restored")
    for machine in machines:
        machine.stop()
