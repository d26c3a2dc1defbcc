"""The comparison of a node's answers with those that were noted earlier."""

import json
import re

from harness import SOURCE
from stored import club, park, school
from stored.directory import everything, wait_for_boards

STORED = str(SOURCE / "tests/stored")


def differences(old, new, place=""):
    """Where the new answer lacks something of the old one, or says something else."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            if name not in new:
                yield "%s.%s is gone" % (place, name)
            else:
                yield from differences(value, new[name], "%s.%s" % (place, name))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for number, value in enumerate(old):
            yield from differences(value, new[number], "%s[%d]" % (place, number))
    elif old != new:
        yield "%s was %s and is %s" % (place, json.dumps(old), json.dumps(new))


def without_cluster(question, answer):
    """What a restored cluster must say as well: it has another id, which stands in cursors and what it signs."""
    if "cursor=" in question:
        return [410, "cursor_gone"]
    if not isinstance(answer[1], str):
        return answer
    text = re.sub(r"(?m)^\u2014 .*$|(?<=cairn/)[0-9a-f]{16}|\+[0-9a-f]{8}(?=\+)", "", answer[1])
    return [answer[0], text]


def compare(node, answers, when, restored=False):
    wait_for_boards(node)
    told = everything(node, answers)
    if restored:
        answers = {question: without_cluster(question, old) for question, old in answers.items()}
        told = {question: new if "cursor=" in question else without_cluster(question, new)
                for question, new in told.items()}
    faults = [target + ": " + fault for target, old in answers.items()
              for fault in differences(old, told[target])]
    assert not faults, "%s %d answers differ:\n%s" % (when, len(faults), "\n".join(faults[:20]))


def play_on(node, answers):
    """Where people let themselves in."""
    if "/v1/hunts/club" in answers:
        club.play_on(node, "club", "yard")
    if park.BASE in answers:
        park.check_park(node)
        park.fill_park(node)
    if "/v1/hunts/school-trip/organiser" in answers:
        school.play_on(node, answers)
