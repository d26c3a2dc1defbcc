#include "tests/sim/lib/generate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/values/levels.h"
#include "tests/sim/lib/generate_photos.h"
#include "tests/sim/lib/generate_questions.h"

/* A geo hunt is generated as a flat one, in metres, and then projected around this position. */
#define GEO_LONGITUDE       72712000
#define GEO_LATITUDE        436942000
#define GEO_UNITS_PER_METRE 100

/* The square of the field's half-width, per treasure. Treasures then cover a quarter of the field,
 * so that random claims often hit. */
#define FIELD_SQUARED_PER_TREASURE 900
#define FIELD_MIN                  60

/* Number of sent actions that a player keeps for retries. */
#define SENT_KEPT 48

struct player {
    struct player_id id;
    uint32_t next_seq;
    struct action sent[SENT_KEPT]; /* a ring */
    uint32_t sent_count;           /* total */
    uint32_t skipped_seq;          /* the latest skipped seq; 0: none */
    uint32_t accepted_seq;         /* of the latest accepted claim; 0: none */
    uint32_t limited_seq;          /* the same on a limited treasure */
    uint32_t failed_seq;           /* of their last failed question; 0: none */
    uint32_t photo_seq;            /* of their last find of a photo treasure; 0: none */
    uint32_t finish_seq;           /* of their last finish; 0: none */
    bool has[TREASURE_NUMBERS_MAX];
};

struct generate_players {
    uint32_t count;
    uint16_t hunt;
    bool named;                  /* generate_named_claims */
    int64_t now_ms;              /* of the action that is being generated */
    int64_t start_ms, length_ms; /* generate_timed_play; 0: they are all there from the start */
    struct correction repair;    /* the last one */
    const struct definition *definition;
    struct player *list;
};

/* Hunts. */

static int32_t field_of(const struct definition *definition)
{
    int32_t field = FIELD_MIN;
    while (field * field < definition->treasure_count * FIELD_SQUARED_PER_TREASURE)
        field++;
    return field;
}

static int32_t between(struct rng *rng, int32_t low, int32_t high)
{
    return (int32_t)((int64_t)rng_below(rng, (uint64_t)((int64_t)high - low) + 1) + low);
}

static uint32_t number(struct rng *rng, uint32_t low, uint32_t high)
{
    return (uint32_t)rng_between(rng, low, high);
}

/* Returns a time near the period of play, but not before 1970, which definitions cannot express. */
static int64_t moment(struct rng *rng, const struct generate_hunt *hunt)
{
    const uint64_t length = (uint64_t)hunt->length_ms;
    const int64_t earliest_ms = hunt->start_ms - hunt->length_ms / 4;
    const int64_t drawn_ms = earliest_ms + (int64_t)rng_below(rng, length + length / 2 + 1);
    return drawn_ms < 0 ? 0 : drawn_ms;
}

static void put_on_plane(const struct definition *definition, int32_t x, int32_t y, int32_t *ret_x,
                         int32_t *ret_y)
{
    const bool geo = definition->plane == PLANE_GEO;
    *ret_x = geo ? GEO_LONGITUDE + x * GEO_UNITS_PER_METRE : x;
    *ret_y = geo ? GEO_LATITUDE + y * GEO_UNITS_PER_METRE : y;
}

static bool feature(struct rng *rng, uint32_t features, uint32_t bit, uint64_t percent)
{
    return (features & bit) != 0 && rng_chance(rng, percent, 100);
}

static void draw_requires(struct rng *rng, struct treasure *treasure, uint16_t earlier)
{
    const uint32_t most = earlier < 2 ? earlier : 2;
    const uint32_t wanted = most == 0 ? 0 : number(rng, 1, most);
    for (uint32_t i = 0; i < wanted; i++) {
        const uint16_t required = (uint16_t)rng_below(rng, earlier);
        if (treasure->requires_count == 0 || treasure->requires[0] != required)
            treasure->requires[treasure->requires_count++] = required;
    }
}

static void draw_window(struct rng *rng, const struct generate_hunt *hunt,
                        struct treasure *treasure)
{
    treasure->has_window = true;
    treasure->window_from_ms = moment(rng, hunt);
    const uint64_t length = (uint64_t)hunt->length_ms / 2 + 1;
    treasure->window_to_ms = treasure->window_from_ms + 1 + (int64_t)rng_below(rng, length);
}

static void draw_features(struct rng *rng, const struct generate_hunt *hunt, uint16_t earlier,
                          struct treasure *treasure)
{
    const uint32_t features = hunt->features;
    if (feature(rng, features, GENERATE_REQUIRES, 25))
        draw_requires(rng, treasure, earlier);
    if (feature(rng, features, GENERATE_WINDOW, 25))
        draw_window(rng, hunt, treasure);
    if (feature(rng, features, GENERATE_TAPS, 25)) {
        treasure->taps_count = number(rng, TAPS_MIN, 4);
        treasure->taps_within_ms = number(rng, 1, (uint32_t)hunt->length_ms / 2 + 1);
    }
    if (feature(rng, features, GENERATE_DECAY, 25)) {
        treasure->decay_per_ms = number(rng, 1, (uint32_t)hunt->length_ms / 4 + 1);
        treasure->decay_points = number(rng, 1, 40);
        treasure->decay_floor = number(rng, 0, treasure->points);
    }
    if (feature(rng, features, GENERATE_SUPPLY, 25))
        treasure->supply = number(rng, 1, 5);
    if (feature(rng, features, GENERATE_UNLOCK, 20))
        treasure->unlock_reactions = number(rng, 1, 5);
}

static void draw_code(struct rng *rng, uint16_t at, struct treasure *treasure)
{
    char text[16];
    const int length = snprintf(text, sizeof text, "CODE%u", (unsigned)at);
    CHECK(code_set(&treasure->code, text, (size_t)length) == STATUS_OK);
    treasure->placeless = rng_chance(rng, 1, 2);
    if (!treasure->placeless)
        return;
    treasure->x = treasure->y = 0;
    treasure->radius = 0;
    treasure->shown = false;
}

static void draw_treasure(struct rng *rng, const struct generate_hunt *hunt,
                          struct definition *definition, uint16_t at)
{
    struct treasure *treasure = &definition->treasures[at];
    treasure->requires = definition_array(definition, REQUIRES_MAX, sizeof(uint16_t));
    CHECK(treasure->requires != NULL);
    char name[16];
    const int length = snprintf(name, sizeof name, "t%u", (unsigned)at);
    CHECK(name_set(&treasure->id, name, (size_t)length) == STATUS_OK);
    const int32_t field = field_of(definition);
    const int32_t x = between(rng, -field, field);
    const int32_t y = between(rng, -field, field);
    put_on_plane(definition, x, y, &treasure->x, &treasure->y);
    treasure->number = at;
    treasure->radius = number(rng, 1, 30);
    treasure->points = rng_chance(rng, 1, 20) ? 0 : 10 * number(rng, 1, 10);
    treasure->shown = rng_chance(rng, 1, 2);
    draw_features(rng, hunt, at, treasure);
    if (feature(rng, hunt->features, GENERATE_CODES, 40))
        draw_code(rng, at, treasure);
}

static void draw_emoji(struct definition *definition)
{
    static const char *const texts[] = {"\xF0\x9F\x94\xA5", "\xF0\x9F\x91\x8F", "\xE2\x9D\xA4"};
    definition->emoji_count = sizeof texts / sizeof texts[0];
    for (uint32_t i = 0; i < definition->emoji_count; i++) {
        struct emoji *emoji = &definition->emoji[i];
        emoji->length = (uint8_t)strlen(texts[i]);
        memcpy(emoji->text, texts[i], emoji->length);
    }
}

static void draw_hunt(struct rng *rng, const struct generate_hunt *hunt,
                      struct definition *definition)
{
    const uint32_t features = hunt->features;
    if (feature(rng, features, GENERATE_GEO, 100))
        definition->plane = PLANE_GEO;
    if (feature(rng, features, GENERATE_TIES, 50))
        definition->ties = TIES_SHARED;
    if (feature(rng, features, GENERATE_OPENING, 60)) {
        definition->has_opens_at = true;
        definition->opens_at_ms = hunt->start_ms + (int64_t)rng_below(rng, 1000);
    }
    if (feature(rng, features, GENERATE_OPENING, 60)) {
        const uint64_t early = (uint64_t)hunt->length_ms / 8;
        definition->has_closes_at = true;
        definition->closes_at_ms =
            hunt->start_ms + hunt->length_ms + 1000 - (int64_t)rng_below(rng, early + 1);
    }
    if (feature(rng, features, GENERATE_TTL, 80))
        definition->claim_ttl_ms = number(rng, 500, 5000);
    if (feature(rng, features, GENERATE_TOLERANCE, 80))
        definition->clock_tolerance_ms = number(rng, 500, 5000);
    if (feature(rng, features, GENERATE_SPEED, 80))
        definition->max_speed = number(rng, 20, 2000);
    if (feature(rng, features, GENERATE_RATE, 80)) {
        definition->rate_claims = number(rng, 1, 10);
        definition->rate_per_ms = number(rng, 100, 2000);
    }
    if (feature(rng, features, GENERATE_REACTIONS, 100))
        draw_emoji(definition);
    if (definition->claim_ttl_ms > 0 && feature(rng, features, GENERATE_TIMING, 50))
        definition->player_timing = true;
    if (definition->max_speed > 0 && feature(rng, features, GENERATE_MISSES, 50))
        definition->max_speed_misses = true;
}

struct definition *generate_definition(struct rng *rng, const struct generate_hunt *hunt)
{
    CHECK(hunt->treasures > 0);
    CHECK(hunt->length_ms > 0);
    struct definition *definition = definition_new(hunt->treasures);
    CHECK(definition != NULL);
    CHECK(name_set(&definition->hunt, hunt->name, strlen(hunt->name)) == STATUS_OK);
    definition->treasure_count = hunt->treasures;
    draw_hunt(rng, hunt, definition);
    for (uint16_t i = 0; i < hunt->treasures; i++)
        draw_treasure(rng, hunt, definition, i);
    return definition;
}

static void name_treasure(struct treasure *treasure, uint32_t id)
{
    char name[16];
    const int length = snprintf(name, sizeof name, "t%u", (unsigned)id);
    CHECK(name_set(&treasure->id, name, (size_t)length) == STATUS_OK);
}

struct definition *generate_next(struct rng *rng, const struct generate_hunt *hunt,
                                 const struct definition *before, uint32_t *next_id)
{
    struct definition *definition = generate_definition(rng, hunt);
    uint16_t gone = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        gone = (uint16_t)(gone + rng_chance(rng, 1, 8));
        if (i + gone >= before->treasure_count) {
            name_treasure(treasure, (*next_id)++);
            continue;
        }
        const struct treasure *kept = &before->treasures[i + gone];
        treasure->id = kept->id;
        if (kept->supply == 0)
            treasure->supply = 0;
        else if (treasure->supply == 0)
            treasure->supply = number(rng, 1, 6);
    }
    return definition;
}

/* Players. */

struct generate_players *generate_players_new(struct rng *rng, uint32_t players, uint16_t hunt,
                                              const struct definition *definition)
{
    CHECK(players > 0);
    struct generate_players *made = calloc(1, sizeof *made);
    CHECK(made != NULL);
    made->list = calloc(players, sizeof *made->list);
    CHECK(made->list != NULL);
    made->count = players;
    made->hunt = hunt;
    made->definition = definition;
    for (uint32_t i = 0; i < players; i++) {
        struct player *player = &made->list[i];
        player->next_seq = 1;
        for (uint32_t j = 0; j < sizeof player->id.bytes; j++)
            player->id.bytes[j] = (uint8_t)rng_below(rng, 256);
        /* Version 4 and variant of RFC 9562. */
        player->id.bytes[6] = (uint8_t)((player->id.bytes[6] & 0x0f) | 0x40);
        player->id.bytes[8] = (uint8_t)((player->id.bytes[8] & 0x3f) | 0x80);
    }
    return made;
}

void generate_players_free(struct generate_players *players)
{
    if (players == NULL)
        return;
    free(players->list);
    free(players);
}

void generate_change(struct generate_players *players, const struct definition *definition)
{
    players->definition = definition;
}

/* Picks a random treasure that the player has (`own`) or lacks. Returns NULL if none was found. */
static const struct treasure *draw_target(const struct generate_players *players,
                                          const struct player *player, struct rng *rng, bool own)
{
    const struct definition *definition = players->definition;
    if (definition->treasure_count == 0)
        return NULL;
    for (unsigned tries = 0; tries < 16; tries++) {
        const uint64_t at = rng_below(rng, definition->treasure_count);
        const struct treasure *treasure = &definition->treasures[at];
        if (player->has[treasure->number] == own)
            return treasure;
    }
    return NULL;
}

/* Returns NULL if the hunt has none with this id. */
static const struct treasure *find_treasure(const struct definition *definition,
                                            const struct name *id)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (name_equal(&definition->treasures[i].id, id))
            return &definition->treasures[i];
    }
    return NULL;
}

/* Returns the start, the finish, or NULL for any other treasure. */
static const struct treasure *draw_timer_target(const struct generate_players *players,
                                                const struct player *player, struct rng *rng)
{
    const struct definition *definition = players->definition;
    if (players->length_ms == 0 || !definition_has_timer(definition))
        return NULL;
    const struct treasure *start = find_treasure(definition, &definition->timer.start);
    if (start != NULL && !player->has[start->number] &&
        rng_chance(rng, player->accepted_seq == 0 ? 6 : 2, 8))
        return start;
    return rng_chance(rng, 1, 6) ? find_treasure(definition, &definition->timer.finish) : NULL;
}

/* Aims anywhere inside the radius, so that overlapping treasures compete. */
static void aim_at(const struct definition *definition, const struct treasure *treasure,
                   struct rng *rng, struct action *action)
{
    const int32_t unit = definition->plane == PLANE_GEO ? GEO_UNITS_PER_METRE : 1;
    const int32_t reach = (int32_t)treasure->radius * unit / 2;
    action->x = treasure->x + between(rng, -reach, reach);
    action->y = treasure->y + between(rng, -reach, reach);
}

static struct code draw_accepted_code(const struct treasure *treasure, struct rng *rng)
{
    if (treasure->answer_count == 0)
        return treasure->code;
    return treasure->answers[rng_below(rng, treasure->answer_count)].code;
}

/* Adds the treasure's code or answer. Sometimes the code is wrong or the required position is
 * missing. */
static void bring_code(const struct definition *definition, const struct treasure *treasure,
                       struct rng *rng, struct action *action)
{
    if (!treasure_needs_code(treasure))
        return;
    action->code = draw_accepted_code(treasure, rng);
    if (rng_chance(rng, 1, 10)) {
        const uint64_t other = rng_below(rng, definition->treasure_count);
        action->code = draw_accepted_code(&definition->treasures[other], rng);
    }
    action->placeless =
        code_given(&action->code) && rng_chance(rng, treasure->placeless ? 3 : 1, 4);
    if (action->placeless)
        action->x = action->y = 0;
}

static void draw_click(const struct generate_players *players, const struct player *player,
                       struct rng *rng, struct action *action)
{
    const struct definition *definition = players->definition;
    const uint64_t dice = rng_below(rng, 100);
    /* The players do not know their routes or the answers, so they need many more tries. */
    const bool photos = definition_has_photos(definition);
    const bool routed = definition->route.order != ROUTE_ORDER_NONE || players->named || photos;
    const struct treasure *target = draw_timer_target(players, player, rng);
    if (target == NULL && dice >= (routed ? 10 : 60))
        target = draw_target(players, player, rng, dice < (photos ? 55 : routed ? 25 : 90));
    if (target != NULL) {
        aim_at(definition, target, rng, action);
        bring_code(definition, target, rng, action);
        if (photos && generate_photo_request(target, rng, players->now_ms, action))
            return;
        if (players->named)
            generate_request(definition, target, rng, action);
        return;
    }
    const int32_t field = field_of(definition) * 3;
    const int32_t x = between(rng, -field, field);
    const int32_t y = between(rng, -field, field);
    put_on_plane(definition, x, y, &action->x, &action->y);
}

static void draw_reaction(const struct generate_players *players, struct rng *rng,
                          struct action *action)
{
    const struct definition *definition = players->definition;
    static const struct emoji unknown = {.length = 1, .text = "?"};
    action->kind = ACTION_REACTION;
    action->to = players->list[rng_below(rng, players->count)].id; /* may be the sender */
    action->emoji = rng_chance(rng, 1, 20)
                        ? unknown
                        : definition->emoji[rng_below(rng, definition->emoji_count)];
}

/* Returns the client's time: usually slightly behind, sometimes far off, rarely absurd. */
static int64_t draw_time(struct rng *rng, int64_t now_ms)
{
    const uint64_t dice = rng_below(rng, 1000);
    if (dice < 2)
        return dice == 0 ? INT64_MAX : INT64_MIN;
    if (dice < 40)
        return now_ms + (int64_t)rng_below(rng, 10000);
    if (dice < 80)
        return now_ms - (int64_t)rng_below(rng, 10000);
    return now_ms - (int64_t)rng_below(rng, 200);
}

/* After closing, most actions say that they were made before it, some of them only just. */
static void backdate(const struct definition *definition, struct rng *rng, struct action *action)
{
    if (definition->late_ms == 0 || action->time_ms < definition->closes_at_ms ||
        rng_chance(rng, 1, 4))
        return;
    const uint64_t most_ms = rng_chance(rng, 1, 2) ? 2 : 500;
    action->time_ms = definition->closes_at_ms - (int64_t)rng_below(rng, most_ms + 1);
}

static void draw_content(const struct generate_players *players, const struct player *player,
                         struct rng *rng, struct action *action)
{
    action->kind = ACTION_CLAIM;
    action->code = (struct code){0};
    action->placeless = false;
    action->request = REQUEST_NONE;
    action->tip = 0;
    if (players->definition->emoji_count > 0 && rng_chance(rng, 1, 10))
        draw_reaction(players, rng, action);
    else
        draw_click(players, player, rng, action);
}

void generate_high_seqs(struct generate_players *players)
{
    for (uint32_t i = 0; i < players->count; i++)
        players->list[i].next_seq = SEQ_FREE_MAX - i % 8;
}

void generate_named_claims(struct generate_players *players)
{
    players->named = true;
}

void generate_timed_play(struct generate_players *players, const struct generate_hunt *hunt)
{
    players->start_ms = hunt->start_ms;
    players->length_ms = hunt->length_ms;
    players->named = true;
}

/* In timed play, most who act are among the last quarter of the players to have arrived. */
static struct player *draw_player(const struct generate_players *players, struct rng *rng,
                                  int64_t now_ms)
{
    const uint64_t count = players->count;
    if (players->length_ms == 0)
        return &players->list[rng_below(rng, count)];
    const uint64_t passed_ms =
        now_ms > players->start_ms ? (uint64_t)(now_ms - players->start_ms) : 0;
    const uint64_t arrived = 1 + passed_ms * count / (uint64_t)players->length_ms;
    const uint64_t recent = count / 4 + 1;
    const uint64_t among = arrived < recent || rng_chance(rng, 1, 8) ? arrived : recent;
    return &players->list[(arrived - 1 - rng_below(rng, among)) % count];
}

static uint32_t smaller(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

static uint32_t draw_seq(struct player *player, struct rng *rng)
{
    if (player->next_seq > SEQ_FREE_MAX && rng_chance(rng, 3, 4)) {
        const uint32_t step = number(rng, SEQ_STEP_MAX / 2, SEQ_STEP_MAX - 1);
        player->next_seq += smaller(step, SEQ_MAX - player->next_seq);
    }
    const uint64_t dice = rng_below(rng, 1000);
    if (dice < 20 && player->skipped_seq != 0) {
        const uint32_t seq = player->skipped_seq;
        player->skipped_seq = 0;
        return seq;
    }
    if (dice < 40)
        return number(rng, 1, player->next_seq);
    if (dice < 60 && player->next_seq < SEQ_MAX - 20) {
        player->skipped_seq = player->next_seq;
        player->next_seq += number(rng, 1, 20);
    }
    return player->next_seq < SEQ_MAX ? player->next_seq++ : SEQ_MAX;
}

static const struct action *draw_sent(const struct player *player, struct rng *rng)
{
    const uint32_t kept = player->sent_count < SENT_KEPT ? player->sent_count : SENT_KEPT;
    return &player->sent[rng_below(rng, kept)];
}

/* Keeps the seq but changes the content, sometimes only the time or only the position. */
static void spoil(const struct generate_players *players, const struct player *player,
                  struct rng *rng, struct action *action)
{
    if (rng_chance(rng, 1, 2))
        action->time_ms += action->time_ms == INT64_MAX ? -1 : 1;
    else
        draw_content(players, player, rng, action);
}

void generate_action(struct generate_players *players, struct rng *rng, int64_t now_ms,
                     struct action *ret_action)
{
    struct player *player = draw_player(players, rng, now_ms);
    const uint64_t dice = rng_below(rng, 1000);
    players->now_ms = now_ms;
    if (player->sent_count > 0 && dice < 100) {
        *ret_action = *draw_sent(player, rng);
        if (ret_action->request == REQUEST_PHOTO && dice % 2 == 0)
            generate_upload(rng, now_ms, &ret_action->photo);
        if (dice < 30)
            spoil(players, player, rng, ret_action);
        return;
    }
    *ret_action = (struct action){.hunt = players->hunt, .player = player->id};
    ret_action->seq = draw_seq(player, rng);
    ret_action->time_ms = draw_time(rng, now_ms);
    if (players->length_ms != 0 && players->definition->player_timing && rng_chance(rng, 1, 3))
        ret_action->time_ms = now_ms - number(rng, 0,
                                              smaller(players->definition->claim_ttl_ms,
                                                      (uint32_t)players->length_ms / 6));
    backdate(players->definition, rng, ret_action);
    draw_content(players, player, rng, ret_action);
    player->sent[player->sent_count++ % SENT_KEPT] = *ret_action;
}

/* Returns NULL if the id is not one of these players. */
static struct player *find_player(const struct generate_players *players,
                                  const struct player_id *id)
{
    for (uint32_t i = 0; i < players->count; i++) {
        if (player_id_equal(&players->list[i].id, id))
            return &players->list[i];
    }
    return NULL;
}

static bool is_photo_task(const struct definition *definition, uint16_t number)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (definition->treasures[i].number == number)
            return definition->treasures[i].photo;
    }
    return false;
}

void generate_learn(struct generate_players *players, const struct result *result)
{
    struct player *player = find_player(players, &result->player);
    if (player == NULL)
        return;
    if (outcome_accepted(result->outcome) && result->treasure < TREASURE_NUMBERS_MAX) {
        player->has[result->treasure] = result->outcome != OUTCOME_LOST;
        player->accepted_seq = result->seq;
        if (is_photo_task(players->definition, result->treasure))
            player->photo_seq = result->seq;
        const struct treasure *finish =
            find_treasure(players->definition, &players->definition->timer.finish);
        if (finish != NULL && finish->number == result->treasure)
            player->finish_seq = result->seq;
        if (result->how == HOW_FAILED)
            player->failed_seq = result->seq;
        if (result->outcome != OUTCOME_FOUND && result->outcome != OUTCOME_LOST)
            player->limited_seq = result->seq;
    }
    if (player->next_seq > SEQ_FREE_MAX && result->remark.known)
        player->next_seq = result->remark.last_seq + (result->remark.last_seq < SEQ_MAX);
}

uint32_t generate_players_count(const struct generate_players *players)
{
    return players->count;
}

const struct player_id *generate_player(const struct generate_players *players, uint32_t at)
{
    CHECK(at < players->count);
    return &players->list[at].id;
}

static enum correction_kind draw_kind(struct rng *rng)
{
    /* Weighted so that most bans are lifted. */
    static const enum correction_kind kinds[] = {
        CORRECTION_BAN,    CORRECTION_UNBAN,    CORRECTION_UNBAN,  CORRECTION_UNBAN,
        CORRECTION_ADJUST, CORRECTION_ADJUST,   CORRECTION_ADJUST, CORRECTION_VOID,
        CORRECTION_VOID,   CORRECTION_WITHDRAW,
    };
    return kinds[rng_below(rng, sizeof kinds / sizeof kinds[0])];
}

/* Searches for a winner, since a random player is rarely one. */
static const struct player *find_winner(const struct generate_players *players, struct rng *rng)
{
    const uint32_t from = (uint32_t)rng_below(rng, players->count);
    for (uint32_t i = 0; i < players->count; i++) {
        const struct player *player = &players->list[(from + i) % players->count];
        if (player->limited_seq != 0)
            return player;
    }
    return NULL;
}

/* A few name a treasure that the hunt lacks. */
static void draw_grant(const struct definition *definition, struct rng *rng,
                       struct correction *correction)
{
    correction->kind = CORRECTION_GRANT;
    correction->key = definition->treasures[rng_below(rng, definition->treasure_count)].id;
    correction->skip = rng_chance(rng, 1, 4);
    if (rng_chance(rng, 1, 20))
        correction->key = (struct name){"unknown"};
}

static struct correction void_of(const struct generate_players *players,
                                 const struct player *player, uint32_t seq)
{
    return (struct correction){
        .kind = CORRECTION_VOID, .hunt = players->hunt, .player = player->id, .seq = seq};
}

void generate_correction(const struct generate_players *players, struct rng *rng,
                         struct correction *ret_correction)
{
    const struct player *player = &players->list[rng_below(rng, players->count)];
    struct correction correction = {.hunt = players->hunt, .player = player->id};
    if (players->named && rng_chance(rng, 1, 3))
        draw_grant(players->definition, rng, &correction);
    else
        correction.kind = draw_kind(rng);
    const uint32_t kept = player->sent_count < SENT_KEPT ? player->sent_count : SENT_KEPT;
    correction.seq = kept > 0 ? player->sent[rng_below(rng, kept)].seq : SEQ_MIN;
    const char key[] = {'k', (char)('0' + rng_below(rng, 4))};
    if (correction.kind == CORRECTION_ADJUST || correction.kind == CORRECTION_WITHDRAW)
        CHECK(name_set(&correction.key, key, sizeof key) == STATUS_OK);
    if (correction.kind == CORRECTION_ADJUST)
        correction.points = 10 * between(rng, -20, 20);
    if (correction.kind != CORRECTION_VOID)
        correction.seq = 0;
    else if (player->accepted_seq != 0 && rng_chance(rng, 1, 2))
        correction.seq = player->accepted_seq;
    const struct player *winner = correction.kind == CORRECTION_VOID && rng_chance(rng, 1, 2)
                                      ? find_winner(players, rng)
                                      : NULL;
    if (winner != NULL) {
        correction.player = winner->id;
        correction.seq = winner->limited_seq;
    }
    /* Reopens the question, which then has only its spare try. */
    if (player->failed_seq != 0 && rng_chance(rng, 1, 2))
        correction = void_of(players, player, player->failed_seq);
    if (player->photo_seq != 0 && rng_chance(rng, 1, 2))
        correction = void_of(players, player, player->photo_seq);
    CHECK(reason_set(&correction.reason, rng_chance(rng, 1, 2) ? "seen there" : "", "desk") ==
          STATUS_OK);
    *ret_correction = correction;
}

/* Returns a time that is usually up to `most_ms` ago, in whole seconds so that times are equal. */
static int64_t draw_repaired_ms(struct rng *rng, int64_t now_ms, uint32_t most_ms)
{
    const uint64_t dice = rng_below(rng, 40);
    if (dice == 0)
        return rng_chance(rng, 1, 2) ? INT64_MAX : now_ms + 5000;
    if (dice == 1)
        return rng_chance(rng, 1, 2) ? 1 : now_ms;
    const int64_t ms = now_ms - number(rng, 0, dice < 8 ? 300000 : most_ms);
    return ms - ms % 1000;
}

void generate_repair(struct generate_players *players, struct rng *rng, int64_t now_ms,
                     struct correction *ret_correction)
{
    const struct player *player = draw_player(players, rng, now_ms - players->length_ms / 8);
    const uint64_t dice = rng_below(rng, 10);
    if (dice < 2 && player->finish_seq != 0) {
        *ret_correction = void_of(players, player, player->finish_seq);
        return;
    }
    if (dice < 8 || players->repair.kind != CORRECTION_TIME) {
        const uint32_t length_ms = (uint32_t)players->length_ms;
        const uint64_t times = rng_between(rng, 1, 3);
        players->repair = (struct correction){
            .kind = CORRECTION_TIME, .hunt = players->hunt, .player = player->id};
        if ((times & 1) != 0)
            players->repair.start_ms = draw_repaired_ms(rng, now_ms, length_ms / 2);
        if ((times & 2) != 0)
            players->repair.finish_ms = draw_repaired_ms(rng, now_ms, length_ms / 10);
        CHECK(reason_set(&players->repair.reason, "flat battery", "desk") == STATUS_OK);
    }
    *ret_correction = players->repair;
}

void generate_show_reason(struct correction *correction, uint32_t level, uint64_t number)
{
    correction->reason.shown = level >= LEVEL_SHOW_REASON &&
                               correction_reaches_player(correction->kind) && number % 2 == 0;
}
