"""No command in the manual writes a secret to the current folder, which may be the checkout; and git and Docker ignore
such files anyway."""

import re
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

import tree
from harness import SOURCE
from harness.cases import main

PRIVATE = "~/cairn-private"
CREATION = "mkdir -p -m 700 " + PRIVATE
OUTSIDE = ("/", PRIVATE)

# Every file that a command writes counts as a secret, except these.
PUBLIC = {
    ("clients/csharp/README.md", "packages"),  # the built library
    ("docs/durability.md", "park.proof"),  # made to be published
    ("docs/getting-started.md", "park.yaml"),  # the page itself has its contents
    ("README.md", "park.yaml"),  # likewise
}

# Files that the manual or a program names without a command that writes them, or only through a variable.
OTHER_SECRETS = ("cluster.key", "admin.token", "backend.token", "nats.creds", "key.txt", "park.state.dead", ".env",
                 "places.csv", "monday.cairn.partial-1", "finds.csv", "out/players.csv", "out/awards.csv",
                 "configs/admin.token", "configs/proxy/privkey.pem", "docs/monday.cairn", "tests/stored/monday.cairn",
                 "cairn-private/anything", "chaos-runs/rehearsal-1/report.html")

TARGET = r"""["']?(?P<target>[\w~$./][^\s"'`;|&)<>]*)"""
WRITES = [re.compile(before + TARGET + after) for before, after in (
    (r"(?:^|\s)[12&]?>>? *", ""),
    (r"\s(?:--out|--output|--record|--state|-keyout|-out)[ =]", ""),
    (r"\b(?:curl|age|gpg)\b[^|;]* -o ", ""),
    (r"\btee (?:-a )?", ""),
    (r"\bcairnctl (?:--\S+ (?:\S+ )?)*backup (?:--now |--(?:keep|rate)[ =]\S+ )*", r"(?![^|;]*--verify)"),
    (r"\b(?:scp|rsync|(?:kubectl|docker|compose) cp|sftp get) (?:[^\s|;]+ )+", r"(?<!:) *(?:$|[|;&])"),
)]
CD = re.compile(r"\bcd " + TARGET)
PROGRAM = re.compile(r"\b(?:cairn(?:d|ctl|-relay|-replay|-load|-chaos)|kubectl|docker|helm|fly|curl|openssl|head) .*")


def manual() -> Iterator[tuple[str, str]]:
    """Yields the path and text of all that a user may copy commands from. docs/cairnctl.md has cairnctl's help."""
    for path in tree.files(SOURCE):
        is_text = path.endswith((".md", ".h2m", "NOTES.txt", "README.Debian", "values.yaml", "fly.toml", "/main.c"))
        if (is_text or path.startswith("configs/") or path in ("compose.yaml", "Dockerfile", "dev")) \
                and not path.startswith("tests/") and "node_modules" not in path and not path.endswith(".json"):
            yield path, (SOURCE / path).read_text(encoding="utf-8", errors="replace")


def scripts(path: str, text: str) -> Iterator[tuple[int, str]]:
    """Yields each piece that a user would run by itself, with its offset in the text."""
    if path.endswith(".md"):
        for block in re.finditer(r"(?ms)^ *```(?:sh|bash|shell|console)\n(.*?)^ *```", text):
            yield block.start(1), block[1]
        pieces = r"`([^`\n]+)`"
    elif path.endswith(".c"):
        pieces = r'"((?:[^"\\\n]|\\.)*)"'
    elif path == "dev" or path.endswith((".yaml", ".toml", ".conf", "file")):
        pieces = r"#(.*)"
    else:
        pieces = r"(.+)"
    for piece in re.finditer(pieces, text):
        if command := PROGRAM.search(piece[1]):
            yield piece.start(1), command[0]


def written_files(script: str) -> Iterator[str]:
    """Yields the files that the script writes, with the folder that it has changed to, if any."""
    script = re.sub(r"(?ms)<<'?(\w+)'?$.*?^\1$", "", script)
    folder = ""
    for line in re.sub(r"\\\n *", "", script).splitlines():
        line = re.sub(r"(^|\s)#.*", "", line).rstrip()
        here = folder
        for match in sorted((match for pattern in (CD, *WRITES) for match in pattern.finditer(line)),
                            key=lambda match: match.start("target")):
            target = match["target"]
            path = target if target.startswith(("/", "~")) else str(PurePosixPath(here, target))
            if match.re is CD:
                here = path
                folder = folder if line.lstrip().startswith("(") else path
            elif not re.fullmatch(r"[A-Z]+|\d+|\S+:\S*", target):  # a placeholder, a comparison, another machine
                yield path


def problems(path: str, text: str) -> Iterator[str]:
    for offset, script in scripts(path, text):
        where = "%s:%d" % (path, text.count("\n", 0, offset) + 1)
        for file in written_files(script):
            if not file.startswith(OUTSIDE) and (path, file) not in PUBLIC:
                yield f"{where}: {file} may land in the checkout; write it to {PRIVATE}"
            elif file.startswith(PRIVATE) and path.endswith(".md") and CREATION not in text[:offset + len(script)]:
                yield f"{where}: {file} is written before `{CREATION}`"


def ignored_by_git(paths: list[str]) -> set[str]:
    """Asks in an empty repository, so that neither the index nor the user's own rules count."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["git", "init", "--quiet", "--template=", folder], check=True)
        Path(folder, ".gitignore").write_bytes((SOURCE / ".gitignore").read_bytes())
        done = subprocess.run(["git", "-C", folder, "-c", "core.excludesFile=", "check-ignore", "-z", "--stdin"],
                              input="\0".join(paths), text=True, stdout=subprocess.PIPE)
    assert done.returncode in (0, 1)
    return set(done.stdout.split("\0")) - {""}


def ignored_by_docker(paths: list[str]) -> set[str]:
    """Patterns start at the root, cover a folder's contents too, and the last that matches decides."""
    ignored: set[str] = set()
    for line in (SOURCE / ".dockerignore").read_text().splitlines():
        if line and not line.startswith("#"):
            pattern = re.escape(line.lstrip("!/")).replace(r"\*\*/", "(.*/)?").replace(r"\*", "[^/]*")
            matches = set(filter(re.compile(pattern + "(/.*)?").fullmatch, paths))
            ignored = ignored - matches if line.startswith("!") else ignored | matches
    return ignored


def test_the_manual_writes_no_secret_to_the_current_folder() -> None:
    found = [problem for path, text in manual() for problem in problems(path, text)]
    assert not found, "\n" + "\n".join(found)


def test_each_way_to_write_a_file_is_detected() -> None:
    for command in ("head -c 32 /dev/urandom | base64 >a.key", "for name in a b; do (date > $name); done",
                    "cairnctl backup a.cairn", "cairnctl --node URL backup --keep 7 backups", "date | tee -a a.key",
                    "cairnctl export park \\\n    --out=results", "openssl req -keyout a.pem", "curl -s URL -o a.json",
                    "kubectl cp cairn-0:/a.cairn .", "date >~/cairn/a.key", 'date >>"$PWD/a.key"',
                    "(cd /etc/cairn && date >a.key)\ndate >b.key", "cd configs && date >a.key",
                    f"date >{PRIVATE}/a.key", f"{CREATION}; cd {PRIVATE}\n```\n```sh\ndate >a.key"):
        assert len(list(problems("page.md", f"```sh\n{command}\n```\n"))) == 1, command
    for path, form in (("page.md", "Run `%s`."), ("a.h2m", ".B %s"), ("NOTES.txt", "  %s"), ("a.yaml", "a: 1  # %s"),
                       ("main.c", 'puts("  %s\\n");')):
        assert list(problems(path, form % "cairnctl backup - >a.cairn")), path
        assert not list(problems(path, form % "cairnctl backup --verify - <a.cairn 2>&1 >/dev/null")), path


def test_git_and_docker_ignore_the_manuals_secrets() -> None:
    written = {PurePosixPath(file).name for path, text in manual() for _, script in scripts(path, text)
               for file in written_files(script) if file.startswith(PRIVATE)}
    assert {"monday.cairn", "cards.html", "results"} <= written, written
    secrets = sorted({*OTHER_SECRETS, *written} - {"$name"})
    for ignored in (ignored_by_git, ignored_by_docker):
        assert not (missed := set(secrets) - ignored(secrets)), (ignored.__name__, missed)


def test_git_and_docker_ignore_no_file_of_the_project() -> None:
    tracked = subprocess.run(["git", "-C", SOURCE, "ls-files", "-z"], text=True, capture_output=True).stdout
    paths = tracked.split("\0")[:-1] or [*tree.files(SOURCE), "tests/stored/third_release/backup.cairn"]
    assert not ignored_by_git(paths), ignored_by_git(paths)
    assert ignored_by_docker(paths) == {"Dockerfile"}, ignored_by_docker(paths)


if __name__ == "__main__":
    main()
