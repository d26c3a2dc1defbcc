"""Tables as teachers write them (tables/): each is imported as its author means it, or the import names the cause.

A table with questions is imported again with the answers that its author would give.
"""

import json
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from harness import Node, send
from harness.cases import fixture, main

TABLES = Path(__file__).parent / "tables"
MEANINGS = yaml.safe_load((TABLES / "meanings.yaml").read_text(encoding="utf-8"))

Json = dict[str, Any]


@dataclass(frozen=True)
class Unclear:
    columns: str = ""  # the author's answers, for exactly the columns that are asked about
    cause: str = ""  # the code of what no role can correct, so that the author must edit the table
    lines: tuple[int, ...] = ()  # the rows that it spoils


# Every other table is read as it is meant, without a question.
UNCLEAR = {
    "en-quiz-numbered-answers.csv": Unclear("F:answer"),
    "en-riddles-hints.csv": Unclear("I:ignore"),
    "en-true-false.csv": Unclear("C:answer,D:ignore"),
    "en-gps-fieldwork.csv": Unclear("A:name,D:hint,G:answer"),
    "en-photo-scavenger.csv": Unclear("A:name"),
    "en-choices-in-one-cell.csv": Unclear("E:tries", "choice_count", (2, 3, 4)),
    "en-mixed-types.csv": Unclear("A:name,B:photo", "several_answers", (4,)),
    "de-schulhausrallye.csv": Unclear("B:hint,D:answer,F:tip_cost"),
    "de-gps-wandertag.csv": Unclear("G:ignore"),
    "de-richtig-falsch.csv": Unclear("B:ignore,C:ignore", "columns_missing"),
    "de-mathe-pfad.csv": Unclear("C:answer,D:ignore,G:ignore"),
    "de-loesung-fehlt.csv": Unclear("", "question_without_answers", (3,)),
    "fr-qcm-corrige.csv": Unclear("E:answer"),
    "fr-enigmes.csv": Unclear("F:tip_cost"),
    "fr-vrai-faux.csv": Unclear("B:answer"),
    "fr-orientation.csv": Unclear("A:name,E:ignore"),
    "fr-musee.csv": Unclear("A:name", "several_answers", (4,)),
    "es-test-asterisco.csv": Unclear("", "answers_merged", (2, 3, 4)),
    "es-gincana.csv": Unclear("A:name,F:tip_cost,G:ignore"),
    "es-verdadero-falso.csv": Unclear("A:name"),
    "es-ruta-gps.tsv": Unclear("A:name"),
    "es-retos.csv": Unclear("A:name,C:answer,E:ignore"),
}

# The table itself writes these words as letters, and its language is unknown.
ABBREVIATED = {"Verdadero": "V", "Falso": "F"}


def meant(station: Json) -> Json:
    """Returns the station as the row of an import."""
    choices, right = ([ABBREVIATED.get(text, text) for text in station.get(key, [])] for key in ("choices", "right"))
    lat, lon = station.get("at", (None, None))
    row = {"name": station.get("name"), "hint": station.get("clue") or station.get("photo"),
           "question": station.get("question"), "choices": sorted(choices), "answers": station.get("answers", right),
           "tolerance": station.get("within"), "photo": "photo" in station, "points": station.get("points", 10),
           "tries": station.get("tries", 3 if "photo" in station else len(choices) and 1),
           "tips": [{"text": text, "cost": cost} for text, cost in station.get("tips", [])],
           "lat": lat, "lon": lon, "radius": lat and station.get("radius", 30)}
    return {key: value for key, value in row.items() if value}


def understood(row: Json) -> Json:
    """A station's number may serve as its name."""
    shown = {**row, "choices": sorted(row.get("choices", [])), "line": None, "imported": None}
    if row.get("name", "").isdigit():
        del shown["name"]
    return {key: value for key, value in shown.items() if value}


def report_of(node: Node, name: str, columns: str = "") -> Json:
    answer = send(node, "POST", "/v1/hunts/park/import" + (columns and f"?columns={columns}"), [],
                  (TABLES / name).read_bytes())
    assert answer.status in (200, 422), (name, answer.body)
    return dict(json.loads(answer.body))


def assert_meant(name: str, report: Json, spoilt: tuple[int, ...] = ()) -> None:
    totals = {error["line"] for error in report["errors"] if error["code"] == "row_of_totals"}
    rows = [row for row in report["rows"] if row["line"] not in totals]
    assert len(rows) == len(MEANINGS[name]), (name, report)
    for row, station in zip(rows, MEANINGS[name]):
        right = row["imported"] and understood(row) == meant(station)
        assert right == (row["line"] not in spoilt), (name, row, meant(station))


@fixture
def node(stack: ExitStack) -> Node:
    return stack.enter_context(Node())


def test_each_table_has_a_meaning() -> None:
    names = {path.name for path in TABLES.glob("*.?sv")}
    assert len(names) == 30 and names == set(MEANINGS) and names > set(UNCLEAR), names ^ set(MEANINGS)


def test_a_clear_table_is_read_as_it_is_meant(node: Node) -> None:
    for name in MEANINGS.keys() - UNCLEAR.keys():
        report = report_of(node, name)
        assert report["questions"] == report["errors"] == [], (name, report)
        assert_meant(name, report)


def test_any_other_table_gets_questions_whose_answers_correct_it(node: Node) -> None:
    for name, unclear in UNCLEAR.items():
        asked = [one["letter"] for one in report_of(node, name)["questions"] if "letter" in one]
        assert asked == [item[0] for item in unclear.columns.split(",") if item], (name, asked)
        report = report_of(node, name, unclear.columns)
        left = {one["code"] for one in report["questions"] + report["errors"]} - {"row_of_totals"}
        assert left == {unclear.cause} - {""}, (name, report)
        if unclear.cause != "columns_missing":
            assert_meant(name, report, unclear.lines)


if __name__ == "__main__":
    main()
