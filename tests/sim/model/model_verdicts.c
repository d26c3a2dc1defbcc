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
     {{"50", ALWAYS, 0},
      {"50,0", LOOSE, 0},
      {"50.25", LOOSE, 250000},
      {"5.0", 0, 0},
      {"-50", 0, 0},
      {"50" DOTS, 0, 0}}},
    {"C#",
     false,
     {{"C#", ALWAYS, 0},
      {"c#", ALWAYS, 0},
      {"C♯", ALWAYS, 0},
      {"C", 0, 0},
      {"F#", 0, 0},
      {"C#" DOTS, 0, 0}}},
    {"elephant",
     true,
     {{"elephant", ALWAYS, 0},
      {"ÉLÉPHANT", ALWAYS, 0},
      {"the elephant", LOOSE, 0},
      {"elehpant", TYPOS, 0},
      {"mammoth", 0, 0},
      {DOTS "elephant", 0, 0}}},
    {"Straße",
     true,
     {{"Straße", ALWAYS, 0},
      {"STRASSE", ALWAYS, 0},
      {"die Straße", LOOSE, 0},
      {"Gasse", 0, 0},
      {"=1+1", 0, 0},
      {DOTS "Gasse", 0, 0}}},
    {"ゾウ",
     true,
     {{"ゾウ", ALWAYS, 0},
      {"ぞう", ALWAYS, 0},
      {"ｿﾞｳ", ALWAYS, 0},
      {"そう", 0, 0},
      {"فيل", 0, 0},
      {"🐘", 0, 0}}},
    {VERSE,
     true,
     {{VERSE, 0, 0},
      {VERSE " !", 0, 0},
      {VERSE " chaud", 0, 0},
      {"Sur le pont", 0, 0},
      {"Frère Jacques", 0, 0},
      {"1798", 0, 0}}},
};

static const struct model_key *find_key(const char *text)
{
    for (uint32_t i = 0; i < MODEL_KEYS; i++) {
        if (strcmp(MODEL_KEY_TABLE[i].text, text) == 0)
            return &MODEL_KEY_TABLE[i];
    }
    UNREACHABLE();
}

static bool matches(const struct treasure *treasure, const struct treasure_answer *accepted,
                    const struct action *action)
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

enum model_verdict model_verdict(const struct treasure *treasure, const struct action *action)
{
    const bool has_choices = treasure->choice_count > 0;
    for (uint32_t i = 0; i < treasure->answer_count; i++) {
        const struct treasure_answer *accepted = &treasure->answers[i];
        if (has_choices ? is_logged_as(accepted->text, &action->answer)
                        : matches(treasure, accepted, action))
            return MODEL_RIGHT;
    }
    for (uint32_t i = 0; i < treasure->choice_count; i++) {
        if (is_logged_as(treasure->choices[i], &action->answer))
            return MODEL_WRONG;
    }
    return has_choices ? MODEL_NO_CHOICE : MODEL_WRONG;
}
