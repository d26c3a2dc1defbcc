"""The photo store that all nodes share: a SeaweedFS server, or else a directory."""

import os
import shutil
from pathlib import Path

from asking import ERRORS
from host.seaweedfs import SeaweedFS


class Store:
    def __init__(self, folder: Path, weed: Path | None) -> None:
        self.data, self.weed = folder / "data", weed
        self.server: SeaweedFS | None = None
        self.faults = 0  # that have begun

    def open(self, host: str) -> dict[str, str]:
        """Returns the nodes' settings."""
        self.data.mkdir(parents=True)
        if self.weed is None:
            return {"photos.store": str(self.data)}
        self.server = SeaweedFS(str(self.weed), self.data.parent, host)
        self.server.open()
        return {"photos.store": self.server.url, "photos.key_file": str(self.server.key_file)}

    def close(self) -> None:
        if self.server:
            self.server.close()
        shutil.rmtree(self.data, ignore_errors=True)

    def keys(self) -> list[str] | None:
        """None if the store cannot be listed now."""
        try:
            return self.server.keys() if self.server else [
                f"{folder}/{name}" for folder, _, names in os.walk(self.data) for name in names]
        except ERRORS:
            return None
