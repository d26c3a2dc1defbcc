"""Builds the three clients' packages in the way that their tests do, and copies them into a folder.

    tests/python scripts/client_packages.py FOLDER
"""

import shutil
import sys
import tempfile
from pathlib import Path

from clients.csharp import project as csharp
from clients.js import project as js
from clients.python import project as python

# What builds each package in an empty folder, and where it is then.
PACKAGES = ((js.install, "checkout/clients/js/*.tgz"), (python.install, "wheels/*.whl"),
            (csharp.pack, "packages/*.nupkg"))


def main(target: Path) -> None:
    target.mkdir(parents=True, exist_ok=True)
    for build, pattern in PACKAGES:
        with tempfile.TemporaryDirectory(prefix="cairn-client-") as folder:
            build(Path(folder))
            (package,) = Path(folder).glob(pattern)
            print(shutil.copy(package, target))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
