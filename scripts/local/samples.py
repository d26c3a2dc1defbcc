"""The sample hunts of the local cluster. An organiser's changes to them are never overwritten."""

import hashlib
import re
from pathlib import Path
from typing import Any

from harness import Answer, Endpoint, insist
from host import Failure, wait_until

Json = dict[str, Any]

FOLDER = Path("configs/hunts")
BOTS_NOTE = "The crews named “(bot)” are simulated."
LOAD_LABEL = " (simulated load)"
YAML = [("Content-Type", "application/yaml")]


def call(node: Endpoint, method: str, path: str, *body: Any, allow: int = 200, **options: Any) -> Answer:
    """Sends a request below /v1/hunts/, and retries it while ranges change leaders. Fails on an error but `allow`."""
    answer = insist(node, method, "/v1/hunts/" + path, *body, retry=lambda one: one.status in (409, 503, 504),
                    **options)
    if answer.status >= 300 and answer.status != allow:
        raise Failure(f"{method} /v1/hunts/{path} failed: {answer.value['detail']}")
    return answer


def read_hunt(node: Endpoint, hunt: str) -> Json | None:
    answer = call(node, "GET", hunt, allow=404)
    return answer.value if answer.status == 200 else None


def publish_island(node: Endpoint) -> Json:
    """Returns the island as the cluster has it."""
    if read_hunt(node, "island") is None:
        # The file is also an example, so the note is added only here, where the bots play.
        text = re.sub(r"(?m)^  welcome: \|-\n(    .*\n)+", rf"\g<0>    {BOTS_NOTE}\n",
                      (FOLDER / "island.yaml").read_text(encoding="utf-8"))
        call(node, "PUT", "island", text.encode(), headers=[*YAML, ("If-None-Match", "*")])
    island: Json = call(node, "GET", "island").value
    # Uploads are idempotent, and complete an interrupted run.
    for path in sorted(FOLDER.glob("island/*.webp")):
        picture = path.read_bytes()
        digest = hashlib.sha256(picture).hexdigest()
        if digest in str(island):
            call(node, "PUT", f"island/files/{digest}", picture, headers=[("Content-Type", "image/webp")])
    return island


def publish_safari(node: Endpoint) -> None:
    if read_hunt(node, "safari") is None:
        call(node, "PUT", "safari", (FOLDER / "safari.yaml").read_bytes(), headers=[*YAML, ("If-None-Match", "*")])


def publish_load_hunt(node: Endpoint) -> str:
    """Publishes Harbour Night for the simulated load, and returns its id: `harbour`, unless someone has changed it."""
    # The load needs no `look`, but a published one stays.
    text = re.sub(rb"(?m)^look: .*\n", b"", (FOLDER / "harbour.yaml").read_bytes())
    sample = call(node, "PUT", "harbour?dry_run=true&understood=true", text, headers=YAML).value["understood"]
    present = read_hunt(node, "harbour") or sample
    if "look" in present:
        sample["look"] = present["look"]
    labelled = sample | {"title": sample["title"] + LOAD_LABEL, "listed": False}
    is_paused = present.get("play") == "paused"
    definition = {key: value for key, value in present.items() if key not in ("version", "active_from_epoch", "play")}
    hunt = "harbour" if definition in (sample, labelled) and not is_paused else "harbour-load"
    call(node, "PUT", hunt, labelled | {"hunt": hunt})
    return hunt


def wait_until_active(node: Endpoint, hunt: str) -> None:
    first_epoch = int(call(node, "GET", hunt + "/info").value["first_epoch"])
    wait_until(f"{hunt} to become active", lambda: int(node.get("/v1/cluster")[1]["epoch"]) >= first_epoch, pause_s=0.1)


def describe_island(island: Json) -> tuple[str, str]:
    """Returns the path at which to start playing, and a note if that takes more than one click on the front page."""
    if "join" not in island or island["join"].get("closed"):
        return "/", "Your island was kept as it is, and takes no new players."
    if not island["join"].get("open") or not island.get("listed", True):
        return f"/play/island#j={island['join']['code']}", "Your island was kept as it is, and needs this link to join."
    return "/", ""
