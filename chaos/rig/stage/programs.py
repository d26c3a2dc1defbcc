"""The programs that a run needs, and where they are."""

import os
import shutil
from dataclasses import dataclass
from pathlib import Path

from host import Failure

EARLIER_NAME, EARLIER_COMMIT = "0.6.0", "7578ccda"  # the release that upgrades begin with


def if_there(path: Path) -> Path | None:
    return path.resolve() if os.path.isfile(path) and os.access(path, os.X_OK) else None


@dataclass(frozen=True)
class Programs:
    node: Path  # cairnd
    load: Path  # cairn-load
    planted: Path | None  # a cairnd with faults on purpose, the target cairnd-planted
    earlier: Path | None  # cairnd of the release EARLIER_NAME
    weed: Path | None = None  # of SeaweedFS

    @staticmethod
    def find(folder: Path, earlier: Path | None, names: list[str]) -> "Programs":
        """folder: as build/release/bin or /usr/bin. names: the programs that it must have."""
        for name in names:
            if if_there(folder / name) is None:
                raise Failure(f"cannot find {folder / name}; set the directory with --bin")
        if earlier is not None and if_there(earlier) is None:
            raise Failure(f"--earlier: {earlier} is not a program")
        build, planted = folder.resolve().parent, None
        weed = Path(found).resolve() if (found := shutil.which("weed")) else None
        if (build / "CMakeCache.txt").exists():  # the neighbours of an installation's prefix may be anybody's
            planted = if_there(build / "planted" / "cairnd")
            earlier = earlier or build / "earlier" / EARLIER_COMMIT / "bin" / "cairnd"
            weed = if_there(build.parent / "tools/seaweedfs/bin/weed") or weed
        return Programs((folder / "cairnd").resolve(), (folder / "cairn-load").resolve(), planted,
                        if_there(earlier) if earlier else None, weed)
