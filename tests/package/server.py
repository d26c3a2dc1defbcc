"""A machine that boots with a real systemd, on the network of internet.py."""

import os
import signal
import subprocess
import tempfile
from pathlib import Path

from harness import wait_until
from harness.cases import skip
from internet import BRIDGE
from machine import Machine

PATIENCE_S = 180
# The clock and the kernel are shared with the machine that runs the test.
CONFINED = ["setpriv", "--bounding-set=-sys_time,-sys_module,-sys_boot,-sys_rawio,-wake_alarm"]


def new_cgroup() -> Path:
    """A child of the test's own cgroup, for systemd to manage."""
    mounts = [line.split()[1] for line in Path("/proc/mounts").read_text().splitlines() if " cgroup2 " in line]
    if not mounts or not os.access(mounts[0], os.W_OK):
        skip("systemd needs a writable cgroup2 hierarchy")
    own = Path("/proc/self/cgroup").read_text().split("0::")[1].strip()
    return Path(tempfile.mkdtemp(prefix="cairn-server-", dir=mounts[0] + own))


class Server(Machine):
    def __init__(self, name: str, folder: Path, layers: list[Path], address: str) -> None:
        super().__init__(name, folder, layers)
        self.address = address
        self.init: subprocess.Popen[bytes] | None = None
        self.pid = 0
        self.cgroup = Path()

    def entry(self) -> list[str]:
        return ["nsenter", "--target", str(self.pid), "--all", *CONFINED]

    def boot(self) -> None:
        self.cgroup = new_cgroup()
        self.init = subprocess.Popen([*CONFINED, Path(__file__).with_name("boot"), self.root, self.cgroup],
                                     stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        assert self.init.stdout is not None
        self.pid = int(self.init.stdout.readline())
        link = f"veth{self.pid}"
        subprocess.run(["ip", "-batch", "-"], check=True, text=True, input=(
            f"link add {link} type veth peer name eth0 netns {self.pid}\nlink set {link} master {BRIDGE} up\n"))
        subprocess.run(["nsenter", "--target", str(self.pid), "--net", "ip", "-batch", "-"], check=True, text=True,
                       input=f"address add {self.address}/24 dev eth0\nlink set eth0 up\n")
        wait_until(f"{self.name} to boot", lambda: self.type("systemctl is-system-running --wait || true").strip() in (
            "running", "degraded"), PATIENCE_S, pause_s=0.2)

    def halt(self, kill: bool = False) -> None:
        if self.init is None:
            return
        os.kill(self.pid, signal.SIGKILL if kill else signal.SIGRTMIN + 3)
        self.init.wait(PATIENCE_S)
        self.init = None
        for path, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(path)

    def type(self, commands: str, code: int = 0) -> str:
        """Runs shell commands as root, in its home and without a profile, as sudo and cron do."""
        return self.run("bash", "-ec", "cd /root\n" + commands, code=code)
