"""The sample hunt `island`: its pictures, and how ./dev up loads it into a real node."""

import hashlib
import json
import re
import subprocess
import unittest

from harness import BIN, SOURCE, Node, send, wait_until
from harness.cases import main

HUNT = (SOURCE / "configs/hunts/island.yaml").read_text(encoding="utf-8")
FOLDER = SOURCE / "configs/hunts/island"
PICTURES = {path.name: path.read_bytes() for path in FOLDER.glob("*.webp")}
HASHES = {name: hashlib.sha256(content).hexdigest() for name, content in PICTURES.items()}
JSON = ("Content-Type", "application/json")
YAML = ("Content-Type", "application/yaml")


class Pictures(unittest.TestCase):
    def test_the_hunt_names_exactly_the_pictures_in_its_folder(self):
        references = re.findall(r"^ *(?:picture|logo): (\S+)(?: # (\S+))?", HUNT, re.MULTILINE)
        self.assertTrue(references)
        self.assertEqual({(name, sha) for sha, name in references}, set(HASHES.items()),
                         "run node scripts/island_pictures.mjs")

    def test_each_picture_has_a_source(self):
        sources = {path.stem + ".webp" for path in FOLDER.glob("sources/*.svg") if path.stem != "parts"}
        self.assertEqual(sources, set(PICTURES))


class Loading(unittest.TestCase):
    def setUp(self):
        self.node = self.enterContext(Node())
        self.url = self.node.url

    def up(self, commands):
        """Runs functions of scripts/up.sh against the test's node, and returns their output."""
        script = """set -euo pipefail
            say() { printf '%s\\n' "$*"; }
            die() { say "$*" >&2; exit 1; }
            source scripts/up.sh
            URL=$1 BIN=$2
        """
        done = subprocess.run(["bash", "-c", script + commands, "up", self.url, BIN], cwd=SOURCE,
                              capture_output=True, encoding="utf-8", check=False)
        self.assertEqual(done.returncode, 0, done)
        return done.stdout

    def printed_code(self, output):
        return re.search(rf"^  {re.escape(self.url)}/play/island#j=(\S+)$", output, re.MULTILINE)[1]

    def assert_pictures_are_served(self):
        for name, content in PICTURES.items():
            self.assertEqual(send(self.node, "GET", f"/v1/hunts/island/files/{HASHES[name]}").body, content, name)

    def test_the_printed_link_admits_a_player_and_the_pictures_are_served(self):
        body = {"key": "k" * 22, "code": self.printed_code(self.up("load_island; island_links")), "name": "Ana"}
        wait_until("a token", lambda: "token" in json.loads(
            send(self.node, "POST", "/v1/hunts/island/join", [JSON], json.dumps(body).encode()).body))
        self.assert_pictures_are_served()

    def test_an_edited_hunt_is_kept_and_gets_its_missing_pictures(self):
        self.assertEqual(self.up("island_links"), "")
        edited = re.sub(r"code: [^,]+", "code: MY-OWN-CODE-1234", HUNT)
        self.assertLess(send(self.node, "PUT", "/v1/hunts/island", [YAML], edited.encode()).status, 300)
        self.assertEqual(self.printed_code(self.up("load_island; island_links")), "MYOWNCODE1234")
        self.assert_pictures_are_served()


if __name__ == "__main__":
    main()
