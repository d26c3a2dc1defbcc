"""A run on the user's own cluster. The rig injects no fault there, and leaves nothing behind."""

import contextlib
import os
import shlex
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import clock
from host import Failure
from judge.exercise import counted
from run import CAIRN, Options, Run
from scenario import Scenario
from target.capacity import check_capacity
from target.clock_offset import measure_clock_offset_ms
from target.connect import check_tokens, connect
from target.game import TargetGame
from target.hunt import TemporaryHunt
from target.inputs import Credentials, parse_locations
from target.interrupts import Interrupts
from target.observations import Observations
from target.observer import Observer
from target.service import Service

# These need a cluster of the rig's own.
LOCAL_SETTINGS = {"aged": 0, "teams": 0, "zones": 0, "joiners": 0, "contests": 0}


@dataclass(frozen=True)
class Target:
    """The command line's options for a target."""

    addresses: str
    token_file: Path | None
    backend_token_file: Path | None
    ca_file: Path | None
    hunt: str | None
    keep: bool

    def delete_command(self, url: str, hunt: str) -> str:
        files = {"--ca": self.ca_file, "--token-file": self.token_file}
        return shlex.join(["cairnctl", "--node", url,
                           *(word for option, path in files.items() if path for word in (option, str(path))),
                           "hunts", "delete", hunt])


def write_line(descriptor: int, text: str) -> None:
    """Safe in any thread and in a signal handler. A closed terminal or pipe must not prevent the clean-up."""
    with contextlib.suppress(OSError):
        os.write(descriptor, f"{text}\n".encode(errors="replace"))


class TargetRun(Run):
    def __init__(self, scenario: Scenario, options: Options, target: Target) -> None:
        super().__init__(scenario, options)
        self.target = target

    def say(self, text: str) -> None:
        """The user must know when to break the cluster, even if standard output is reserved for JSON."""
        write_line((sys.stderr if self.options.quiet else sys.stdout).fileno(), text)

    def run(self) -> None:
        with Interrupts(self.say) as interrupts:
            self._run(self._connect(), interrupts)

    def _connect(self) -> Service:
        target = self.target
        locations = parse_locations(target.addresses)
        credentials = Credentials(target.token_file, target.backend_token_file, target.ca_file, self.say)
        service = connect(locations, credentials, self.say)
        check_tokens(service)
        return service

    def _run(self, service: Service, interrupts: Interrupts) -> None:
        hunt = TemporaryHunt(service, self.target.hunt)
        hunt.check_unused()
        view = service.wait_serving()
        for address in service.candidates():
            address.check_queries()
        check_capacity(service, self.scenario.settings["players"])
        urls = ", ".join(address.url for address in service.addresses)
        self._begin(f"{counted(len(view['members']), 'node')} at {urls}")
        self._name_omissions()
        settings = {**self.scenario.settings, **LOCAL_SETTINGS, "epoch_ms": view["epoch_ms"],
                    "ranges": len(view["ranges"]), "nodes": len(view["members"])}
        game = TargetGame(hunt, self._rules(hunt.id, settings), self._adopt_clock(service, view), interrupts)
        with Observer(service.addresses, self.say) as observer:
            try:
                game.run()
            finally:
                deleted = self._clean_up(service, hunt)
        if not any("hlc" in line.get("result", {}) for line in game.history):
            raise Failure(f"no action was answered, so there is nothing to judge; see {self.options.folder}/play.log")
        self._record(game, observer.observations, deleted)

    def _name_omissions(self) -> None:
        if self.scenario.lines or self.scenario.prelude:
            self.say(f"the workload is that of the scenario {self.scenario.name}; faults are not injected on a target")
        for setting, hunts in (("teams", "team hunts"), ("contests", "contests")):
            if self.scenario.settings[setting]:
                self.say(f"its {hunts} are not played, because the rig creates only one hunt on a target")

    def _adopt_clock(self, service: Service, view: dict[str, Any]) -> int:
        """The hunt's times, the players and the record all follow the cluster's clock."""
        if "time_ms" not in view and view["epoch_ms"] > 1000:
            self.say(f"measuring the cluster's clock, for up to {view['epoch_ms'] / 1000:.0f} s")
        offset_ms = measure_clock_offset_ms(service)
        clock.shift(offset_ms)
        if offset_ms:
            self.say(f"the cluster's clock is {abs(offset_ms) / 1000:.1f} s {'ahead of' if offset_ms > 0 else 'behind'}"
                     " this machine's; the rig follows the cluster's")
        return offset_ms

    def _clean_up(self, service: Service, hunt: TemporaryHunt) -> bool:
        """Returns whether the hunt was deleted. A failure to delete it does not cost the verdict."""
        if not hunt.may_exist:
            return False
        command = self.target.delete_command(service.candidates()[0].url, hunt.id)
        if self.target.keep:
            self.say(f"kept the hunt {hunt.id}; to delete it, run: {command}")
            return False
        try:
            deleted = hunt.delete()
        except (Failure, KeyboardInterrupt) as error:
            write_line(sys.stderr.fileno(), f"cairn-chaos: could not delete the hunt {hunt.id} "
                       f"({str(error) or 'interrupted'}); to delete it, run: {command}")
            return False
        self.say(f"deleted the hunt {hunt.id}" if deleted else
                 f"deleted nothing: the hunt {hunt.id} is gone, or is no longer the one that this run created")
        return deleted

    def _record(self, game: TargetGame, observations: Observations, deleted: bool) -> None:
        addresses, names = game.service.addresses, sorted(observations.ids)
        early = ", and interrupted" if game.interrupts.requested else ""
        self._leave(game, {
            "title": f"Played on an existing cluster{early}", "system": CAIRN, "faults": [], "fallen": [], "exits": {},
            "target": [address.url for address in addresses], "node_names": names,
            "addresses": {address.name: address.authority for address in addresses if address.is_node},
            "clock_offset_ms": game.clock_offset_ms, "deleted": deleted,
            "observed": observations.since(game.begun_us)})
