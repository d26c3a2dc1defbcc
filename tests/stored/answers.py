"""The comparison of a node's answers with those that were noted earlier."""

import json
import re
import time

from harness import SOURCE, WAIT_S
from stored import club, festival, members, park, quiz, regatta, school
from stored.directory import everything, wait_for_boards

STORED = str(SOURCE / "tests/stored")


def differences(old, new, place=""):
    """Where the new answer lacks something of the old one, or says something else."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            if name == "seen_ms":  # only a leader's memory has it, and reading the player's page advances it
                continue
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


def faults_of(node, answers, restored):
    told = everything(node, answers)
    if restored:
        answers = {question: without_cluster(question, old) for question, old in answers.items()}
        told = {question: new if "cursor=" in question else without_cluster(question, new)
                for question, new in told.items()}
    return {question: faults for question, old in answers.items() if (faults := list(differences(old, told[question])))}


def compare(node, answers, when, restored=False, retry=False):
    """`retry` is for a node of a larger cluster, whose answers may be stale or refused while leaders change."""
    wait_for_boards(node)
    until = time.monotonic() + retry * WAIT_S
    wrong = faults_of(node, answers, restored)
    while wrong and time.monotonic() < until:
        time.sleep(0.2)
        wrong = faults_of(node, {question: answers[question] for question in wrong}, restored)
    lines = [f"{question}: {fault}" for question, faults in wrong.items() for fault in faults]
    assert not lines, "%s %d answers differ:\n%s" % (when, len(wrong), "\n".join(lines[:20]))


def play_on(node, answers):
    """Where people let themselves in."""
    if "/v1/hunts/club" in answers:
        club.play_on(node, "club", "yard")
    if park.BASE in answers:
        park.check_park(node)
        park.fill_park(node)
    if "/v1/hunts/school-trip/organiser" in answers:
        school.play_on(node, answers)
    for hunt in ("quiz", "pub"):
        if f"/v1/hunts/{hunt}/wrong-answers" in answers:
            quiz.play_on(node, hunt)
    for hunt in ("fete", "fair"):
        if "/v1/hunts/" + hunt in answers:
            festival.play_on(node, hunt)
    for hunt in ("regatta", "derby"):
        if "/v1/hunts/" + hunt in answers:
            regatta.play_on(node, hunt)
    if '"five"' in json.dumps(answers.get(members.BASE)):
        members.answer_by_the_first_edition(node, 10)
