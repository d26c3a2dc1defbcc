/* Verdicts on typed answers and choices (docs/hunts.md). */
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_questions.h"
#include "tests/sim/model/model_trial.h"

#define TYPOS  (1u << MATCH_TYPOS)
#define LOOSE  (1u << MATCH_AUTO | TYPOS)
#define ALWAYS (1u << MATCH_EXACT | LOOSE)

/* Texts with these are too long for the log. The cut in VERSE falls inside a character. */
#define DOTS  "................................................................"
#define VERSE "Sur le pont d Avignon on y danse on y danse tous en rond en un été"

const struct model_key MODEL_KEY_TABLE[MODEL_KEYS] = {
    {"50",
     false,
     {{"50", ALWAYS, .number = true},
      {"50,0", LOOSE, .number = true},
      {"50.25", LOOSE, 250000, .number = true},
      {"5.0", .number = true},
      {"-50", .number = true},
      {"50 million", LOOSE, .editions = IN_FIRST},
      {"fifty", .matches = 0},
      {"50" DOTS, .matches = 0}}},
    {"C#",
     false,
     {{"C#", .matches = ALWAYS},
      {"c#", ALWAYS, .form = "C#"},
      {"C♯", ALWAYS, .form = "C#"},
      {"C", .matches = 0},
      {"c", .form = "C"},
      {"F#", .matches = 0},
      {"f♯", .form = "F#"},
      {"C#" DOTS, .matches = 0}}},
    {"elephant",
     true,
     {{"elephant", .matches = ALWAYS},
      {"ÉLÉPHANT", ALWAYS, .form = "elephant"},
      {"the elephant", .matches = LOOSE},
      {"elehpant", .matches = TYPOS},
      {"elephant X", TYPOS, .editions = IN_FIRST},
      {"mammoth", .matches = 0},
      {"Mammoth.", .form = "mammoth"},
      {DOTS "elephant", .matches = 0}}},
    {"Straße",
     true,
     {{"Straße", .matches = ALWAYS},
      {"STRASSE", ALWAYS, .form = "Straße"},
      {"die Straße", .matches = LOOSE},
      {"Gasse", .matches = 0},
      {"GASSE", .form = "Gasse"},
      {"Gasse!", .matches = 0},
      {"=1+1", .matches = 0},
      {DOTS "Gasse", .matches = 0}}},
    {"ゾウ",
     true,
     {{"ゾウ", .matches = ALWAYS},
      {"ぞう", ALWAYS, .form = "ゾウ"},
      {"ｿﾞｳ", ALWAYS, .form = "ゾウ"},
      {"ゾウ🐘", .matches = ALWAYS},
      {"そう", .matches = 0},
      {"ソウ", .form = "そう"},
      {"فيل", .matches = 0},
      {"🐘", .matches = 0}}},
    {VERSE,
     true,
     {{VERSE, .matches = 0},
      {VERSE " !", .matches = 0},
      {VERSE " chaud", .matches = 0},
      {"Sur le pont", .matches = 0},
      {"sur  le pont", .form = "Sur le pont"},
      {"Frère Jacques", .matches = 0},
      {"1798", .number = true},
      {"1 798", .number = true}}},
    {"Tom and Jerry",
     true,
     {{"Tom and Jerry", .matches = ALWAYS},
      {"TOM AND JERRY", ALWAYS, .form = "Tom and Jerry"},
      {"Tom & Jerry", LOOSE, .editions = IN_SECOND},
      {"Tom＆Jerry", LOOSE, .editions = IN_SECOND},
      {"Tom und Jerry", .matches = TYPOS},
      {"Tom", .matches = 0},
      {"tom", .form = "Tom"},
      {"Jerry", .matches = 0}}},
};

/* Returns NULL for a text that is cut, or is not in the table. It is then no number, and has a form
 * of its own. */
static const struct model_typed *find_typed(const struct answer_text *answer)
{
    if (answer->cut)
        return NULL;
    for (uint32_t i = 0; i < MODEL_KEYS * MODEL_TYPED; i++) {
        const struct model_typed *typed = &MODEL_KEY_TABLE[i / MODEL_TYPED].typed[i % MODEL_TYPED];
        if (strcmp(typed->text, answer->text) == 0)
            return typed;
    }
    return NULL;
}

const char *model_form(const struct answer_text *answer)
{
    const struct model_typed *typed = find_typed(answer);
    return typed != NULL && typed->form != NULL ? typed->form : answer->text;
}

static const struct model_key *find_key(const char *text)
{
    for (uint32_t i = 0; i < MODEL_KEYS; i++) {
        if (strcmp(MODEL_KEY_TABLE[i].text, text) == 0)
            return &MODEL_KEY_TABLE[i];
    }
    UNREACHABLE();
}

static bool matches(enum matcher_edition edition, const struct treasure *treasure,
                    const struct treasure_answer *accepted, const struct action *action)
{
    const bool same_code = strcmp(accepted->code.text, action->code.text) == 0;
    if (treasure->match == MATCH_TEXT)
        return same_code;
    const struct model_key *key = find_key(accepted->text);
    if (action->answer.cut)
        return same_code && ((key->words && treasure->match != MATCH_EXACT) ||
                             strlen(key->text) > ANSWER_TEXT_BYTES_MAX);
    for (const struct model_typed *typed = key->typed; typed < key->typed + MODEL_TYPED; typed++) {
        if (strcmp(typed->text, action->answer.text) == 0)
            return (typed->matches >> treasure->match & 1) != 0 &&
                   typed->editions != (edition == MATCHER_FIRST ? IN_SECOND : IN_FIRST) &&
                   typed->tolerance <= treasure->tolerance;
    }
    return false;
}

/* A cut loses at most three bytes more, to end between characters. */
static bool is_logged_as(const char *choice, const struct answer_text *answer)
{
    if (strlen(choice) <= ANSWER_TEXT_BYTES_MAX)
        return !answer->cut && strcmp(choice, answer->text) == 0;
    return answer->cut && answer->length >= ANSWER_TEXT_BYTES_MAX - 3 &&
           strncmp(choice, answer->text, answer->length) == 0;
}

static bool expects_number(enum matcher_edition edition, const struct treasure *treasure)
{
    return edition >= MATCHER_SECOND && (LOOSE >> treasure->match & 1) != 0 &&
           treasure->answer_count == 1 &&
           find_key(treasure->answers[0].text) == &MODEL_KEY_TABLE[MODEL_KEY_NUMBER];
}

enum model_verdict model_verdict(enum matcher_edition edition, const struct treasure *treasure,
                                 const struct action *action)
{
    const bool has_choices = treasure->choice_count > 0;
    const struct model_typed *typed = find_typed(&action->answer);
    if (expects_number(edition, treasure) && (typed == NULL || !typed->number))
        return MODEL_NO_NUMBER;
    for (uint32_t i = 0; i < treasure->answer_count; i++) {
        const struct treasure_answer *accepted = &treasure->answers[i];
        if (has_choices ? is_logged_as(accepted->text, &action->answer)
                        : matches(edition, treasure, accepted, action))
            return MODEL_RIGHT;
    }
    for (uint32_t i = 0; i < treasure->choice_count; i++) {
        if (is_logged_as(treasure->choices[i], &action->answer))
            return MODEL_WRONG;
    }
    return has_choices ? MODEL_NO_CHOICE : MODEL_WRONG;
}
