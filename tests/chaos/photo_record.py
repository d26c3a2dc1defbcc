"""A record of the photo hunt that passes every check, added to a recorded run."""

from dataclasses import asdict

from judge.evidence import Evidence, Json
from judge.operations import Operation
from judge.photos import ACKNOWLEDGED, INTACT, UNAVAILABLE, Photo, Record
from play.safari import HUNT
from recordings import at, recording, with_fault

RUN = recording()
LISTED_S = 400


def request(second: float, result: str, lasted_s: float = 0.1) -> Operation:
    return Operation("n1", at(RUN, second), at(RUN, second + lasted_s), "a request", result)


KEPT, REMOVED, ORPHAN = (f"{at(RUN, 1) // 1000}-{digit * 64}" for digit in "abc")


def claim(seq: int, outcome: str, score: int, second: float = 2, **members: object) -> Json:
    """A claim of the gate with a photo, unless it is a skip."""
    result = {"outcome": outcome, "hlc": str(at(RUN, second) << 12), "replayed": False, "points": score, "score": score,
              **({"why": "upload"} if outcome == "expired" else {"treasure": "gate"}),
              **({"how": "skipped"} if members else {})}
    return {"player": "anna", "seq": seq, "treasure": "gate", "time_ms": at(RUN, second) // 1000, "result": result,
            "invoked_us": at(RUN, second), "returned_us": at(RUN, second), **(members or {"photo": KEPT})}


def good_record() -> Record:
    upload = request(1, ACKNOWLEDGED)
    return Record(
        {**RUN.run["hunt"], **HUNT},
        [[claim(1, "found", 10), {"void": 1}, claim(2, "found", 10), {"void": 2}, claim(3, "closed", 0),
          claim(4, "found", 0, skip=True)], [claim(1, "expired", 0, 182)]],
        [upload, request(2, UNAVAILABLE)],
        {KEPT: Photo(upload, True, None, [request(3, UNAVAILABLE), request(LISTED_S, INTACT)], at(RUN, LISTED_S)),
         REMOVED: Photo(upload, True, request(5, "200"), [request(4, INTACT)], at(RUN, 200), at(RUN, 202)),
         ORPHAN: Photo(upload, False, None, [], at(RUN, 200), at(RUN, 202))},
        at(RUN, LISTED_S), [KEPT])


def with_photos(record: Record | None = None, fault: str = "", deletions: int = 1) -> Evidence:
    """fault: of the store, from the second 1 to 8, instead of the recorded kill."""
    evidence = recording(safari=asdict(record or good_record()), deletions=deletions)
    if fault:
        evidence.run["faults"] = []
        evidence.history = [{**line, "returned_us": min(line["returned_us"], line["invoked_us"] + 900000)}
                            for line in evidence.history]
        with_fault(evidence, fault, ended_us=at(evidence, 8))
    return evidence
