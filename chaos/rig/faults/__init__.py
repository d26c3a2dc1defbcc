"""All kinds of faults that scenarios may name."""

from faults.broken_links import BrokenLink, BrokenLinks, DeadConnection, FlappingLink, OneWayLink, WrongMtu
from faults.clocks import Clock, ClockJump, Drift
from faults.directories import Clone, FlippedBit, LostDirectory, OldDirectory
from faults.disks import (DeadDisk, DiskFull, Frozen, PowerCut, ReadOnly, SlowDisk, SyncError,
                          WriteError)
from faults.fault import Fault
from faults.greedy import Greedy
from faults.links import (CutOffSystem, Deaf, Delay, HalfOpen, HalfPartition, Jitter, Loss, Mute,
                          Partition, Refuse, Reorder, Reset, SlowLink, Unreachable)
from faults.neighbour import GreedyOrganiser, NoisyNeighbour
from faults.points import CrashPoint
from faults.processes import Crash, Kill, Pause, Stop
from faults.programs import Downgrade, RaiseLevel, Upgrade
from faults.quorums import (CutOffNode, CutOffRange, LostBoth, LostBothRestarts, LostRange, LostSystem,
                            LostSystemRestarts)
from faults.regions import RegionDown
from faults.replicas import LoseTwo, RaiseReplicas
from faults.scarcity import (Descriptors, Flood, Garbage, Memory, PeerGarbage, SlowClients,
                             Starved)
from faults.sizes import Drain, Join, Replace
from faults.store import SlowStore, StoppedStore
from faults.volumes import ThrottledVolume

KINDS: dict[str, type[Fault]] = {
    # processes
    "crash": Crash,
    "crash-point": CrashPoint,
    "kill": Kill,
    "pause": Pause,
    "stop": Stop,
    # broken links
    "broken-link": BrokenLink,
    "broken-links": BrokenLinks,
    "dead-connection": DeadConnection,
    "flapping-link": FlappingLink,
    "one-way-link": OneWayLink,
    "wrong-mtu": WrongMtu,
    # clocks
    "clock": Clock,
    "clock-jump": ClockJump,
    "drift": Drift,
    # directories
    "clone": Clone,
    "flipped-bit": FlippedBit,
    "lost-directory": LostDirectory,
    "old-directory": OldDirectory,
    # disks
    "dead-disk": DeadDisk,
    "disk-full": DiskFull,
    "frozen-disk": Frozen,
    "power-cut": PowerCut,
    "read-only": ReadOnly,
    "slow-disk": SlowDisk,
    "sync-error": SyncError,
    "throttled-volume": ThrottledVolume,
    "write-error": WriteError,
    # links
    "cut-off-system": CutOffSystem,
    "deaf": Deaf,
    "delay": Delay,
    "half-open": HalfOpen,
    "half-partition": HalfPartition,
    "jitter": Jitter,
    "loss": Loss,
    "mute": Mute,
    "partition": Partition,
    "refuse": Refuse,
    "reorder": Reorder,
    "reset": Reset,
    "slow-link": SlowLink,
    "unreachable": Unreachable,
    # programs
    "downgrade": Downgrade,
    "raise-level": RaiseLevel,
    "upgrade": Upgrade,
    # quorums
    "cut-off-node": CutOffNode,
    "cut-off-range": CutOffRange,
    "lost-both": LostBoth,
    "lost-both-restarts": LostBothRestarts,
    "lost-range": LostRange,
    "lost-system": LostSystem,
    "lost-system-restarts": LostSystemRestarts,
    # regions
    "region-down": RegionDown,
    # replicas
    "lose-two": LoseTwo,
    "raise-replicas": RaiseReplicas,
    # scarcity
    "descriptors": Descriptors,
    "flood": Flood,
    "garbage": Garbage,
    "greedy": Greedy,
    "greedy-organiser": GreedyOrganiser,
    "memory": Memory,
    "noisy-neighbour": NoisyNeighbour,
    "peer-garbage": PeerGarbage,
    "slow-clients": SlowClients,
    "starved": Starved,
    # sizes
    "drain": Drain,
    "join": Join,
    "replace": Replace,
    # the photo store
    "slow-store": SlowStore,
    "stopped-store": StoppedStore,
}

# What `random` may be: any accident that the cluster survives without an operator.
MIX = sorted(name for name, kind in KINDS.items() if not (kind.planned or kind.recovers or kind.needs_store))
