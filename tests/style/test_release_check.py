"""`./dev release` publishes only a tagged commit of a released version."""

import shutil
import subprocess
from pathlib import Path

from harness import SOURCE
from harness.cases import main
from harness.manual import blocks, typed

TAG, = blocks("../CONTRIBUTING.md", "Making a release")


def git(folder: str, *words: str) -> None:
    subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@cairn.example", "-c", "commit.gpgSign=false",
                    "-c", "tag.gpgSign=false", *words], cwd=folder, check=True, capture_output=True)


def make_repository(folder: str, version: str = "1.2.3", date: str = "May 2027") -> None:
    shutil.copy(SOURCE / "dev", folder)
    shutil.copytree(SOURCE / "scripts", Path(folder, "scripts"))
    Path(folder, "CMakeLists.txt").write_text(f'set(CAIRN_VERSION {version} CACHE INTERNAL "")\n', encoding="utf-8")
    Path(folder, "CHANGELOG.md").write_text(f"## {version} ({date})\n\n## 1.2.2 (April 2027)\n", encoding="utf-8")
    git(folder, "init")
    git(folder, "add", ".")
    git(folder, "commit", "-m", "release")
    git(folder, "tag", "v" + version)


def release(folder: str, *words: str, error: str = "") -> None:
    done = subprocess.run([Path(folder, "dev"), "release", *words], capture_output=True, text=True, check=False)
    assert done.returncode == bool(error) and error in done.stderr, done


def test_the_tag_must_match_the_version(folder: str) -> None:
    make_repository(folder)
    release(folder, "check", "v1.2.3")
    for tag in ("v1.2.30", "1.2.3", "v*"):
        release(folder, "check", tag, error="needs the tag v1.2.3")


def test_the_manuals_commands_push_a_checked_tag(folder: str) -> None:
    make_repository(folder)
    git(folder, "tag", "--delete", "v1.2.3")
    git(folder, "init", "--bare", ".git/origin")
    git(folder, "remote", "add", "origin", ".git/origin")
    typed(TAG, folder=folder, GIT_CONFIG_GLOBAL="/dev/null", GIT_COMMITTER_NAME="Test", EMAIL="test@cairn.example")
    git(folder + "/.git/origin", "rev-parse", "--verify", "v1.2.3")


def test_the_checkout_must_be_the_tagged_commit(folder: str) -> None:
    make_repository(folder)
    Path(folder, "scripts/rivals.py").unlink()
    release(folder, "check", "v1.2.3", error="differs from v1.2.3")
    git(folder, "commit", "-am", "later")
    release(folder, "check", "v1.2.3", error="not on this commit")


def test_the_changelog_must_have_the_date(folder: str) -> None:
    make_repository(folder, date="unreleased")
    release(folder, "check", "v1.2.3", error="CHANGELOG.md needs a heading")


def test_a_development_version_is_not_published(folder: str) -> None:
    make_repository(folder, "1.2.3-dev")
    for words in (("check", "v1.2.3-dev"), ("push", f"oci:{folder}/registry")):
        release(folder, *words, error="1.2.3-dev is not a release")


if __name__ == "__main__":
    main()
