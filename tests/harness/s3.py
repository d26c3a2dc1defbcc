"""A real S3 service for tests, which ./dev test installs if it finds micromamba."""

import shutil
import tempfile
from contextlib import ExitStack
from pathlib import Path

from harness.cases import skip
from harness.programs import SOURCE
from host.seaweedfs import SeaweedFS


def start_s3(stack: ExitStack, *options: str) -> SeaweedFS:
    """Returns it ready, until the stack closes. Skips the case if it is not installed."""
    program = shutil.which("weed", path=SOURCE / "build/tools/seaweedfs/bin") or shutil.which("weed")
    if program is None:
        skip("SeaweedFS is missing: install micromamba, and run ./dev install")
    folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-s3-"))
    service = SeaweedFS(program, Path(folder))
    service.words += options
    return stack.enter_context(service)
