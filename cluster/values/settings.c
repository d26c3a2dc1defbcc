/* The bodies of FOUND, MEMBER, JOIN and ADD_REPLICA records, in fixed little-endian layouts. */
#include "cluster/values/settings.h"

#include <string.h>

#include "cluster/base/check.h"

#define FOUND_VERSION 1

bool settings_valid(const struct settings *settings)
{
    return settings->cluster_id != 0 && settings->ranges >= 1 && settings->ranges <= RANGES_MAX &&
           settings->founding_replicas >= 1 && settings->founding_replicas <= REPLICAS_MAX &&
           settings->founding_replicas % 2 == 1 && settings->epoch_ms >= EPOCH_MS_MIN &&
           settings->epoch_ms <= EPOCH_MS_MAX && settings->players_max >= 1 &&
           settings->players_max <= PLAYERS_MAX_LIMIT;
}

void member_encode(const struct member *member, struct writer *writer)
{
    put_u64(writer, member->id);
    put_u64(writer, member->boot);
    put_string(writer, member->name.text);
    put_string(writer, member->http);
    put_string(writer, member->peer);
}

bool member_decode(struct member *member, struct reader *reader)
{
    struct member decoded;
    memset(&decoded, 0, sizeof decoded);
    decoded.id = take_u64(reader);
    decoded.boot = take_u64(reader);
    const bool named = name_decode(&decoded.name, reader);
    (void)take_string(reader, decoded.http, ADDRESS_LENGTH_MAX);
    (void)take_string(reader, decoded.peer, ADDRESS_LENGTH_MAX);
    if (!named || !reader_ok(reader) || decoded.id == 0)
        return false;
    *member = decoded;
    return true;
}

void zone_encode(const struct name *zone, struct writer *writer)
{
    put_string(writer, zone->text);
}

bool zone_decode(struct name *zone, struct reader *reader)
{
    char text[NAME_LENGTH_MAX + 1] = "";
    struct name decoded = {0};
    (void)take_string(reader, text, NAME_LENGTH_MAX);
    if (!reader_ok(reader) ||
        (text[0] != '\0' && name_set(&decoded, text, strlen(text)) != STATUS_OK))
        return false;
    *zone = decoded;
    return true;
}

void public_encode(const struct member *member, struct writer *writer)
{
    put_string(writer, member->public);
}

bool public_decode(struct member *member, struct reader *reader)
{
    char text[ADDRESS_LENGTH_MAX + 1] = "";
    (void)take_string(reader, text, ADDRESS_LENGTH_MAX);
    if (!reader_ok(reader))
        return false;
    memcpy(member->public, text, sizeof text);
    return true;
}

void member_state_encode(uint64_t node, enum member_state member_state, struct writer *writer)
{
    put_u64(writer, node);
    put_u8(writer, (uint8_t)member_state);
}

bool member_state_decode(uint64_t *ret_node, enum member_state *ret_member_state,
                         struct reader *reader)
{
    const uint64_t node = take_u64(reader);
    const uint8_t member_state = take_u8(reader);
    if (!reader_done(reader) || member_state > MEMBER_STATE_REMOVED)
        return false;
    *ret_node = node;
    *ret_member_state = (enum member_state)member_state;
    return true;
}

void replica_record_encode(uint32_t group, uint64_t node, struct writer *writer)
{
    put_u32(writer, group);
    put_u64(writer, node);
}

bool replica_record_decode(uint32_t *ret_group, uint64_t *ret_node, struct reader *reader)
{
    const uint32_t group = take_u32(reader);
    const uint64_t node = take_u64(reader);
    if (!reader_done(reader) || node == 0)
        return false;
    *ret_group = group;
    *ret_node = node;
    return true;
}

bool left_out_has(const struct left_out *left_out, uint64_t node)
{
    for (uint32_t i = 0; i < left_out->count; i++) {
        if (left_out->list[i] == node)
            return true;
    }
    return false;
}

void left_out_encode(const struct left_out *left_out, struct writer *writer)
{
    CHECK(left_out->count <= NODES_MAX);
    put_u16(writer, (uint16_t)left_out->count);
    for (uint32_t i = 0; i < left_out->count; i++)
        put_u64(writer, left_out->list[i]);
}

bool left_out_decode(struct left_out *left_out, struct reader *reader)
{
    struct left_out decoded = {.count = take_u16(reader)};
    if (decoded.count > NODES_MAX)
        return false;
    uint64_t before = 0;
    for (uint32_t i = 0; i < decoded.count; i++) {
        decoded.list[i] = take_u64(reader);
        if (decoded.list[i] <= before)
            return false;
        before = decoded.list[i];
    }
    if (!reader_ok(reader))
        return false;
    *left_out = decoded;
    return true;
}

void settings_encode(const struct settings *settings, struct writer *writer)
{
    put_u64(writer, settings->cluster_id);
    put_u64(writer, settings->first_epoch);
    put_u32(writer, settings->ranges);
    put_u32(writer, settings->founding_replicas);
    put_u32(writer, settings->epoch_ms);
    put_u32(writer, settings->replace_after_ms);
    put_u32(writer, settings->players_max);
}

bool settings_decode(struct settings *settings, struct reader *reader)
{
    struct settings decoded;
    decoded.cluster_id = take_u64(reader);
    decoded.first_epoch = take_u64(reader);
    decoded.ranges = take_u32(reader);
    decoded.founding_replicas = take_u32(reader);
    decoded.epoch_ms = take_u32(reader);
    decoded.replace_after_ms = take_u32(reader);
    decoded.players_max = take_u32(reader);
    if (!reader_ok(reader) || !settings_valid(&decoded))
        return false;
    *settings = decoded;
    return true;
}

struct live_settings settings_initial(const struct settings *settings)
{
    return (struct live_settings){.players_max = settings->players_max,
                                  .replicas = settings->founding_replicas};
}

bool settings_equal(const struct settings *a, const struct settings *b)
{
    return a->cluster_id == b->cluster_id && a->first_epoch == b->first_epoch &&
           a->ranges == b->ranges && a->founding_replicas == b->founding_replicas &&
           a->epoch_ms == b->epoch_ms && a->replace_after_ms == b->replace_after_ms &&
           a->players_max == b->players_max;
}

void found_encode(const struct settings *settings, const struct member *members, uint32_t count,
                  struct writer *writer)
{
    CHECK(settings_valid(settings));
    CHECK(count >= 1 && count <= NODES_MAX);
    put_u8(writer, FOUND_VERSION);
    settings_encode(settings, writer);
    put_u32(writer, count);
    for (uint32_t i = 0; i < count; i++)
        member_encode(&members[i], writer);
}

bool found_decode(struct settings *settings, struct member *members, uint32_t *ret_count,
                  struct reader *reader)
{
    struct settings decoded;
    const uint8_t version = take_u8(reader);
    if (version != FOUND_VERSION || !settings_decode(&decoded, reader))
        return false;
    const uint32_t count = take_u32(reader);
    if (count < 1 || count > NODES_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        if (!member_decode(&members[i], reader))
            return false;
    }
    *settings = decoded;
    *ret_count = count;
    return reader_ok(reader);
}
