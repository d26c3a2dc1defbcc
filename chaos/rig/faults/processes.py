"""Processes that die, stop and stand still."""

import signal
import time

from faults.fault import Fault, await_start
from faults.strace import Strace

STILL_S = 2.0


class Kill(Fault):
    """kill -9, and started again with its directory."""

    def begin(self) -> None:
        for node in self.nodes:
            node.signal(signal.SIGKILL)
        codes = [node.wait_exit() for node in self.nodes]
        if all(code == -signal.SIGKILL for code in codes):
            self.effect = "killed by signal 9"

    def end(self) -> None:
        for node in self.nodes:
            if not node.runs:
                node.start()


class Stop(Fault):
    """SIGTERM: it hands over what it leads, answers what it took, and ends with 0."""

    def begin(self) -> None:
        for node in self.nodes:
            await_start(node)
            node.signal(signal.SIGTERM)
        codes = [node.wait_exit() for node in self.nodes]
        if all(code == 0 for code in codes):
            self.effect = "exited with code 0"

    def end(self) -> None:
        for node in self.nodes:
            if not node.runs:
                node.start()


class Pause(Fault):
    """SIGSTOP: it is there and does nothing, and goes on later as if nothing had been."""

    def begin(self) -> None:
        for node in self.nodes:
            node.signal(signal.SIGSTOP)
        until = time.monotonic() + STILL_S
        while time.monotonic() < until:
            if all("State:\tT" in node.read_proc("status") for node in self.nodes if node.process):
                self.effect = "was suspended"
                return
            time.sleep(0.01)

    def end(self) -> None:
        for node in self.nodes:
            node.signal(signal.SIGCONT)


class Crash(Strace):
    """It dies in the middle of something: before a sync, a rename or a message, at a call that the
    seed says."""

    POINTS = ("fdatasync", "rename", "pwrite64", "write", "writev", "sendmsg", "unlink", "epoll_wait")

    def __init__(self, *given: object) -> None:
        super().__init__(*given)
        self.calls = self.chance.choice(self.POINTS)
        self.what = f"signal=KILL:when={self.chance.randint(1, 60)}"

    def end(self) -> None:
        """Where the call never came, it dies now."""
        if self.skipped:
            return
        died = [node for node in self.nodes if node.fell == -signal.SIGKILL]
        for node in self.nodes:
            if node.runs:
                node.kill()
            else:
                node.wait_exit()
        self.detach()
        for node in self.nodes:
            node.start()
        self.effect = f"crashed in {self.calls}" if died else "killed by signal 9"
