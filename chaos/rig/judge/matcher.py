"""The comparison of a typed answer with a key. It follows cluster/hunt/answer_match.md, with regular expressions and
exact fractions, and tests/chaos/test_matcher.py compares it with Cairn's. `edition` is 1 to 3."""

import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from fractions import Fraction

from judge.typed import fold, fold_character

EDITION = 3  # of a new hunt; a stored one keeps the edition with which it was created
LOGGED_BYTES = 64
NUMBER_KEY_BYTES = 32
MILLION = 10 ** 6
NUMBER_LIMIT = 10 ** 12


# --- Normalising ----------------------------------------------------------------------------------

def characters(points: str) -> Iterator[str]:
    """Expands a list such as "0060 2018-201B"."""
    for span in points.split():
        first, _, last = span.partition("-")
        yield from map(chr, range(int(first, 16), int(last or first, 16) + 1))


REPLACED = {character: by for points, by in {
    "0001-0020 007F-00A0 1680 2000-200A 2028 2029 202F 205F 3000": " ", "2010-2015 2212": "-",
    "0060 00B4 02B9 02BB-02BF 066C 2018-201B 2032": "'", "00AB 00BB 201C-201F 2033": '"', "00B7 066B 3002 30FB": ".",
    "060C 3001": ",", "2044 2215": "/", "00D7": "x", "02DA": "°", "066A": "%", "2236": ":", "266D": "b", "266F": "#",
    "00F0": "d", "00FE": "th", "0127": "h", "0167": "t", "0419 0439": "й", "0407 0457": "ї", "040E 045E": "ў",
    "0629": "\u0647", "0649": "\u064a", "0671": "\u0627", "0901": "\u0902",
    "093C 09BC 0A3C 0ABC 0B3C 20E3 1F3FB-1F3FF": "",
}.items() for character in characters(points)}
COMPOSED = {"и\u0306": "й", "у\u0306": "ў", "і\u0308": "ї"}
FRACTIONS = set(characters("00BC-00BE 2150-215E"))
SUPERSCRIPTS = set(characters("00B2 00B3 00B9 2070 2074-207B"))
DIGITS = set("0123456789")
PUNCTUATION = r"""!"#%&'()*,\-./:;?@\[\\\]^_{}"""
EMOJI = "\u2600-\u2653\u2670-\u27bf\u2b00-\u2bff\U0001f000-\U0001faff\U000e0020-\U000e007f"


def replacement(character: str) -> str:
    if "\uff01" <= character <= "\uff5e":
        character = chr(ord(character) - 0xFEE0)
    if character in REPLACED:
        return REPLACED[character]
    if character.isascii():
        return character.lower()
    return "".join(REPLACED.get(part, part) for part in fold_character(character))


def normalise(text: str) -> str:
    result = ""
    for before, character in zip(" " + text, text):
        after_digit = result[-1:] in DIGITS
        if result[-1:] + character in COMPOSED:
            result = result[:-1] + COMPOSED[result[-1] + character]
            continue
        if after_digit and character in FRACTIONS:
            result += " "
        if after_digit and character in SUPERSCRIPTS and before not in SUPERSCRIPTS:
            result += "^"
        result += "°" if after_digit and character == "º" else replacement(character)
    return re.sub(" +", " ", result).lstrip(" ").rstrip(" .")


def undecorated(text: str) -> str:
    return re.sub(f"[ .!]*[{EMOJI}][ .!{EMOJI}]*$", "", text)


def has_words(text: str) -> bool:
    return re.search(f"[^ {PUNCTUATION}]", text) is not None


# --- Numbers --------------------------------------------------------------------------------------

CURRENCIES = "€$£¥₹"
UNITS = {"", *CURRENCIES, *"mm cm m km mm2 cm2 m2 km2 mm3 cm3 m3 km3 g kg ml l s min h km/h ° °c %".split()}
PREFIX = re.compile(f"[{CURRENCIES}] ?(?:[+-] ?)?|[+-] ?(?:[{CURRENCIES}] ?)?|")
GROUPED = re.compile(r"[1-9][0-9]{0,2}([,.' ])[0-9]{3}(?:\1[0-9]{3})*|[1-9][0-9]?(?:,[0-9]{2})*,[0-9]{3}")
ADDED_UNITS = {**{unit: unit for unit in "ft mph м км кг".split()}, **{name + s: unit for unit, names in {
    "mm": "millimetre millimeter milimetro", "cm": "centimetre centimeter centimetro zentimeter",
    "m": "metre meter metro", "km": "kilometre kilometer kilometro", "ft": "foot feet",
    "g": "gram gramm gramme gramo", "kg": "kilo kilogram kilogramm kilogramme kilogramo", "l": "litre liter litro",
    "s": "second sekunde sekunden seconde segundo", "min": "minute minuten minuto",
    "h": "hour stunde stunden heure hora", "°": "degree degre grad grado",
    "°c": "celsius degreescelsius degrescelsius gradcelsius gradoscelsius", "%": "percent prozent pourcent porciento",
    "€": "euro", "$": "dollar dolar",
}.items() for name in names.split() for s in ("", "s")}}
CHANGING_WORDS = (*"k x bn mil mille mio mrd tsd tiers quart quarts and or und oder et ou y bc bce".split(),
                  "b.c", "a.c", "a. c")
CHANGING_STARTS = (*"+*/^&π万萬千百億亿", *map(normalise, "백천만억"), *"""
    half halves halb demi third drittel tercio quarter viertel cuarto dozen dutzend douzaine docena hundred hundert
    thousand tausend million millon milliard billion billon trillion тыс млн млрд миллион миллиард""".split(),
                   "o ", "v. chr", "v.chr", "v chr", "vor chr", "av. j", "av j", "avant j", "antes de c", "до н")
CHANGING_TAIL = re.compile(f"[ ,(-]*(?:(?:{'|'.join(map(re.escape, CHANGING_WORDS))})(?![a-z])"
                           f"|{'|'.join(map(re.escape, CHANGING_STARTS))})")
FURTHER_WORDS = "lakh lakhs crore crores mila mln mld mia mill squared cubed".split()
FURTHER_STARTS = "milion miliard miljo miljard milhao milhoes bilion bilhao bilhoes".split()
CHANGING_PHRASES = ("below zero", "below freezing", "unter null", "sous zero", "dessous de zero", "bajo cero",
                    "sotto zero", "minus", "negativ", "negatif", "and a half", "et demi", "y medi")
FURTHER_TAIL = re.compile(f"[ ,(-]*(?:(?:{'|'.join(FURTHER_WORDS)})(?![a-z])|{'|'.join(FURTHER_STARTS)})"
                          f"|.*(?:{'|'.join(CHANGING_PHRASES)})")


@dataclass(frozen=True)
class Reading:
    value: Fraction
    fits_key: bool  # it has at most six decimals, and no leading zero


def has_leading_zero(digits: str) -> bool:
    return len(digits) > 1 and digits[0] == "0"


def readings_of(body: str) -> Iterator[Reading]:
    """The one with a decimal point comes before the one with a comma."""
    if fraction := re.fullmatch("(?:([0-9]+) )?([0-9]+) ?/ ?([0-9]+)", body):
        terms = fraction.groups("0")
        whole, above, below = map(int, terms)
        if below != 0 and max(whole, above, below) < NUMBER_LIMIT:
            yield Reading(whole + Fraction(above, below), not any(map(has_leading_zero, terms)))
    for mark in ".,":
        before, marked, decimals = body.partition(mark)
        if (marked and not re.fullmatch("[0-9]+", decimals)) or not body:
            continue
        if re.fullmatch("[0-9]*", before) or GROUPED.fullmatch(before):
            yield Reading(Fraction(int(re.sub("[^0-9]", "", before) + decimals), 10 ** len(decimals)),
                          len(decimals) <= 6 and not has_leading_zero(before))


def read_number(text: str, edition: int) -> tuple[list[tuple[int, bool]], str]:
    """Returns each reading in millionths, with whether a key may have it, and the unit."""
    prefix = PREFIX.findall(text)[0]
    rest = text[len(prefix):]
    body = re.sub("[^0-9]*$", "", re.sub("m[23]$", "", rest))
    if any(tail.match(rest, len(body)) for tail in (CHANGING_TAIL, FURTHER_TAIL)[:edition - 1]):
        return [], ""
    rounded = ((math.floor(one.value * MILLION + Fraction(1, 2)), one.fits_key) for one in readings_of(body))
    sign = -1 if "-" in prefix else 1
    return ([(sign * value, fits) for value, fits in rounded if value < NUMBER_LIMIT * MILLION],
            (prefix.strip("+- ") + rest[len(body):]).replace(" ", ""))


@dataclass(frozen=True)
class NumberKey:
    millionths: int
    unit: str
    ambiguous: bool


def symbol(unit: str, edition: int) -> str:
    return ADDED_UNITS.get(unit, unit) if edition >= 2 else unit


def has_millions(written: str, edition: int) -> bool:
    return edition >= 3 and re.search(r"[0-9]M(?:[ .!]|\Z)", written) is not None


def number_key(written: str, edition: int) -> NumberKey | None:
    if has_millions(written, edition):
        return None
    key = normalise(written)
    readings, unit = read_number(key, edition)
    known = unit in UNITS or (edition >= 2 and unit in ADDED_UNITS)
    if not readings or not readings[0][1] or not known or (edition >= 2 and re.fullmatch("[+-]? ?[0-9]{4}s", key)):
        return None
    return NumberKey(readings[0][0], symbol(unit, edition), len({value for value, _ in readings}) > 1)


def read_answer(typed: str, edition: int) -> tuple[list[int], str]:
    """Returns the readings and the unit."""
    bare = typed.replace(" ", "") if re.fullmatch("[0-9 ]*", typed) else typed.lstrip(" \"'(=")
    readings, unit = read_number(bare, edition)
    return [value for value, _ in readings], symbol(re.sub("[.,\\-!?\"')]", "", unit), edition)


def is_same_number(key: NumberKey, typed: str, tolerance: int, edition: int) -> bool:
    values, unit = read_answer(typed, edition)
    if edition >= 2 and key.millionths % MILLION == 0 and not key.ambiguous and not tolerance:
        values = sorted(values, key=abs)[-1:]
    passing = {"", key.unit, *(("°", "c") if key.unit == "°c" else ())}
    return any(abs(value - key.millionths) <= tolerance for value in values) and (not key.unit or unit in passing)


# --- Exact ----------------------------------------------------------------------------------------

CHAIN = re.compile(f"[0-9]+(?:[{PUNCTUATION}][0-9]+)+")


def needs_exact(text: str) -> bool:
    return (not has_words(text) or any(not GROUPED.fullmatch(chain) for chain in CHAIN.findall(text))
            or re.search(r"[a-z]#|[-*]$|(^|[ (=])[-.][0-9]", text) is not None)


def rewritten(chain: re.Match[str]) -> str:
    if date := re.fullmatch("([0-9]+)[.,/-]([0-9]{1,2})[.,/-]([0-9]+)", chain[0]):
        return ".".join(str(int(run)) for run in date.groups())
    return re.sub("(?<![.0-9])0+(?=[0-9])", "", chain[0].replace(",", "."))


def exact_form(text: str) -> str:
    return CHAIN.sub(rewritten, text.replace(" ", ""))


# --- Times, lists and formulas --------------------------------------------------------------------

def minutes_of(time: re.Match[str] | None) -> int | None:
    if time is None:
        return None
    hour, minute = int(time[1]), int(time[2] or 0)
    if time[3]:
        return (hour % 12 + 12 * (time[3] == "p")) * 60 + minute if 1 <= hour <= 12 else None
    return hour * 60 + minute


def is_same_time(key: str, typed: str, edition: int) -> bool:
    half = r"([ap])\.?m" if edition >= 3 else "()(?!)"
    wanted = minutes_of(re.fullmatch(f"([01]?[0-9]|2[0-3]):([0-5][0-9])(?: ?{half})?", key))
    given = re.fullmatch(f"(?![0-9]+$)([0-9]{{1,2}})(?:[:.h]([0-5][0-9]))?(?:h|uhr|{half})?", typed.replace(" ", ""))
    return wanted is not None and wanted == minutes_of(given)


def is_list(key: str) -> bool:
    return bool(re.fullmatch("[0-9]+( ?[,;] ?[0-9]+)+", key)) and not (
        re.fullmatch("[0-9]+,[0-9]+", key) or GROUPED.fullmatch(key))


def is_same_list(key: str, typed: str) -> bool:
    return re.findall("[0-9]+", key) == re.split(" ?[,;] ?| ", typed)


def is_formula(text: str) -> bool:
    return text.isascii() and not re.search("[a-z]{2}", text) and (
        re.search(r"[+*/^=]|.\(", text) is not None or {"-", "x"} <= set(text))


def formula_form(text: str) -> str:
    return re.sub(r"\*(?=[a-z(])|(?<=[a-z)])\^(?=[0-9])", "", exact_form(text))


# --- Words ----------------------------------------------------------------------------------------

ARTICLES = "the a an le la les un une der die das ein eine el los las una".split()
ARTICLE = re.compile(f"^[ {PUNCTUATION}]*(?:l'|(?:{'|'.join(ARTICLES)}) )")
NOTE = re.compile(f"[ {PUNCTUATION}]*l?a "
                  "(minor|major|flat|sharp|moll|dur|mineur|majeur|menor|mayor|bemol|diese|sostenido)(?![a-z])")


def without_article(text: str, knows_notes: bool) -> str:
    rest = ARTICLE.sub("", text)
    return rest if has_words(rest) and not (knows_notes and NOTE.match(text)) else text


def labels_of(text: str) -> list[str]:
    words = re.findall(f'[^ {PUNCTUATION}][^ ,!?")-]*', text)
    return [word for word in words if re.fullmatch(".|[ivx]+", word)]


def is_plural(word: str, singular: str) -> bool:
    return len(singular) >= 3 and (
        (word == singular + "s" and not singular.endswith("s"))
        or (word == singular + "es" and singular.endswith(("s", "x", "z", "ch", "sh", "o"))))


def is_one_error(key: str, typed: str) -> bool:
    """The first character must be right."""
    return any(key[:at] == typed[:at] and (
        key[at + 1:] in (typed[at:], typed[at + 1:]) or key[at:] == typed[at + 1:]
        or key[at:at + 2][::-1] + key[at + 2:] == typed[at:]) for at in range(1, len(key) + 1))


def are_same_words(key: str, typed: str, typos: bool, edition: int) -> bool:
    key_runs, typed_runs = ([len(run) for run in re.findall("[0-9]+", text)] for text in (key, typed))
    if len(key_runs) == len(typed_runs) and key_runs != typed_runs:
        return False
    bare_key, bare_typed = without_article(key, edition >= 2), without_article(typed, False)
    keys, answers = ([re.sub(f"[ {PUNCTUATION}]", "", one) for one in texts]
                     for texts in ((key, bare_key), (typed, bare_typed)))
    if set(keys) & set(answers):
        return True
    if key_runs or typed_runs:
        return False
    if edition >= 2 and (labels_of(bare_key) != labels_of(bare_typed)
                         or len(re.sub("[\u1160-\u11ff]", "", keys[1])) < 6):
        typos = False
    return (any(is_plural(one, other) or is_plural(other, one) for one in keys for other in answers)
            or (typos and len(keys[1]) >= 6 and any(is_one_error(keys[1], one) for one in answers)))


# --- Answers --------------------------------------------------------------------------------------

def logged(typed: str) -> tuple[str, bool]:
    """Returns what the log holds of an answer, and whether that was cut."""
    data = re.sub("[\x00-\x1f\x7f-\x9f]", " ", typed).strip(" ").encode()
    return data[:LOGGED_BYTES].decode(errors="ignore").rstrip(" "), len(data) > LOGGED_BYTES


def are_same_texts(key: str, typed: str, typos: bool, edition: int) -> bool:
    if edition >= 2 and (is_formula(key) or is_formula(typed)):
        return formula_form(key) == formula_form(typed)
    if needs_exact(key) or needs_exact(typed):
        return exact_form(key) == exact_form(typed)
    return are_same_words(key, typed, typos, edition)


def matches(edition: int, match: str, key: str, typed: str, tolerance: int = 0) -> bool:
    """tolerance: in millionths."""
    if match == "text":
        return fold(key) == fold(typed)
    normal, answer = normalise(key), normalise(typed)
    number = number_key(key, edition) if match != "exact" else None
    if logged(typed)[1]:
        by_words = (match != "exact" and number is None and not needs_exact(normal)
                    and not (edition >= 2 and (is_list(normal) or is_formula(normal))))
        return fold(key) == fold(typed) and (by_words or logged(key)[1])
    plain = undecorated(normal), undecorated(answer)
    if (plain[0] == normal) != (plain[1] == answer) and all(map(has_words, plain)):
        normal, answer = plain
    if number is not None:
        return not has_millions(logged(typed)[0], edition) and is_same_number(number, answer, tolerance, edition)
    if match == "exact":
        return exact_form(normal) == exact_form(answer)
    if edition == 1:
        return are_same_texts(normal, answer, match == "typos", edition)
    if is_list(normal):
        return is_same_list(normal, answer)
    return is_same_time(normal, answer, edition) or any(
        are_same_texts(normal.replace("&", word), answer.replace("&", word), match == "typos", edition)
        for word in ("&", "and", "und", "et", "y"))


def lacks_number(edition: int, match: str, keys: Sequence[str], typed: str) -> bool:
    """The question asks for a number, and the answer is none."""
    asks = edition >= 2 and match in ("auto", "typos") and all(
        len(key.encode()) <= NUMBER_KEY_BYTES and number_key(key, edition) for key in keys)
    return asks and (logged(typed)[1] or has_millions(logged(typed)[0], edition)
                     or not read_answer(undecorated(normalise(typed)), edition)[0])
