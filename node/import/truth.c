#include "node/import/truth.h"

#include <stdio.h>
#include <string.h>

#include "cluster/hunt/answer_match.h"

/* Of two pairs that share a word, the first is the default. */
static const struct truth_pair {
    const char *keys[2], *choices[2];
    bool weak; /* the keys have other meanings, so every typed answer must be one, and both occur */
} pairs[] = {
    {.keys = {"True", "False"}},
    {.keys = {"Richtig", "Falsch"}},
    {.keys = {"Wahr", "Falsch"}},
    {.keys = {"Vrai", "Faux"}},
    {.keys = {"Verdadero", "Falso"}},
    {.keys = {"Verdadeiro", "Falso"}},
    {.keys = {"Vero", "Falso"}},
    {.keys = {"Yes", "No"}, .weak = true},
    {.keys = {"Ja", "Nein"}, .weak = true},
    {.keys = {"Oui", "Non"}, .weak = true},
    {.keys = {"Sí", "No"}, .weak = true},
    {.keys = {"V", "F"}, .weak = true},
    {{"T", "F"}, {"True", "False"}, true},
    {{"R", "F"}, {"Richtig", "Falsch"}, true},
    {{"W", "F"}, {"Wahr", "Falsch"}, true},
};

#define PAIRS_END (pairs + sizeof pairs / sizeof pairs[0])

enum truth_side { SIDE_TRUE, SIDE_FALSE, SIDE_OTHER, SIDE_NONE, SIDES };

static enum truth_side side_of(const struct truth_pair *pair, const struct import_place *place)
{
    static const struct answer_rule exact = {.match = MATCH_EXACT};
    if (place->answer_count == 0 || place->choice_count > 0 || place->supply > 0)
        return SIDE_NONE;
    for (enum truth_side side = SIDE_TRUE; side <= SIDE_FALSE; side++) {
        if (place->answer_count == 1 && answer_matches(&exact, pair->keys[side], place->answers[0]))
            return side;
    }
    return SIDE_OTHER;
}

bool truth_is_certain(const struct import_place *place)
{
    for (const struct truth_pair *pair = pairs; pair < PAIRS_END; pair++) {
        if (!pair->weak && side_of(pair, place) <= SIDE_FALSE)
            return true;
    }
    return false;
}

static void apply(const struct truth_pair *pair, struct import_places *places)
{
    const char *const *choices = pair->choices[0] != NULL ? pair->choices : pair->keys;
    for (struct import_place *place = places->list; place < places->list + places->count; place++) {
        const enum truth_side side = side_of(pair, place);
        if (side > SIDE_FALSE)
            continue;
        for (; place->choice_count < 2; place->choice_count++)
            (void)snprintf(place->choices[place->choice_count], sizeof place->choices[0], "%s",
                           choices[place->choice_count]);
        memcpy(place->answers[0], place->choices[side], sizeof place->answers[0]);
    }
}

/* Pairs whose "true" occurs go first: if "falsch" got another partner than the file's "wahr", the
 * choices would give the answer away. */
void truth_make_choices(struct import_places *places)
{
    if (places->count == 0)
        return;
    for (const struct truth_pair *pair = pairs; pair < PAIRS_END; pair++) {
        unsigned seen[SIDES] = {0};
        for (uint32_t i = 0; i < places->count; i++)
            seen[side_of(pair, &places->list[i])]++;
        if (seen[SIDE_TRUE] > 0 && (!pair->weak || (seen[SIDE_FALSE] > 0 && seen[SIDE_OTHER] == 0)))
            apply(pair, places);
    }
    for (const struct truth_pair *pair = pairs; !pair->weak; pair++)
        apply(pair, places);
}
