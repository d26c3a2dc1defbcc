#include "node/routes/views/player_page.h"

#include "cluster/base/check.h"
#include "node/hunts/display_json.h"
#include "node/routes/request/reply.h"

static void write_position(struct json_text *text, enum plane plane,
                           const struct treasure *treasure)
{
    if (plane == PLANE_GEO) {
        json_text_add_degrees(text, "lat", treasure->y);
        json_text_add_degrees(text, "lon", treasure->x);
    } else {
        json_text_add_signed(text, "x", treasure->x);
        json_text_add_signed(text, "y", treasure->y);
    }
}

/* The position of a locked treasure is withheld, even if it is `shown` once unlocked. */
static void write_open_one(struct json_text *text, enum plane plane,
                           const struct treasure *treasure, const struct open_treasure *open)
{
    json_text_object(text);
    json_text_add_string(text, "id", treasure->id.text);
    if (treasure->title != NULL)
        json_text_add_string(text, "title", treasure->title);
    if (treasure->hint != NULL)
        json_text_add_string(text, "hint", treasure->hint);
    display_write(text, treasure->display);
    json_text_add_number(text, "points", open->points);
    if (treasure->supply > 0 && open->supply_left != SUPPLY_HIDDEN)
        json_text_add_number(text, "supply_left", open->supply_left);
    if (open->reactions_missing > 0)
        json_text_add_number(text, "reactions_missing", open->reactions_missing);
    routes_write_flag(text, "by_code", code_given(&treasure->code));
    routes_write_flag(text, "by_answer", treasure->answer_count > 0);
    routes_write_flag(text, "placeless", treasure->placeless);
    if (treasure->shown && open->reactions_missing == 0) {
        write_position(text, plane, treasure);
        json_text_add_number(text, "radius", treasure->radius);
    }
    json_text_object_end(text);
}

static void write_open_list(struct json_text *text, const struct definition *definition,
                            const uint16_t *places, const struct open_treasure *list,
                            uint16_t count)
{
    for (uint16_t i = 0; i < count; i++) {
        CHECK(places[i] < definition->treasure_count);
        write_open_one(text, definition->plane, &definition->treasures[places[i]], &list[i]);
    }
}

/* Lists the open treasures, then those that lack only reactions. */
static void write_open(struct json_text *text, const struct player_answer *answer, bool hide)
{
    const struct player_page *page = &answer->page;
    json_text_add_array(text, "open");
    if (answer->definition != NULL && !hide) {
        write_open_list(text, answer->definition, page->open, answer->open, page->open_count);
        write_open_list(text, answer->definition, page->locked, answer->locked, page->locked_count);
    }
    json_text_array_end(text);
}

/* An object that is keyed by the ids of claimed treasures, and omitted if it has no member. */
struct claimed_map {
    struct json_text *text;
    const struct definition *definition;
    const char *key;
    bool begun;
};

static void map_key(struct claimed_map *map, const struct treasure *treasure)
{
    if (!map->begun)
        json_text_add_object(map->text, map->key);
    map->begun = true;
    json_text_key(map->text, treasure->id.text);
}

static void map_end(const struct claimed_map *map)
{
    if (map->begun)
        json_text_object_end(map->text);
}

static void add_titles(struct claimed_map *map, const uint16_t *numbers, uint16_t count)
{
    for (uint16_t i = 0; i < count; i++) {
        const struct treasure *treasure = display_treasure(map->definition, numbers[i]);
        if (treasure == NULL || treasure->title == NULL)
            continue;
        map_key(map, treasure);
        json_text_string(map->text, treasure->title);
    }
}

/* A hidden place stays hidden after a find: others may read the page, or share the token. */
static void add_places(struct claimed_map *map, const uint16_t *numbers, uint16_t count)
{
    for (uint16_t i = 0; i < count; i++) {
        const struct treasure *treasure = display_treasure(map->definition, numbers[i]);
        if (treasure == NULL || !treasure->shown)
            continue;
        map_key(map, treasure);
        json_text_object(map->text);
        write_position(map->text, map->definition->plane, treasure);
        json_text_object_end(map->text);
    }
}

static void write_claimed(struct json_text *text, const struct definition *definition,
                          const struct player_page *page)
{
    struct claimed_map titles = {.text = text, .definition = definition, .key = "titles"};
    add_titles(&titles, page->found, page->found_count);
    add_titles(&titles, page->pending, page->pending_count);
    add_titles(&titles, page->won, page->won_count);
    add_titles(&titles, page->lost, page->lost_count);
    map_end(&titles);
    struct claimed_map places = {.text = text, .definition = definition, .key = "places"};
    add_places(&places, page->found, page->found_count);
    add_places(&places, page->won, page->won_count);
    map_end(&places);
}

static void write_treasures(struct json_text *text, const struct hunt *hunt,
                            const struct player_answer *answer, bool hide_open)
{
    const struct player_page *page = &answer->page;
    /* A page as of a freeze has no definition, no open treasures and no count of the others. */
    const bool current = answer->definition != NULL;
    routes_write_treasures(text, "found", hunt, page->found, page->found_count);
    routes_write_treasures(text, "pending", hunt, page->pending, page->pending_count);
    routes_write_treasures(text, "won", hunt, page->won, page->won_count);
    routes_write_treasures(text, "lost", hunt, page->lost, page->lost_count);
    write_claimed(text, current ? answer->definition : display_definition(hunt), page);
    write_open(text, answer, hide_open);
    if (current)
        json_text_add_number(text, "remaining", page->remaining);
}

static void write_reactions(struct json_text *text, const struct player_answer *answer)
{
    json_text_add_object(text, "reactions");
    for (uint32_t i = 0; i < answer->received_count; i++) {
        json_text_key_text(text, answer->received[i].emoji.text);
        json_text_number(text, answer->received[i].count);
    }
    json_text_object_end(text);
}

static void write_head(struct json_text *text, const struct player_id *player,
                       const struct query_reply *reply)
{
    const struct player_answer *answer = &reply->player;
    json_text_add_player(text, "player", player);
    routes_write_text(text, "name", reply->name.text);
    json_text_add_quoted_signed(text, "score", answer->page.score);
    routes_write_flag(text, "banned", answer->page.banned);
    if (!answer->ranked)
        return;
    json_text_add_number(text, "rank", answer->rank);
    json_text_add_quoted(text, "rank_epoch", answer->rank_epoch);
}

void player_page_write_brief(struct json_text *text, const struct player_id *player,
                             const struct query_reply *reply)
{
    write_head(text, player, reply);
    json_text_add_quoted(text, "epoch", reply->player.epoch);
}

void player_page_write(struct json_text *text, const struct hunt *hunt,
                       const struct player_id *player, const struct query_reply *reply,
                       bool hide_open)
{
    const struct player_answer *answer = &reply->player;
    write_head(text, player, reply);
    write_treasures(text, hunt, answer, hide_open);
    json_text_add_quoted(text, "last_seq", answer->page.last_seq);
    write_reactions(text, answer);
    json_text_add_quoted(text, "epoch", answer->epoch);
    routes_write_settled(text, answer->settled, answer->settled_through);
    routes_write_behind(text, reply->behind_since_ms);
}
