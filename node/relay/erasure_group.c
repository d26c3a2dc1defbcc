#include "node/relay/erasure_group.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"

void erasure_group_clear(struct erasure_group *group)
{
    group->count = 0;
}

bool erasure_group_accepts(const struct erasure_group *group, const struct relay_event *event)
{
    for (uint32_t i = 0; i < group->count; i++) {
        const struct erasure_group_entry *entry = &group->entries[i];
        if (strcmp(entry->was_hash, event->was_hash) == 0 ||
            strcmp(entry->player_hash, event->was_hash) == 0)
            return false;
    }
    return group->count < ERASURE_GROUP_MAX;
}

void erasure_group_add(struct erasure_group *group, const struct relay_event *event)
{
    uint8_t hash[crypto_hash_sha256_BYTES];
    CHECK(event_is_erasure(event));
    CHECK(group->count < ERASURE_GROUP_MAX);
    struct erasure_group_entry *entry = &group->entries[group->count++];
    entry->hlc = event->hlc;
    memcpy(entry->was_hash, event->was_hash, sizeof entry->was_hash);
    player_id_format(entry->player, &event->player);
    (void)crypto_hash_sha256(hash, (const uint8_t *)entry->player, strlen(entry->player));
    (void)sodium_bin2hex(entry->player_hash, sizeof entry->player_hash, hash, EVENT_HASH_BYTES / 2);
}

const char *erasure_group_hashes(struct erasure_group *group)
{
    char *end = stpcpy(group->hashes, "{");
    for (uint32_t i = 0; i < group->count; i++)
        end += snprintf(end, ERASURE_GROUP_TEXT_BYTES, "%s\\\\x%s", i > 0 ? "," : "",
                        group->entries[i].was_hash);
    memcpy(end, "}", 2);
    return group->hashes;
}

const char *erasure_group_json(struct erasure_group *group)
{
    char *end = stpcpy(group->json, "{");
    for (uint32_t i = 0; i < group->count; i++) {
        const struct erasure_group_entry *entry = &group->entries[i];
        end += snprintf(end, ERASURE_GROUP_TEXT_BYTES,
                        "%s\"%s\":{\"player\":\"%s\",\"hlc\":\"%" PRIu64 "\"}", i > 0 ? "," : "",
                        entry->was_hash, entry->player, entry->hlc);
    }
    memcpy(end, "}", 2);
    return group->json;
}
