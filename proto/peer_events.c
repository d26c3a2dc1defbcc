#include "proto/peer_events.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/values/effects.h"
#include "proto/peer_query_internal.h"

/* Without name and texts. */
#define EVENT_BYTES     72
#define EVENT_BYTES_MIN 53
#define HEAD_BYTES      (160 + 5 + RANGES_MAX * 8)

/* Added to an event's type. Only a query with HUNT_EVENTS_MARK_BANNED gets it. */
#define TYPE_BANNED 128
/* The next two bits are `how`. */
#define HOW_SHIFT 5
/* The bit below them says that a correction's reason is shown, or that a find ends with u32
 * elapsed seconds. */
#define TYPE_MARKED 16
static_assert(HUNT_EVENT_TYPES <= TYPE_MARKED && HOW_COUNT == 4, "they share a byte");

static_assert(HEAD_BYTES + QUERY_LIMIT_MAX * EVENT_BYTES + HUNT_EVENT_TEXTS_MAX <
                  SNAPSHOT_CHUNK_BYTES_MAX,
              "an events reply must fit into one frame");

size_t peer_events_bytes(const struct query_reply_message *reply)
{
    size_t bytes = HEAD_BYTES + reply->event_count * (size_t)EVENT_BYTES;
    for (uint32_t i = 0; i < reply->event_count; i++)
        bytes += hunt_event_text_bytes(&reply->events[i]);
    return bytes;
}

/* --- Positions -------------------------------------------------------------------------------- */

static void write_positions(const struct event_positions *positions, const struct range_set *ranges,
                            struct writer *writer)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (range_set_has(ranges, range))
            put_u64(writer, positions->through[range]);
    }
}

static const struct event_positions *read_positions(const struct range_set *ranges,
                                                    struct arena *arena, struct reader *reader)
{
    struct event_positions *positions = arena_alloc(arena, sizeof *positions);
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        positions->through[range] = range_set_has(ranges, range) ? take_u64(reader) : 0;
    return positions;
}

void peer_events_query_write(const struct query_message *query, struct writer *writer)
{
    put_u32(writer, query->types);
    put_u8(writer, query->newest);
    put_u64(writer, query->until);
    write_positions(query->cursor, &query->ranges, writer);
}

bool peer_events_query_read(struct query_message *query, struct arena *arena, struct reader *reader)
{
    query->types = take_u32(reader);
    const uint8_t newest = take_u8(reader);
    query->newest = newest == 1;
    query->until = take_u64(reader);
    query->cursor = read_positions(&query->ranges, arena, reader);
    return newest <= 1 && query->until > 0 && query->limit <= QUERY_LIMIT_MAX;
}

/* --- Events ----------------------------------------------------------------------------------- */

static bool is_of_claim(enum hunt_event_type type)
{
    return type <= HUNT_EVENT_VOIDED;
}

/* Returns true if the event refers to an earlier claim, which has its own stamp. */
static bool names_claim(enum hunt_event_type type)
{
    return type == HUNT_EVENT_WON || type == HUNT_EVENT_VOIDED;
}

static void write_event(const struct hunt_event *event, struct writer *writer)
{
    const bool marked =
        event->type >= HUNT_EVENT_VOIDED ? event->texts->reason.shown : event->elapsed_s != 0;
    put_u8(writer, (uint8_t)(event->type | (marked ? TYPE_MARKED : 0) | event->how << HOW_SHIFT |
                             (event->banned ? TYPE_BANNED : 0)));
    put_u32(writer, event->range);
    put_u64(writer, event->hlc);
    put_u64(writer, event->log_index);
    put_u64(writer, event->epoch);
    peer_player_write(&event->player, writer);
    put_string(writer, event->name.text);
    put_i32(writer, event->points);
    if (is_of_claim(event->type)) {
        put_u32(writer, event->seq);
        put_u16(writer, event->treasure);
    }
    if (event->type == HUNT_EVENT_FOUND || event->type == HUNT_EVENT_PENDING)
        put_u32(writer, event->version);
    if (event->elapsed_s != 0)
        put_u32(writer, event->elapsed_s);
    if (event->type == HUNT_EVENT_WON) {
        put_u32(writer, event->rank);
        put_u32(writer, event->uncertainty_us);
    }
    if (names_claim(event->type))
        put_u64(writer, event->claim_hlc);
    if (event->type >= HUNT_EVENT_VOIDED) {
        put_string(writer, event->texts->key.text);
        put_string(writer, event->texts->reason.text);
        put_string(writer, event->texts->reason.by);
    }
}

static bool read_texts(struct hunt_event *event, bool shown, struct arena *arena,
                       struct reader *reader)
{
    struct hunt_event_texts *texts = arena_alloc(arena, sizeof *texts);
    memset(texts, 0, sizeof *texts);
    texts->reason.shown = shown;
    event->texts = texts;
    (void)take_string(reader, texts->key.text, NAME_LENGTH_MAX);
    return reason_decode(&texts->reason, reader);
}

static bool read_event(struct hunt_event *event, struct arena *arena, struct reader *reader)
{
    const uint8_t first = take_u8(reader);
    const uint8_t type = first % TYPE_MARKED;
    const bool marked = (first & TYPE_MARKED) != 0;
    *event = (struct hunt_event){.type = (enum hunt_event_type)type,
                                 .how = (enum how)(first >> HOW_SHIFT & 3),
                                 .banned = (first & TYPE_BANNED) != 0};
    event->range = take_u32(reader);
    event->hlc = take_u64(reader);
    event->log_index = take_u64(reader);
    event->epoch = take_u64(reader);
    peer_player_read(&event->player, reader);
    if (!peer_name_read(&event->name, reader) || type == 0 || type >= HUNT_EVENT_TYPES ||
        (event->how != HOW_CLAIMED && type != HUNT_EVENT_FOUND) ||
        (marked && type != HUNT_EVENT_VOIDED && type != HUNT_EVENT_ADJUSTED &&
         type != HUNT_EVENT_FOUND))
        return false;
    event->points = take_i32(reader);
    if (is_of_claim(event->type)) {
        event->seq = take_u32(reader);
        event->treasure = take_u16(reader);
    }
    if (type == HUNT_EVENT_FOUND || type == HUNT_EVENT_PENDING)
        event->version = take_u32(reader);
    if (type == HUNT_EVENT_FOUND && marked) {
        event->elapsed_s = take_u32(reader);
        reader->failed |= event->elapsed_s == 0;
    }
    if (type == HUNT_EVENT_WON) {
        event->rank = take_u32(reader);
        event->uncertainty_us = take_u32(reader);
    }
    if (names_claim(event->type))
        event->claim_hlc = take_u64(reader);
    return event->treasure < TREASURE_NUMBERS_MAX &&
           (type < HUNT_EVENT_VOIDED || read_texts(event, marked, arena, reader));
}

static bool is_earlier(const struct hunt_event *a, const struct hunt_event *b)
{
    return a->hlc != b->hlc ? a->hlc < b->hlc : a->range < b->range;
}

void peer_events_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->event_count <= QUERY_LIMIT_MAX);
    put_u8(writer, reply->more);
    write_positions(reply->reached, &reply->ranges, writer);
    put_u32(writer, reply->event_count);
    for (uint32_t i = 0; i < reply->event_count; i++)
        write_event(&reply->events[i], writer);
}

bool peer_events_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader)
{
    const uint8_t more = take_u8(reader);
    reply->more = more == 1;
    reply->reached = read_positions(&reply->ranges, arena, reader);
    const uint32_t count = take_u32(reader);
    if (more > 1 || count > QUERY_LIMIT_MAX ||
        count * (size_t)EVENT_BYTES_MIN > reader_left(reader))
        return false;
    struct hunt_event *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        if (!read_event(&list[i], arena, reader) || !range_set_has(&reply->ranges, list[i].range) ||
            (i > 0 && !is_earlier(&list[i - 1], &list[i])))
            return false;
    }
    reply->events = list;
    reply->event_count = count;
    return true;
}
