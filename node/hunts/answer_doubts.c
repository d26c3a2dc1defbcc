#include "node/hunts/answer_doubts.h"

#include <ctype.h>
#include <string.h>

#include "cluster/hunt/answer_match.h"
#include "proto/answer_code.h"

/* A longer text with "or" is more likely a phrase: "To be or not to be". */
#define ALTERNATIVES_WORDS_MAX 5
/* Shorter words around a slash are abbreviations: km/h, AC/DC. */
#define SLASHED_BYTES_MIN 3

static bool is_digit(char byte)
{
    return isdigit((unsigned char)byte) != 0;
}

/* The bytes of other scripts count as letters. */
static bool is_letter(char byte)
{
    return isalpha((unsigned char)byte) || (unsigned char)byte >= 0x80;
}

static bool slash_separates(const char *text, const char *slash)
{
    if (slash[-1] == ' ' && slash[1] == ' ')
        return slash - text < 2 || !is_digit(slash[-2]) || !is_digit(slash[2]);
    int before = 0, after = 0;
    while (slash - before > text && is_letter(slash[-before - 1]))
        before++;
    while (is_letter(slash[after + 1]))
        after++;
    return (before >= SLASHED_BYTES_MIN && (after >= SLASHED_BYTES_MIN || is_digit(slash[1]))) ||
           (after >= SLASHED_BYTES_MIN && is_digit(slash[-1]));
}

/* Matches the comma of 1,000, 3,14 and "July 14, 1789". */
static bool comma_is_in_number(const char *comma)
{
    const bool year = comma[1] == ' ' && strspn(comma + 2, "0123456789") == 4;
    return is_digit(comma[-1]) && (is_digit(comma[1]) || year);
}

/* `at` is neither the first nor the last byte. */
static bool separates(const char *text, const char *at)
{
    switch (*at) {
    case ';':
    case '|':
        return true;
    case ',':
        return !comma_is_in_number(at);
    case '/':
        return slash_separates(text, at);
    case '(':
        return at[-1] == ' ' && text[strlen(text) - 1] == ')';
    default:
        return false;
    }
}

bool answer_has_alternatives(const char *text)
{
    static const char *const conjunctions[] = {
        " or ",  " oder ", " bzw. ", " ou ", " o ", " oppure ", " eller ", " lub ", " nebo ",
        " или ", " або ",  "または", "或者", "、",  "，",       "；",      "／"};
    unsigned words = 1;
    for (size_t i = 1; text[i - 1] != '\0' && text[i] != '\0' && text[i + 1] != '\0'; i++) {
        if (separates(text, text + i))
            return true;
        words += text[i] == ' ';
    }
    for (size_t i = 0; i < sizeof conjunctions / sizeof conjunctions[0]; i++) {
        if (words <= ALTERNATIVES_WORDS_MAX && strstr(text, conjunctions[i]) != NULL)
            return true;
    }
    return false;
}

int answer_number_word(const char *text)
{
    /* In their normal form. Those with another common meaning, such as elf and once, are left out.
     */
    static const char *const words[][4] = {{"zero", "null", "cero"},
                                           {"one", "eins", "uno"},
                                           {"two", "zwei", "deux", "dos"},
                                           {"three", "drei", "trois", "tres"},
                                           {"four", "vier", "quatre", "cuatro"},
                                           {"five", "funf", "cinq", "cinco"},
                                           {"six", "sechs", "seis"},
                                           {"seven", "sieben", "sept", "siete"},
                                           {"eight", "acht", "huit", "ocho"},
                                           {"nine", "neun", "neuf", "nueve"},
                                           {"ten", "zehn", "dix", "diez"},
                                           {"eleven", "onze"},
                                           {"twelve", "zwolf", "douze", "doce"},
                                           {"thirteen", "dreizehn", "treize", "trece"},
                                           {"fourteen", "vierzehn", "quatorze", "catorce"},
                                           {"fifteen", "funfzehn", "quinze"},
                                           {"sixteen", "sechzehn", "dieciseis"},
                                           {"seventeen", "siebzehn", "dix-sept", "diecisiete"},
                                           {"eighteen", "achtzehn", "dix-huit", "dieciocho"},
                                           {"nineteen", "neunzehn", "dix-neuf", "diecinueve"},
                                           {"twenty", "zwanzig", "vingt", "veinte"}};
    struct normal_answer normal;
    answer_normalise(&normal, text);
    for (size_t value = 0; value < sizeof words / sizeof words[0]; value++) {
        for (size_t i = 0; i < sizeof words[0] / sizeof words[0][0]; i++) {
            if (words[value][i] != NULL && strcmp(words[value][i], normal.text) == 0)
                return (int)value;
        }
    }
    return -1;
}

bool answer_is_accepted(enum matcher_edition edition, const struct treasure *treasure,
                        const char *text)
{
    const struct answer_rule rule = {treasure->match, treasure->tolerance, edition};
    struct code code;
    if (text == NULL || answer_code(&code, &treasure->id, text, strlen(text)) != STATUS_OK)
        return false;
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        const struct treasure_answer *key = &treasure->answers[i];
        if (rule.match == MATCH_TEXT ? strcmp(key->code.text, code.text) == 0
                                     : answer_matches(&rule, key->text, text))
            return true;
    }
    return false;
}
