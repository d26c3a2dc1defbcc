"""Operations: the requests and events behind a violation, in one form for verdict.json and the report."""

from dataclasses import dataclass, replace

from judge.evidence import Json, is_grant

RETRIES = ("again", "unanswered")  # the phases in which the rig resends an action
PAGES = {"cluster": "the cluster's state", "epoch": "an epoch's digests", "proof": "the proof of winners",
         "hunts": "the list of hunts", "version": "a version of the hunt", "erasure": "the finds",
         "corrections": "the player's corrections", "sold_out": "the sold-out claims"}


@dataclass(frozen=True)
class Operation:
    node: str  # a name or an address; empty if no single node is concerned
    invoked_us: int
    returned_us: int | None  # None: there was no response
    request: str
    result: str = ""  # empty for an event
    player: str = ""
    range: int | None = None
    stamp_us: int | None = None


def event(text: str, at_us: int, until_us: int | None = None, node: str = "") -> Operation:
    """Something that happened or lasted, and is not a request."""
    return Operation(node, at_us, until_us or at_us, text)


def result_text(result: Json) -> str:
    parts = [" ".join(str(result[key]) for key in ("outcome", "treasure", "why") if key in result)]
    parts += [f"{result['points']} points"] if result.get("points") else []
    parts += [f"score {result['score']}"] if "score" in result else []
    parts += ["voided"] if result.get("voided") else []
    parts += ["stored result"] if result.get("replayed") else []
    return ", ".join(parts)


def of_action(line: Json) -> Operation:
    request = f"{'reaction' if 'emoji' in line else 'claim'} {line['seq']} of player {line['player'][:8]}"
    phase = line.get("phase")
    request = f"organiser: give a prize to player {line['player'][:8]}" if is_grant(line) else request
    request = f"retry of {request}" if phase in RETRIES else f"receipt of {request}" if phase == "receipt" else request
    if line.get("failed_at"):
        request += ", after a failed attempt"
    if (result := line.get("result")) is None:
        return Operation(line.get("node", ""), int(line["invoked_us"]), None, request, "no response", line["player"])
    return Operation(line.get("node", ""), int(line["invoked_us"]), int(line["returned_us"]), request,
                     result_text(result), line["player"], result.get("range"),
                     int(result["hlc"]) >> 12 if "hlc" in result else None)


def page_texts(kind: str, body: Json) -> tuple[str, str]:
    """The request and its result."""
    if kind in ("player", "read"):
        return (f"read player {body['player'][:8]}",
                f"score {body['score']}, treasures: {len(body['found']) + len(body['won'])}, "
                f"last action {body['last_seq']}")
    if kind == "board":
        return f"read the board of epoch {body['epoch']}", f"{body['state']}, {len(body['entries'])} entries"
    if kind == "latest":
        return "read the newest board", (f"epoch {body['epoch']}, {'final' if body.get('final') else body['state']}, "
                                         f"{body['players']} players")
    if kind == "latecomer":
        return f"player: {body['what']}", str(body["status"])
    if kind == "awards":
        return "read the winners", f"{sum(len(one['winners']) for one in body['awards'])} winners"
    if kind == "visit":
        return "read the public board", f"epoch {body['answer']['epoch']}" if body["status"] == 200 else str(
            body["status"])
    if kind == "hand":
        whom = f" player {body['player'][:8]}" if "player" in body else ""
        return f"organiser: {body['what']}{whom}", str(body["status"])
    return f"read {PAGES.get(kind, kind)}", "200"


def of_page(page: Json) -> Operation:
    return Operation(page.get("node", ""), page.get("asked_us", page["at_us"]), page["at_us"],
                     *page_texts(page["page"], page["body"]), page["body"].get("player", ""))


def of_probe(probe: Json) -> Operation:
    detail = probe["body"].get("code") or probe["body"].get("state") or ", ".join(
        one["outcome"] for one in probe["body"].get("results", ()))
    return Operation(probe["node"], probe["invoked_us"], probe["returned_us"], probe.get("request", probe["operation"]),
                     f"{probe['status'] or 'no success'} {detail}".rstrip())


def of_honest_client(visit: Json) -> Operation:
    """A request beside a greedy client, which lists its tries, or beside a noisy neighbour."""
    returned_us = visit["returned_us"] if "tries" in visit else visit["at_us"]
    return Operation(visit["node"], visit.get("invoked_us", returned_us), returned_us, visit["what"],
                     ", then ".join(visit["tries"]) if "tries" in visit else visit["result"])


# Each kind of record, by the members that identify it.
READERS = (({"seq", "player", "invoked_us"}, of_action), ({"page", "at_us", "body"}, of_page),
           ({"operation", "invoked_us"}, of_probe), ({"tries", "invoked_us"}, of_honest_client),
           ({"cpu_ms", "at_us"}, of_honest_client))


def operation_of(record: object) -> Operation | None:
    """None unless the record is an operation, a line of the history, a page, a probe or an honest client's request."""
    if isinstance(record, dict):
        return next((read(record) for members, read in READERS if members <= record.keys()), None)
    return record if isinstance(record, Operation) else None


def showing(page: Json | None, result: str) -> Operation | None:
    """The request for a page, with the part of its response that matters as the result."""
    operation = operation_of(page)
    return operation and replace(operation, result=result)


def differences(actual: Json, expected: Json) -> str:
    """A result that names the members in which a response is wrong."""
    def text(value: object) -> str:
        return ", ".join(value) or "none" if isinstance(value, list) else str(value)

    return "; ".join(f"{key}: {text(actual[key])} (expected {text(value)})" for key, value in expected.items()
                     if actual[key] != value)
