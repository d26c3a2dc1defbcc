#include "cluster/hunt/work.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/answer_match.h"
#include "cluster/hunt/geo.h"
#include "cluster/hunt/question.h"
#include "cluster/hunt/treasure_codes.h"

/* Normalising and comparing one byte. Beyond ASCII, it may fold to FOLD_GROWTH_MAX bytes. */
#define ASCII_WORK 4
#define OTHER_WORK 64
/* A typed answer is normalised once, but compared with each key. */
#define TYPED_FACTOR 3
#define KEY_WORK     64
/* An earlier answer may be padded with characters that its form lacks (answer_has_form). */
#define PADDING_WORK (ANSWER_TEXT_BYTES_MAX * ASCII_WORK)

static uint32_t larger(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

static uint32_t text_work(const char *text)
{
    uint32_t work = 0;
    for (; *text != '\0'; text++)
        work += (uint8_t)*text < 0x80 ? ASCII_WORK : OTHER_WORK;
    return work;
}

static bool has_ampersand(const char *text)
{
    return strchr(text, '&') != NULL || strstr(text, "＆") != NULL;
}

static uint32_t keys_work(const struct treasure *treasure)
{
    uint32_t work = KEY_WORK * (uint32_t)(treasure->answer_count + treasure->choice_count);
    for (uint16_t i = 0; treasure->match != MATCH_TEXT && i < treasure->answer_count; i++)
        work += text_work(treasure->answers[i].text);
    for (uint16_t i = 0; i < treasure->choice_count; i++)
        work += 2 * ASCII_WORK * (uint32_t)strlen(treasure->choices[i]);
    return work;
}

/* Rule 7 for one treasure that a claim hits. A member of a group hashes the ids of others. */
static uint32_t candidate_work(const struct treasure *treasure)
{
    const uint32_t group = ONE_OF_MAX * (2 + (uint32_t)strlen(treasure->id.text)) / 2;
    return WORK_VISIT + treasure->requires_count + (treasure->one_of != NULL ? group : 0);
}

static uint32_t route_work(const struct definition *definition)
{
    const struct hunt_route *route = &definition->route;
    uint32_t work = route->station_count > 0 ? definition->treasure_count : 0;
    for (uint16_t i = 0; i < route->station_count; i++)
        work += (uint32_t)strlen(route->stations[i].text) + route->ahead;
    return work;
}

struct work_site {
    int64_t first;
    uint32_t work;
};

static int compare_sites(const void *a, const void *b)
{
    const struct work_site *one = a, *other = b;
    return (one->first > other->first) - (one->first < other->first);
}

/* Returns the work of the costliest interval that a position makes the rules scan (places.h). */
static uint32_t scan_work(const struct definition *definition)
{
    struct work_site sites[TREASURES_MAX];
    uint32_t count = 0, widest = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (!treasure_found_by_place(treasure))
            continue;
        sites[count++] = (struct work_site){
            geo_spot(definition->plane, treasure->x, treasure->y).first, candidate_work(treasure)};
        widest = larger(widest, geo_reach(definition->plane, treasure->radius));
    }
    qsort(sites, count, sizeof sites[0], compare_sites);
    uint32_t most = 0, work = 0;
    for (uint32_t from = 0, to = 0; to < count; to++) {
        work += sites[to].work;
        while (sites[to].first - sites[from].first > 2 * (int64_t)widest)
            work -= sites[from++].work;
        most = larger(most, work);
    }
    return most;
}

struct definition_work work_of_definition(const struct definition *definition)
{
    uint32_t hashes = definition->treasure_count, candidate = 0, keys = 0;
    bool ampersand = false, keeps_wrong = false;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        hashes += treasure_code_count(treasure);
        candidate = larger(candidate, candidate_work(treasure));
        keys = larger(keys, keys_work(treasure));
        for (uint16_t k = 0; treasure->match != MATCH_TEXT && k < treasure->answer_count; k++)
            ampersand = ampersand || has_ampersand(treasure->answers[k].text);
        if (treasure->answer_count > 0 && treasure->choice_count == 0)
            keeps_wrong = keeps_wrong || question_keeps_wrong(definition, treasure);
    }
    /* A timer's claim looks up the player's clock, and a tip searches for the start. */
    const uint32_t timer = definition_has_timer(definition)
                               ? WORK_COPY + WORK_VISIT * (uint32_t)definition->treasure_count
                               : 0;
    const uint32_t route = route_work(definition) + timer;
    return (struct definition_work){.position = route + scan_work(definition),
                                    .lookup = route + hashes / 2 + 2 * candidate,
                                    .keys = keys,
                                    .ampersand = ampersand,
                                    .keeps_wrong = keeps_wrong};
}

static uint32_t answer_work(const struct definition *definition, const char *text)
{
    const uint32_t typed = text_work(text);
    uint32_t work = definition->work.keys + TYPED_FACTOR * typed;
    if (definition->matcher == MATCHER_FIRST)
        return work;
    if (definition->work.ampersand || has_ampersand(text))
        work *= 1 + AMPERSAND_WORDS;
    return work + (definition->work.keeps_wrong ? typed + TRIES_MAX * (PADDING_WORK + typed) : 0);
}

uint32_t action_work(const struct definition *definition, const struct action *action,
                     uint32_t history)
{
    uint32_t work = WORK_VISIT * history;
    if (action->kind == ACTION_CLAIM) {
        const bool looked_up = code_given(&action->code) || action->request != REQUEST_NONE;
        work += looked_up ? definition->work.lookup : definition->work.position;
        if (action->request == REQUEST_ANSWER)
            work += answer_work(definition, action->answer.text);
    }
    return work > WORK_ACTION ? work : 0;
}
