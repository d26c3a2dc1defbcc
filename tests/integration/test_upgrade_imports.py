"""`cairnctl hunts import` prints the same hunt, with the same exit code, as the latest release.

The arguments are that release's cairnctl, and the importer's unit tests. The inputs are those of each of their cases,
and the seeds of the importer's fuzz targets.
"""

import io
import os
import subprocess
import tempfile
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from harness import BIN
from harness.cases import ARGUMENTS, main

CORPUS = Path(__file__).parent.parent / "fuzz" / "corpus"

# Cases and seeds with an input that the release misreads or cannot read, that is ambiguous, or that exceeds a new cap.
CORRECTED = {
    "quiz_photos", "quiz_key_beside_list", "xlsx_values", "a_hint_is_a_tip_beside_a_clue_or_a_cost",
    "a_task_is_the_question_and_a_score_the_points", "tries_are_a_number_within_the_limit",
    "a_character_reference_separates_no_answers", "a_truth_value_becomes_two_choices",
    "the_choices_of_a_truth_value_do_not_give_it_away", "a_photo_task_has_a_mark_or_its_own_text",
    "letters_and_yes_are_truth_values_only_if_there_is_no_other_answer", "ods_truth_values_become_choices",
    "a_photo_task_and_its_clue_share_the_limit_of_a_hint", "xlsx_truth_values_become_choices_where_they_can"}


@dataclass(frozen=True)
class Sample:
    origin: str
    content: bytes


@dataclass(frozen=True)
class Outcome:
    code: int
    hunt: str


def run_unit_test(program: str, **environment: str) -> str:
    """A case that fails is reported by its own test."""
    return subprocess.run([program], env={**os.environ, "CAIRN_ONLY": "", **environment}, check=False,
                          capture_output=True, text=True).stdout


def unit_samples(program: str) -> Iterator[Sample]:
    for case in run_unit_test(program, CAIRN_LIST="1").split():
        with tempfile.TemporaryDirectory() as folder:
            run_unit_test(program, CAIRN_ONLY=case, CAIRN_IMPORT_INPUTS=folder)
            yield from (Sample(case, path.read_bytes()) for path in sorted(Path(folder).iterdir()))


def workbook(seed: bytes) -> bytes:
    """Packs a seed of fuzz_import_workbook.c."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for file in seed.split(b"\f"):
            name, _, text = file.partition(b"\n")
            archive.writestr(name.decode(), text)
    return content.getvalue()


def outcome(program: str, sample: Sample) -> Outcome:
    done = subprocess.run([program, "hunts", "import", "-"], input=sample.content, capture_output=True, check=False)
    return Outcome(done.returncode, done.stdout.decode())


def test_only_the_corrected_inputs_are_read_differently() -> None:
    earlier, *programs = ARGUMENTS
    samples = [Sample(path.name, path.read_bytes()) for path in (CORPUS / "import").iterdir()]
    samples += [Sample(path.name, workbook(path.read_bytes())) for path in (CORPUS / "import_workbook").iterdir()]
    samples += [sample for program in programs for sample in unit_samples(program)]
    assert not CORRECTED - {sample.origin for sample in samples}, CORRECTED - {sample.origin for sample in samples}
    compared = {sample.content: sample for sample in samples if sample.origin not in CORRECTED}.values()
    assert len(compared) > 400, len(compared)
    differences = []
    for sample in compared:
        before, now = outcome(earlier, sample), outcome(os.path.join(BIN, "cairnctl"), sample)
        if before != now:
            lost, new = (set(one.hunt.splitlines()) - set(other.hunt.splitlines())
                         for one, other in ((before, now), (now, before)))
            differences.append(f"{sample.origin}: {sample.content[:100]!r}\n"
                               f"  was {before.code} {sorted(lost)[:3]}\n  is  {now.code} {sorted(new)[:3]}")
    assert not differences, "\n".join(differences)


if __name__ == "__main__":
    main()
