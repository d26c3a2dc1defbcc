"""The hunt files of docs/kinds.md, published and played as the page has them. unit_kinds has their rankings."""

import re
import time
from contextlib import ExitStack
from pathlib import Path

from harness import SOURCE, Cluster, cairnctl, insist, wait_until
from harness.cases import main
from harness.manual import blocks
from harness.photos import join

# The codes that a player types in turn, and the score that they give.
GAMES = {
    "A timed rally": (["K7QX-M2PL-RA4T", "tree=Oak", "RA4T-9WQM-T4KD"], 10),
    "An always-open trail": (["K7QX-M2PL-RA4T", "RA4T-9WQM-T4KD"], 10),
    "Score orienteering": (["K7QX-M2PL-RA4T", "W8ZC-3FJE-K7QX", "RA4T-9WQM-T4KD"], 1050),
    "Divisions": (["RA4T-9WQM-T4KD"], 10),
    "An advent calendar": (["d2=bell", "finale=sleigh"], 60),
}


def test_each_file_is_published_without_a_warning_and_can_be_played(stack: ExitStack, folder: str) -> None:
    assert (got := re.findall(r"(?m)^## (.*)", (SOURCE / "docs/kinds.md").read_text())) == list(GAMES), got
    node, = stack.enter_context(Cluster(1, epoch_ms=200)).nodes
    for heading, (typed, score) in GAMES.items():
        text, = blocks("kinds.md", heading, "yaml")
        path = Path(folder) / "hunt.yaml"
        path.write_text(text.replace('"2027-', '"2020-'))  # the calendar's doors must be open
        published = cairnctl(node, "hunts", "put", str(path))
        assert published.stderr == "", published
        hunt, code = re.findall(r"(?m)^(?:hunt: |join: \{ code: )([\w-]+)", text)
        phone = join(node, hunt, code)
        wait_until("the start", lambda: insist(node, "GET", f"/v1/hunts/{hunt}/players/{phone.player}", None,
                                               phone.token, status=200).value.get("open"))
        for seq, one in enumerate(typed, 1):
            treasure, _, answer = one.partition("=")
            claim = {"player": phone.player, "seq": seq, "time_ms": int(time.time() * 1000),
                     **({"treasure": treasure, "answer": answer} if answer else {"code": one})}
            result, = insist(node, "POST", f"/v1/hunts/{hunt}/claims", {"claims": [claim]}, phone.token,
                             status=200).value["results"]
            assert result["outcome"] == "found", (heading, one, result)
        assert int(result["score"]) == score, (heading, result)


if __name__ == "__main__":
    main()
