"""Differential test of the judge's matcher against Cairn's, on the reference vectors and on generated pairs.

    test_matcher.py SIM_VERDICTS [SEED [PAIRS]]"""

import itertools
import random
import re
import subprocess
import unicodedata
import unittest
from collections import Counter
from decimal import Decimal

from harness import SOURCE
from harness.cases import ARGUMENTS, main
from judge.matcher import (ADDED_UNITS, CHANGING_PHRASES, CHANGING_STARTS, CHANGING_WORDS, FURTHER_STARTS,
                           FURTHER_WORDS, REPLACED, lacks_number, matches)

PROGRAM, SEED, PAIRS = [*ARGUMENTS, *["1", "60000"][len(ARGUMENTS) - 1:]]
MATCHES = ("text", "auto", "typos", "exact")

Pair = tuple[int, str, str, str, int]  # the arguments of matches()

WORDS = ("fridge", "elephant", "box", "church", "tomato", "bus", "ox", "Iceland", "l’éléphant", "Straße", "Œuvre",
         "Þórður", "İstanbul", "ΟΔΥΣΣΕΎΣ", "Ёлка", "Йошкар-Ола", "Київ", "воўк", "مدرسة", "ٱلْفِيل",
         "שָׁלוֹם", "हाँ", "ज़मीन",
         "ｿﾞｳ", "ぞう", "東京タワー", "코끼리", "ช้าง", "C#", "B♭", "A-", "a*", "H₂O", "Apollo 11", "R2-D2", "🐘", "👍🏽",
         "Henry VIII", "Vitamin C", "Витамин С", "강원도", "서울특별시", "A minor", "la mineur", "Tom & Jerry", "R and B",
         "x/2", "2(x+1)", "2*x-3", "x²+y^2", "a&b",
         "The Who", "der Hund", "a la carte", "Sur le pont d’Avignon on y danse, on y danse tous en rond en été")
NUMBERS = ("0", "5", "50", "007", "1000", "1,000", "1.000", "0,125", "3.14", ".6", "12,34,567", "1 000 000", "1'234.5",
           "1.234,56", "3/2", "1 1/2", "1½", "⅓", "2/0", "10²", "9:05", "14.7.1789", "01/07/89", "999999999999",
           "1000000000000", "0.0000005", "999999999999.9999995", "٥٠", "३.५", "５０", "1-2-3-4",
           "3", "3,000", "1960s", "14:30", "14h30", "7:00", "7 Uhr", "3, 5", "1,2,3", "4; 08 ;15", "5 km", "90°",
           "2:30 pm", "12:05", "0:05", "7am", "5M")
BEFORE = ("the ", "The ", "l'", "les ", "eine ", "a ", "(", "« ", "=", "-", "−", "+", "€", "$ ", "- £", "€-", "0", " ")
AFTER = ("s", "es", ".", "!", " 🎉", "! ❤️.", " km", "km/h", "m2", " m²", "°", "º", " °C", "c", "%", " €", ".-", ")",
         "0", ",0", ".00", " or 6", " years", "-", "*", "#", "." * 60, "h", " Uhr", " & co", " II",
         "M", " am", "pm", " p.m.")
TAILS = (*ADDED_UNITS, *CHANGING_STARTS, *CHANGING_WORDS, *FURTHER_STARTS, *FURTHER_WORDS, *CHANGING_PHRASES)
CHARACTERS = (*"aeios 0123456789", *".,.,-/:' #*^+=(&_", *"½²³⁻ºиуі\u0306\u0308\u0301\u200d\ufe0f☕")


def draw_character(chance: random.Random) -> str:
    dice = chance.random()
    if dice < 0.8:
        return chance.choice(CHARACTERS if dice < 0.65 else list(REPLACED))
    # Python may know characters that the frozen fold does not.
    character = chr(chance.choice((chance.randrange(0xA0, 0x3400), chance.randrange(0xFB00, 0xFFF0))))
    return character if unicodedata.ucd_3_2_0.category(character) != "Cn" else "x"


def changed(text: str, chance: random.Random) -> str:
    at = chance.randrange(len(text) + 1)
    head, tail = text[:at], text[at:]
    return chance.choice((
        lambda: chance.choice(BEFORE) + text, lambda: text + chance.choice(AFTER), lambda: text + chance.choice(AFTER),
        lambda: head + draw_character(chance) + tail[chance.randrange(2):], lambda: head + tail[1:],
        lambda: head + tail[:2][::-1] + tail[2:], text.swapcase,
        lambda: text + chance.choice(("", " ", " ", ", ", "-")) + chance.choice(TAILS),
        lambda: re.sub("&|and|[:*^]", lambda _: chance.choice(("&", "and", " et ", "y", "h", ".", "")), text),
        lambda: unicodedata.normalize(chance.choice(("NFD", "NFKD")), text),
        lambda: re.sub("[.,/' -]", lambda _: chance.choice((*".,/' -", "")), text)))()


def draw_pair(chance: random.Random) -> Pair:
    key = chance.choice(chance.choice((WORDS, NUMBERS)))
    for _ in range(chance.choice((0, 0, 1, 2, 4))):
        key = changed(key, chance)
    typed = key
    for _ in range(chance.choice((1, 1, 2, 3))):
        typed = changed(typed, chance)
    if chance.random() < 0.2:
        key, typed = typed, key
    return (chance.choice((1, 2, 3)), chance.choices(MATCHES, (1, 8, 5, 3))[0], key, typed,
            chance.choice((0, 0, 0, 1, 10000, 1000000)))


def verdict_of(edition: int, match: str, key: str, typed: str, tolerance: int) -> str:
    if lacks_number(edition, match, [key], typed):
        return "no_number"
    return "right" if matches(edition, match, key, typed, tolerance) else "wrong"


def unescaped(text: str) -> str:
    return re.sub(r"\\u([0-9A-Fa-f]{4})", lambda escape: chr(int(escape[1], 16)), text)


class Matchers(unittest.TestCase):
    def test_the_reference_vectors(self) -> None:
        lines = (SOURCE / "tests/unit/cluster/hunt/answers.tsv").read_text(encoding="utf-8").split("\n")
        vectors = [line.split("\t") for line in lines if line and not line.startswith("#")]
        self.assertGreater(len(vectors), 100)
        wrong = [(edition, match, key, typed) for match, tolerance, key, typed, *verdicts in vectors
                 for edition, verdict in ((1, verdicts[0]), (2, verdicts[:2][-1]), (3, verdicts[-1]))
                 if verdict_of(edition, match, unescaped(key), unescaped(typed), int(Decimal(tolerance or 0) * 1000000))
                 != verdict]
        self.assertEqual(wrong, [])

    def test_generated_pairs(self) -> None:
        chance = random.Random(int(SEED))
        pairs = [draw_pair(chance) for _ in range(int(PAIRS))]
        records = "".join(f"{edition}\0{MATCHES.index(match)}\0{tolerance}\0{key}\0{typed}\0"
                          for edition, match, key, typed, tolerance in pairs)
        letters = subprocess.run([PROGRAM], input=records.encode(), capture_output=True, check=True).stdout.decode()
        judged = [(pair, letter) for pair, letter in zip(pairs, letters, strict=True) if letter != "-"]
        different = [f"{pair!a}: Cairn says {letter}" for pair, letter in judged if verdict_of(*pair)[0] != letter]
        self.assertFalse(different[:40], f"seed={SEED}: {len(different)} pairs differ")
        counts = Counter((*pair[:2], letter) for pair, letter in judged)
        for case in (*itertools.product((1, 2, 3), MATCHES, "rw"), *itertools.product((2, 3), ("auto", "typos"), "n")):
            self.assertGreater(counts[case], len(pairs) / 300, case)


if __name__ == "__main__":
    main()
