#include "cluster/hunt/answer_number.h"

#include <string.h>

#include "cluster/hunt/answer_normal.h"

#define DECIMALS_MAX 6
#define MILLION      INT64_C(1000000)
#define WHOLE_LIMIT  (MILLION * MILLION) /* so twice a value in millionths fits 63 bits */

static const char *const currencies[] = {"€", "$", "£", "¥", "₹"};
static const char *const units[] = {"",    "mm",  "cm",  "m",  "km",   "mm2", "cm2", "m2",
                                    "km2", "mm3", "cm3", "m3", "km3",  "g",   "kg",  "ml",
                                    "l",   "s",   "min", "h",  "km/h", "°",   "°c",  "%"};

/* The second edition's units, and its names for units, which may also end in s. */
static const char *const added_units[] = {"ft", "mph", "м", "км", "кг"};
static const struct {
    const char *unit;
    const char *names[6];
} unit_names[] = {
    {"mm", {"millimetre", "millimeter", "milimetro"}},
    {"cm", {"centimetre", "centimeter", "centimetro", "zentimeter"}},
    {"m", {"metre", "meter", "metro"}},
    {"km", {"kilometre", "kilometer", "kilometro"}},
    {"ft", {"foot", "feet"}},
    {"g", {"gram", "gramm", "gramme", "gramo"}},
    {"kg", {"kilo", "kilogram", "kilogramm", "kilogramme", "kilogramo"}},
    {"l", {"litre", "liter", "litro"}},
    {"s", {"second", "sekunde", "sekunden", "seconde", "segundo"}},
    {"min", {"minute", "minuten", "minuto"}},
    {"h", {"hour", "stunde", "stunden", "heure", "hora"}},
    {"°", {"degree", "degre", "grad", "grado"}},
    {"°c", {"celsius", "degreescelsius", "degrescelsius", "gradcelsius", "gradoscelsius"}},
    {"%", {"percent", "prozent", "pourcent", "porciento"}},
    {"€", {"euro"}},
    {"$", {"dollar", "dolar"}},
};

/* Text after a number that may change its value, so that the number has no reading. In normal form:
 * first whole words, then beginnings of words. */
/* clang-format off */
static const char *const changing_words[] = {
    "k", "x", "bn", "mil", "mille", "mio", "mrd", "tsd", "tiers", "quart", "quarts",
    "and", "or", "und", "oder", "et", "ou", "y",
    "bc", "bce", "b.c", "a.c", "a. c", NULL};
static const char *const changing_starts[] = {
    "+", "*", "/", "^", "&", "π", "o ",
    "half", "halves", "halb", "demi", "third", "drittel", "tercio", "quarter", "viertel", "cuarto",
    "dozen", "dutzend", "douzaine", "docena", "hundred", "hundert", "thousand", "tausend",
    "million", "millon", "milliard", "billion", "billon", "trillion",
    "v. chr", "v.chr", "v chr", "vor chr", "av. j", "av j", "avant j", "antes de c", "до н",
    "тыс", "млн", "млрд", "миллион", "миллиард", "万", "萬", "千", "百", "億", "亿",
    /* Korean 백, 천, 만 and 억. */
    "\u1107\u1162\u11a8", "\u110e\u1165\u11ab", "\u1106\u1161\u11ab", "\u110b\u1165\u11a8", NULL};
/* Those of the third edition, and its phrases, which may follow a unit. */
static const char *const further_words[] = {
    "lakh", "lakhs", "crore", "crores", "mila", "mln", "mld", "mia", "mill", "squared", "cubed", NULL};
static const char *const further_starts[] = {
    "milion", "miliard", "miljo", "miljard", "milhao", "milhoes", "bilion", "bilhao", "bilhoes", NULL};
static const char *const changing_phrases[] = {
    "below zero", "below freezing", "unter null", "sous zero", "dessous de zero", "bajo cero",
    "sotto zero", "minus", "negativ", "negatif", "and a half", "et demi", "y medi", NULL};
/* clang-format on */

/* A text, split around its number. */
struct number_parts {
    bool negative;
    char body[NORMAL_BYTES_MAX + 1]; /* from after the sign to the last digit */
    char unit[NORMAL_BYTES_MAX + 1]; /* the currency sign before, and all after, without spaces */
    const char *tail;                /* all after the body, in the text */
};

struct number_reading {
    bool valid;
    bool unfit_for_key; /* it has a leading zero, or too many decimals */
    int64_t millionths; /* without the sign */
};

/* Returns the entry that begins the text or, if `whole`, equals it; else NULL. */
static const char *find(const char *const *entries, size_t count, const char *text, bool whole)
{
    for (size_t i = 0; i < count; i++) {
        if (text[0] == entries[i][0] && strncmp(text, entries[i], strlen(entries[i]) + whole) == 0)
            return entries[i];
    }
    return NULL;
}

static const char *find_currency(const char *text, bool whole)
{
    return find(currencies, sizeof currencies / sizeof currencies[0], text, whole);
}

static const char *find_named_unit(const char *text)
{
    for (size_t i = 0; i < sizeof unit_names / sizeof unit_names[0]; i++) {
        for (const char *const *name = unit_names[i].names; *name != NULL; name++) {
            if (text[0] != (*name)[0])
                continue;
            const size_t bytes = strlen(*name);
            if (strncmp(text, *name, bytes) == 0 && text[bytes + (text[bytes] == 's')] == '\0')
                return unit_names[i].unit;
        }
    }
    return find(added_units, sizeof added_units / sizeof added_units[0], text, true);
}

/* Returns the unit's symbol, or NULL if the text is no unit. */
static const char *find_unit(enum matcher_edition edition, const char *text)
{
    const char *unit = find(units, sizeof units / sizeof units[0], text, true);
    if (unit == NULL)
        unit = find_currency(text, true);
    return unit == NULL && edition >= MATCHER_SECOND ? find_named_unit(text) : unit;
}

static bool changes_value(enum matcher_edition edition, const char *tail)
{
    tail += strspn(tail, " ,-(");
    if (*tail == '\0' || edition == MATCHER_FIRST)
        return false;
    if (normal_begins_with_any(tail, changing_words, true) ||
        normal_begins_with_any(tail, changing_starts, false))
        return true;
    if (edition == MATCHER_SECOND)
        return false;
    for (const char *const *phrase = changing_phrases; *phrase != NULL; phrase++) {
        if (strstr(tail, *phrase) != NULL)
            return true;
    }
    return normal_begins_with_any(tail, further_words, true) ||
           normal_begins_with_any(tail, further_starts, false);
}

/* Returns the length of the text up to its last digit, which is not the exponent of m2 or m3. */
static size_t count_body_bytes(const char *text)
{
    size_t bytes = strlen(text);
    if (bytes >= 2 && text[bytes - 2] == 'm' && normal_is_in(text[bytes - 1], "23"))
        bytes--;
    while (bytes > 0 && !normal_is_digit(text[bytes - 1]))
        bytes--;
    return bytes;
}

static void split(struct number_parts *ret_parts, const char *text)
{
    size_t currency_bytes = 0;
    char sign = '\0';
    for (;; text += strspn(text, " ")) {
        const char *currency = currency_bytes == 0 ? find_currency(text, false) : NULL;
        if (currency != NULL) {
            currency_bytes = strlen(currency);
            memcpy(ret_parts->unit, text, currency_bytes);
            text += currency_bytes;
        } else if (sign == '\0' && normal_is_in(*text, "+-")) {
            sign = *text++;
        } else {
            break;
        }
    }
    const size_t bytes = count_body_bytes(text);
    ret_parts->negative = sign == '-';
    memcpy(ret_parts->body, text, bytes);
    ret_parts->body[bytes] = '\0';
    ret_parts->tail = text + bytes;
    normal_copy_without(ret_parts->unit + currency_bytes, text + bytes, " ");
}

/* Returns the value of the digits among the bytes, or WHOLE_LIMIT if it is not below that. */
static int64_t whole_value(const char *text, size_t bytes)
{
    int64_t value = 0;
    for (size_t i = 0; i < bytes && value < WHOLE_LIMIT; i++) {
        if (normal_is_digit(text[i]))
            value = value * 10 + (text[i] - '0');
    }
    return value < WHOLE_LIMIT ? value : WHOLE_LIMIT;
}

static bool has_leading_zero(const char *text)
{
    return text[0] == '0' && normal_is_digit(text[1]);
}

/* The last group has three digits, the first up to `width`, and all between exactly `width`. */
static bool has_groups(const char *text, size_t bytes, char separator, size_t width)
{
    if (bytes < 5 || (bytes - 4) % (width + 1) == 0)
        return false;
    for (size_t at = 0; at < bytes; at++) {
        const size_t left = bytes - at;
        const bool separates = left >= 4 && (left - 4) % (width + 1) == 0;
        if (separates ? text[at] != separator : !normal_is_digit(text[at]))
            return false;
    }
    return true;
}

bool answer_number_is_grouped(const char *text, size_t bytes)
{
    const char separator = text[strspn(text, NORMAL_DIGITS)];
    if (text[0] == '0' || !normal_is_in(separator, ",.' "))
        return false;
    return has_groups(text, bytes, separator, 3) || has_groups(text, bytes, ',', 2);
}

static struct number_reading make_reading(int64_t millionths, bool unfit_for_key)
{
    return (struct number_reading){.valid = millionths < WHOLE_LIMIT * MILLION,
                                   .unfit_for_key = unfit_for_key,
                                   .millionths = millionths};
}

static struct number_reading read_decimal(const char *body, const char *mark)
{
    const size_t whole = strcspn(body, mark);
    const char *decimals = body + whole + (body[whole] != '\0');
    const size_t count = strspn(decimals, NORMAL_DIGITS);
    if (body[0] == '\0' || decimals[count] != '\0' ||
        (strspn(body, NORMAL_DIGITS) != whole && !answer_number_is_grouped(body, whole)))
        return (struct number_reading){0};
    int64_t value = whole_value(body, whole);
    for (size_t i = 0; i < DECIMALS_MAX; i++)
        value = value * 10 + (i < count ? decimals[i] - '0' : 0);
    const bool rounded = count > DECIMALS_MAX;
    return make_reading(value + (rounded && decimals[DECIMALS_MAX] >= '5'),
                        rounded || has_leading_zero(body));
}

/* Takes digits and the space after them. Returns false if there are none, or too many. */
static bool take_term(const char **text, int64_t *ret_value, bool *padded)
{
    const size_t digits = strspn(*text, NORMAL_DIGITS);
    *ret_value = whole_value(*text, digits);
    *padded = *padded || has_leading_zero(*text);
    *text += digits;
    *text += strspn(*text, " ");
    return digits > 0 && *ret_value < WHOLE_LIMIT;
}

static struct number_reading read_fraction(const char *body)
{
    const struct number_reading none = {0};
    int64_t whole = 0, numerator = 0, denominator = 0;
    bool padded = false;
    if (!take_term(&body, &numerator, &padded))
        return none;
    if (*body != '/') {
        whole = numerator;
        if (!take_term(&body, &numerator, &padded) || *body != '/')
            return none;
    }
    body += 1 + strspn(body + 1, " ");
    if (!take_term(&body, &denominator, &padded) || *body != '\0' || denominator == 0)
        return none;
    const int64_t part = (2 * numerator * MILLION + denominator) / (2 * denominator);
    return make_reading(whole * MILLION + part, padded);
}

/* The first reading is the one that a key prefers. */
static void read_parts(struct number_reading ret_readings[2], enum matcher_edition edition,
                       const struct number_parts *parts)
{
    const char *body = parts->body;
    if (body[0] == '\0' || changes_value(edition, parts->tail)) {
        ret_readings[0] = ret_readings[1] = (struct number_reading){0};
        return;
    }
    ret_readings[0] = strchr(body, '/') != NULL ? read_fraction(body) : read_decimal(body, ".");
    ret_readings[1] = read_decimal(body, ",");
}

/* Matches 1960s, which is no number of seconds. */
static bool is_decade(const struct number_parts *parts)
{
    return strcmp(parts->tail, "s") == 0 && strspn(parts->body, NORMAL_DIGITS) == 4 &&
           parts->body[4] == '\0';
}

bool answer_number_read_key(struct number_key *ret_key, enum matcher_edition edition,
                            const char *key)
{
    struct number_parts parts;
    struct number_reading readings[2];
    if (strpbrk(key, NORMAL_DIGITS) == NULL)
        return false;
    split(&parts, key);
    read_parts(readings, edition, &parts);
    const struct number_reading *reading = &readings[readings[0].valid ? 0 : 1];
    if (!reading->valid || reading->unfit_for_key ||
        (edition >= MATCHER_SECOND && is_decade(&parts)))
        return false;
    *ret_key = (struct number_key){
        .millionths = parts.negative ? -reading->millionths : reading->millionths,
        .unit = find_unit(edition, parts.unit),
        .ambiguous = readings[1].valid && readings[1].millionths != reading->millionths};
    return ret_key->unit != NULL;
}

static bool accepts_unit(enum matcher_edition edition, const char *unit, const char *typed)
{
    char bare[NORMAL_BYTES_MAX + 1];
    normal_copy_without(bare, typed, ".,-!?\"')");
    if (unit[0] == '\0' || bare[0] == '\0')
        return true;
    const char *symbol = find_unit(edition, bare);
    if (symbol == NULL)
        symbol = bare;
    return strcmp(symbol, unit) == 0 ||
           (strcmp(unit, "°c") == 0 && (strcmp(symbol, "°") == 0 || strcmp(symbol, "c") == 0));
}

/* Nobody gives three decimals for a whole number, so 3,000 is not 3. Of two different readings, the
 * larger one is the grouped one. */
static void keep_grouped(struct number_reading readings[2])
{
    if (readings[0].valid && readings[1].valid)
        readings[readings[0].millionths > readings[1].millionths].valid = false;
}

enum answer_comparison answer_number_compare(const struct answer_rule *rule,
                                             const struct number_key *key, const char *typed)
{
    struct number_parts parts;
    struct number_reading readings[2];
    split(&parts, typed + strspn(typed, "\"'(= "));
    if (typed[strspn(typed, NORMAL_DIGITS " ")] == '\0')
        normal_copy_without(parts.body, typed, " ");
    read_parts(readings, rule->edition, &parts);
    if (!readings[0].valid && !readings[1].valid)
        return COMPARED_NO_NUMBER;
    if (!accepts_unit(rule->edition, key->unit, parts.unit))
        return COMPARED_WRONG;
    if (rule->edition >= MATCHER_SECOND && rule->tolerance == 0 && !key->ambiguous &&
        key->millionths % MILLION == 0)
        keep_grouped(readings);
    for (size_t i = 0; i < 2; i++) {
        const int64_t value = parts.negative ? -readings[i].millionths : readings[i].millionths;
        if (readings[i].valid && value >= key->millionths - rule->tolerance &&
            value <= key->millionths + rule->tolerance)
            return COMPARED_RIGHT;
    }
    return COMPARED_WRONG;
}
