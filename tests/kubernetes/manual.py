"""Runs the commands of a page of the manual as they are written."""

import os
import re
import subprocess

from harness import SOURCE

# Without a real kubelet, `kubectl exec [-i] POD [-c CONTAINER] -- COMMAND` runs the stand-in's script.
KUBECTL = """
kubectl() {
    if [ "$1" != exec ]; then command kubectl "$@"; return; fi
    local container=cairnd input=/dev/null pod
    while shift && [ "$1" != -- ]; do
        case $1 in
        -i) input=/dev/stdin ;;
        -c) shift && container=$1 ;;
        *) pod=$1 ;;
        esac
    done
    sh "$HOME/exec/$pod.$container" "${@:2}" <"$input"
}
"""


class Manual:
    def __init__(self, page, folder):
        self.text = (SOURCE / "docs" / page).read_text()
        blocks = "".join(re.findall(r"^```sh\n(.*?)^```", self.text, re.M | re.S))
        self.commands = [re.sub(r" +# .*", "", line) for line in re.sub(r"\\\n *", "", blocks).splitlines()]
        self.unused = set(self.commands)
        self.folder = folder / "work"
        self.folder.mkdir()
        for name in ("packaging", "configs"):
            (self.folder / name).symlink_to(SOURCE / name)

    def shell(self, command, code=0):
        """Returns the standard output, or for a failure the standard error."""
        done = subprocess.run(["bash", "-o", "pipefail", "-ec", KUBECTL + command], cwd=self.folder, text=True,
                              capture_output=True, stdin=subprocess.DEVNULL, timeout=600, env=os.environ)
        assert done.returncode == code, "%s: exit code %d\n%s%s" % (command, done.returncode, done.stdout, done.stderr)
        return done.stderr if code else done.stdout

    def find(self, words):
        """Returns the one command of the page that contains `words`."""
        matches = {command for command in self.commands if words in command}
        assert len(matches) == 1, (words, matches)
        self.unused -= matches
        return matches.pop()

    def run(self, *words):
        """Runs the commands that contain each of `words`, in one shell."""
        return self.shell("\n".join(map(self.find, words)))

    def yaml_block(self, words):
        block, = (block for block in re.findall(r"^```yaml\n(.*?)^```", self.text, re.M | re.S) if words in block)
        return block
