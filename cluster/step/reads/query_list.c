#include "cluster/step/reads/query_list.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/step/reads/query_merge.h"
#include "cluster/step/state.h"

static_assert(LIST_TREASURES_MAX >= TREASURE_NUMBERS_MAX, "a single row always fits");

size_t lines_bytes(uint32_t capacity)
{
    return 2 * (capacity * sizeof(struct list_line) + LIST_TREASURES_MAX * sizeof(uint16_t));
}

void lines_init(struct lines *lines, uint32_t capacity, void *memory)
{
    struct list_line *list = memory;
    *lines = (struct lines){.capacity = capacity,
                            .list = list,
                            .spare = list + capacity,
                            .through = LIST_END,
                            .final = true,
                            .applied = UINT64_MAX};
    lines->treasures = (uint16_t *)(void *)(list + 2 * (size_t)capacity);
    lines->spare_treasures = lines->treasures + LIST_TREASURES_MAX;
}

static struct list_position earlier(struct list_position a, struct list_position b)
{
    return list_position_before(&a, &b) ? a : b;
}

/* Truncates the list to `count` rows and marks the rest as missing. */
static void end_at(struct lines *lines, uint32_t count)
{
    CHECK(count > 0);
    lines->count = count;
    lines->through = earlier(lines->through, lines->list[count - 1].position);
}

/* Copies a row, appending its treasures at `used`. Returns false if they do not fit. */
static bool copy_line(struct list_line *to, const struct list_line *from, uint16_t *treasures,
                      uint32_t *used)
{
    const uint32_t own = from->found + (uint32_t)from->won;
    CHECK(own <= TREASURE_NUMBERS_MAX);
    if (own > LIST_TREASURES_MAX - *used)
        return false;
    *to = *from;
    to->treasures = treasures + *used;
    if (own > 0)
        memcpy(treasures + *used, from->treasures, own * sizeof treasures[0]);
    *used += own;
    return true;
}

static void insert_lines(struct lines *lines, const struct list_line *more, uint32_t count)
{
    struct list_line *merged = lines->spare;
    uint16_t *treasures = lines->spare_treasures;
    uint32_t at = 0, next = 0, made = 0, used = 0;
    bool fits = true;
    while (fits && made < lines->capacity && (at < lines->count || next < count)) {
        const bool from_more =
            next < count && (at == lines->count ||
                             list_position_before(&more[next].position, &lines->list[at].position));
        const struct list_line *line = from_more ? &more[next++] : &lines->list[at++];
        fits = copy_line(&merged[made], line, treasures, &used);
        made += fits;
    }
    lines->spare = lines->list;
    lines->spare_treasures = lines->treasures;
    lines->list = merged;
    lines->treasures = treasures;
    lines->count = made;
    if (!fits)
        end_at(lines, made);
}

void lines_merge(struct lines *lines, const struct query_reply_message *response)
{
    lines->through = earlier(lines->through, response->through);
    lines->final &= response->final;
    lines->full |= response->full;
    if (response->applied < lines->applied)
        lines->applied = response->applied;
    insert_lines(lines, response->lines, response->line_count);
}

struct list_answer lines_page(const struct lines *lines, uint32_t limit)
{
    struct list_answer page = {.lines = lines->list,
                               .next = lines->through,
                               .full = lines->full,
                               .applied = lines->applied};
    while (page.count < limit && page.count < lines->count &&
           !list_position_before(&lines->through, &lines->list[page.count].position))
        page.count++;
    if (page.count == limit && limit < lines->count)
        page.next = lines->list[limit - 1].position;
    const struct list_position end = LIST_END;
    page.more = list_position_before(&page.next, &end);
    return page;
}

/* --- Reading ---------------------------------------------------------------------------------- */

/* The limit on records scanned per response, so that a scan takes under a millisecond. */
#define LOOKS_MAX (UINT32_C(1) << 16)
static_assert(LOOKS_MAX >= RANGES_MAX, "each range scans at least one record");

static const struct engine *engine_of(const struct cluster *cluster, uint32_t range)
{
    return range_state_engine(cluster->range_replicas[range]->state);
}

static void scan_range(const struct cluster *cluster, const struct query_message *request,
                       uint32_t range, struct engine_scan *scan)
{
    const struct engine *engine = engine_of(cluster, range);
    const struct list_position *beyond = &request->beyond;
    scan->from = beyond->hlc + (range <= beyond->range && beyond->hlc < UINT64_MAX);
    if (request->kind == SCATTER_PLAYERS && request->order >= PLAYERS_MISSES)
        engine_scan_misses(engine, request->hunt, request->order == PLAYERS_WRONG_CODES, scan);
    else if (request->kind == SCATTER_PLAYERS)
        engine_scan_players(engine, request->hunt, scan);
    else if (request->sold_out)
        engine_scan_sold_out(engine, request->hunt, request->treasure, scan);
    else if (request->kind == SCATTER_FINDERS)
        engine_scan_claims(engine, request->hunt, request->treasure, scan);
    else if (request->kind == SCATTER_PHOTOS)
        engine_scan_photos(engine, request->every_hunt ? HUNTS_MAX : request->hunt,
                           request->one_player ? &request->player : NULL, scan);
    else
        engine_scan_wrong_answers(engine, request->hunt, request->late,
                                  request->one_player ? &request->player : NULL, scan);
}

static uint32_t count_ranges(const struct cluster *cluster, const struct range_set *ranges)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < cluster->range_end; range++)
        count += range_set_has(ranges, range);
    return count;
}

/* A row, before its contents are read. */
struct found_line {
    struct list_position position;
    uint32_t at; /* in the range's engine */
};

static int compare_found(const void *first, const void *second)
{
    const struct found_line *a = first, *b = second;
    if (list_position_before(&a->position, &b->position))
        return -1;
    return list_position_before(&b->position, &a->position) ? 1 : (a->at > b->at) - (a->at < b->at);
}

static const struct row_order found_order = {sizeof(struct found_line), compare_found};

/* Finds the rows' positions. Contents are read after the merge; until then `seq` holds the engine's
 * index of the row. */
static void find_lines(struct cluster *cluster, const struct query_message *request,
                       const struct range_set *ranges, struct lines *lines)
{
    struct arena *arena = &cluster->arena;
    const uint32_t count = count_ranges(cluster, ranges);
    const uint32_t looks =
        count > 0 ? caps_or(cluster->config.caps.query_looks, LOOKS_MAX) / count : 0;
    struct selection found = selection_alloc(&found_order, request->limit, arena);
    struct engine_scan rolled = {.capacity = request->limit};
    rolled.entries = arena_alloc(arena, request->limit * sizeof *rolled.entries);
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        if (!range_set_has(ranges, range))
            continue;
        rolled.before =
            request->kind == SCATTER_PLAYERS && request->before != 0 ? request->before : UINT64_MAX;
        rolled.looks = looks;
        scan_range(cluster, request, range, &rolled);
        for (uint32_t i = 0; i < rolled.count; i++)
            selection_add(
                &found, &(struct found_line){{rolled.entries[i].hlc, range}, rolled.entries[i].at},
                1);
        lines->through =
            earlier(lines->through, (struct list_position){rolled.through, RANGES_MAX});
    }
    selection_finish(&found);
    const struct found_line *rows = found.rows;
    lines->count = found.count;
    for (uint32_t i = 0; i < found.count; i++)
        lines->list[i] = (struct list_line){.position = rows[i].position, .seq = rows[i].at};
}

static void read_players(struct cluster *cluster, const struct query_message *request,
                         struct lines *lines)
{
    struct engine_holder *holder = arena_alloc(&cluster->arena, sizeof *holder);
    uint32_t used = 0;
    size_t extra_bytes = 0;
    for (uint32_t i = 0; i < lines->count; i++) {
        struct list_line *line = &lines->list[i];
        const struct engine *engine = engine_of(cluster, line->position.range);
        const struct moment now = {
            .hlc = hlc_from_us(cluster->now.physical_us),
            .paused_at_ms = range_state_paused_at_ms(
                cluster->range_replicas[line->position.range]->state, request->hunt)};
        engine_read_holder(engine, line->seq, request->before, holder);
        const struct list_line read = {
            .position = line->position,
            .player = holder->player,
            .name = holder->name,
            .score = holder->score,
            .banned = holder->banned,
            .erased = holder->erased,
            .own_name = holder->own_name,
            .found = holder->found,
            .won = holder->won,
            .treasures = holder->treasures,
            .counted = request->order != PLAYERS_PLAIN,
            .joined = holder->joined,
            .misses = holder->misses,
            .wrong_codes = holder->wrong_codes,
            .seen_s = holder->seen_s,
            .generation = holder->generation,
            .division = engine_division_at(engine, line->seq),
            .timer = engine_timer_at(engine, line->seq, &now),
        };
        extra_bytes += list_line_extra_bytes(&read);
        if (extra_bytes <= LIST_EXTRA_BYTES_MAX && copy_line(line, &read, lines->treasures, &used))
            continue;
        end_at(lines, i);
        return;
    }
}

static void read_finders(const struct cluster *cluster, bool sold_out, struct lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++) {
        struct list_line *line = &lines->list[i];
        struct engine_finder finder;
        const struct engine *engine = engine_of(cluster, line->position.range);
        if (sold_out)
            engine_read_sold_out(engine, line->seq, &finder);
        else
            engine_read_finder(engine, line->seq, &finder);
        line->player = finder.player;
        line->name = finder.name;
        line->seq = finder.seq;
        line->points = finder.points;
        line->outcome = finder.outcome;
        line->how = (uint8_t)finder.how;
        line->voided = finder.voided;
        line->log_index = finder.log_index;
        line->as_of = finder.as_of;
        line->banned = finder.banned;
        line->erased = finder.erased;
    }
}

static void read_wrong_answers(const struct cluster *cluster, struct lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++) {
        struct list_line *line = &lines->list[i];
        struct engine_wrong_answer wrong;
        engine_read_wrong_answer(engine_of(cluster, line->position.range), line->seq, &wrong);
        *line = (struct list_line){.position = line->position,
                                   .player = wrong.player,
                                   .name = wrong.name,
                                   .treasure = wrong.treasure,
                                   .answer = wrong.answer};
    }
}

static void read_photos(const struct cluster *cluster, struct lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++) {
        struct list_line *line = &lines->list[i];
        struct engine_photo row;
        engine_read_photo(engine_of(cluster, line->position.range), line->seq, &row);
        *line = (struct list_line){.position = line->position,
                                   .player = row.player,
                                   .name = row.name,
                                   .banned = row.banned,
                                   .seq = row.seq,
                                   .treasure = row.treasure,
                                   .photo = row.photo,
                                   .photo_days = row.days,
                                   .instance = row.instance};
    }
}

static uint64_t lowest_applied(const struct cluster *cluster, struct range_set left)
{
    uint64_t lowest = UINT64_MAX;
    for (uint32_t range = 0; range_set_pop(&left, &range);) {
        const uint64_t applied = range_state_last_hlc(cluster->range_replicas[range]->state);
        lowest = applied < lowest ? applied : lowest;
    }
    return lowest;
}

static bool has_stopped_keeping(const struct cluster *cluster, uint16_t hunt, struct range_set left)
{
    for (uint32_t range = 0; range_set_pop(&left, &range);) {
        if (!engine_admits_attempt(engine_of(cluster, range), hunt, false))
            return true;
    }
    return false;
}

/* A final board can lack a correction that has been acknowledged since, and the list then is not
 * final. */
static bool may_be_final(const struct cluster *cluster, const struct query_message *request,
                         struct range_set left)
{
    for (uint32_t range = 0; range_set_pop(&left, &range);) {
        if (!engine_counts_all(engine_of(cluster, range), request->hunt, request->before))
            return false;
    }
    return true;
}

void query_list_read(struct cluster *cluster, const struct query_message *request,
                     struct query_reply_message *response)
{
    struct lines lines;
    lines_init(&lines, request->limit, arena_alloc(&cluster->arena, lines_bytes(request->limit)));
    find_lines(cluster, request, &response->ranges, &lines);
    if (request->kind == SCATTER_PLAYERS)
        read_players(cluster, request, &lines);
    else if (request->kind == SCATTER_FINDERS)
        read_finders(cluster, request->sold_out, &lines);
    else if (request->kind == SCATTER_PHOTOS)
        read_photos(cluster, &lines);
    else
        read_wrong_answers(cluster, &lines);
    if (request->kind == SCATTER_PHOTOS)
        response->applied = lowest_applied(cluster, response->ranges);
    response->lines = lines.list;
    response->line_count = lines.count;
    response->through = lines.through;
    response->final =
        request->kind == SCATTER_PLAYERS && may_be_final(cluster, request, response->ranges);
    response->full = request->kind == SCATTER_WRONG_ANSWERS &&
                     has_stopped_keeping(cluster, request->hunt, response->ranges);
}
