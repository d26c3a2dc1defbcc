"""A photo store that hangs or is slow. The nodes' own disks and links are unaffected."""

import signal
from threading import Event, Thread

from faults.fault import Cannot, Fault
from scenario import Step
from stage.cluster import Cluster
from stage.facilities import SEAWEEDFS
from stage.node import Node

SUSPENDED_S, RUNNING_S = 1.5, 0.02


class StoppedStore(Fault):
    """SIGSTOP: the server accepts connections and never responds, which ties up every thread that uses it."""

    needs = (SEAWEEDFS,)
    needs_store = True
    exclusive = False

    def __init__(self, cluster: Cluster, step: Step) -> None:
        super().__init__(cluster, step)
        self.ended = Event()
        self.thread = Thread(target=self._impair)

    def can_begin(self, others: list[Fault]) -> bool:
        return not any(other.needs_store for other in others)

    def _choose(self) -> list[Node]:
        return self.cluster.members_now

    def _signal(self, number: int) -> None:
        assert self.cluster.store and self.cluster.store.server
        self.cluster.store.server.signal(number)

    def _impair(self) -> None:
        self._signal(signal.SIGSTOP)

    def begin(self) -> None:
        self.outage = False
        if not (self.cluster.store and self.cluster.store.server):
            raise Cannot(SEAWEEDFS.obstacle(self.cluster.programs))
        self.cluster.store.faults += 1
        self.thread.start()

    def end(self) -> None:
        if self.cluster.store and self.cluster.store.server:
            self.ended.set()
            self.thread.join()
            self._signal(signal.SIGCONT)
            self.effect = "the store was suspended" if self.cluster.store.server.is_running() else ""


class SlowStore(StoppedStore):
    """The server runs only for moments, so each request takes seconds."""

    def _impair(self) -> None:
        while not self.ended.wait(RUNNING_S):
            self._signal(signal.SIGSTOP)
            self.ended.wait(SUSPENDED_S)
            self._signal(signal.SIGCONT)
