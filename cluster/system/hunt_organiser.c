#include "cluster/system/hunt_organiser.h"

#include <string.h>

#include "cluster/system/system_state_internal.h"
#include "cluster/hunt/fault_table.h"

bool hunt_organiser_matches(const struct hunt *hunt, const uint8_t hash[ORGANISER_HASH_BYTES])
{
    if (hunt == NULL || hunt->organiser.players_max == 0)
        return false;
    const struct hunt_version *undecided = hunt_undecided(hunt);
    /* Timing can reveal only the hash, which does not give the token, so memcmp() is safe. */
    return (undecided == NULL || !undecided->definition->ends) &&
           memcmp(hunt->organiser.token_hash, hash, ORGANISER_HASH_BYTES) == 0;
}

bool organiser_share_admits(uint32_t held, uint32_t held_max, uint32_t all, uint32_t capacity)
{
    return held == 0 ? all < capacity / 4 * 3 : held < held_max && all < capacity / 2;
}

uint32_t organisers_files_bytes(const struct system_state *state)
{
    uint32_t bytes = 0;
    for (uint32_t i = 0; i < state->hunt_count; i++)
        bytes += state->hunts[i]->organiser.players_max != 0 ? state->hunts[i]->files.bytes : 0;
    return bytes;
}

uint64_t organisers_players_max(const struct system_state *state)
{
    uint64_t players = 0;
    for (uint32_t i = 0; i < state->hunt_count; i++)
        players += state->hunts[i]->organiser.players_max;
    return players;
}

/* Omits the fields that the cluster adds, so that a hunt which was accepted stays acceptable. */
static size_t uploaded_bytes(const struct definition *definition)
{
    struct definition uploaded = *definition;
    uploaded.instance = 0;
    uploaded.binds_tokens = false;
    uploaded.matcher = MATCHER_FIRST;
    uploaded.resumes = 0;
    uploaded.paused_at_ms = 0;
    uploaded.keeps_freeze = false;
    uploaded.pauses.count = 0;
    uploaded.ends = false;
    return definition_bytes(&uploaded);
}

void hunt_organiser_check_quotas(const struct definition *definition,
                                 const struct organiser *organiser,
                                 struct definition_faults *faults)
{
    const struct join_settings *join = &definition->join;
    const uint32_t players_max = organiser->players_max;
    if (!code_given(&join->code))
        definition_fault(faults, "join", fault_over_quota__no_join(players_max));
    else if (join->max == 0)
        definition_fault(faults, "join.max", fault_over_quota__no_max(players_max));
    else if (join->max > players_max)
        definition_fault(faults, "join.max", fault_over_quota(players_max));
    if (join->reuse)
        definition_fault(faults, "join.reuse", fault_not_for_organisers());
    if (organiser->photos_mib == 0 && definition_has_photos(definition))
        definition_fault(faults, "treasures", fault_no_photo_quota());
}

void hunt_organiser_check_size(const struct definition *definition,
                               struct definition_faults *faults)
{
    const size_t bytes = uploaded_bytes(definition);
    if (bytes > ORGANISER_HUNT_BYTES_MAX)
        definition_fault(faults, "treasures",
                         fault_hunt_too_large__organiser(ORGANISER_HUNT_BYTES_MAX >> 10,
                                                         (int64_t)((bytes + 1023) >> 10)));
}

static void check_version(const struct hunt_version *version, const struct organiser *organiser,
                          struct definition_faults *faults)
{
    if (version == NULL || version->definition == NULL)
        return;
    hunt_organiser_check_quotas(version->definition, organiser, faults);
    hunt_organiser_check_size(version->definition, faults);
}

/* Older versions do not matter: joining follows the newest active one as soon as it is decided. */
void hunt_organiser_check(const struct hunt *hunt, const struct organiser *organiser,
                          struct definition_faults *faults)
{
    const uint32_t before = faults->count;
    check_version(hunt_newest_active(hunt), organiser, faults);
    if (faults->count == before)
        check_version(hunt_undecided(hunt), organiser, faults);
}

enum status hunt_end_desks(struct hunt *hunt, const struct record *record)
{
    hunt->desks_ended = record->stamp > hunt->desks_ended ? record->stamp : hunt->desks_ended + 1;
    return STATUS_OK;
}

static enum status set_organiser(struct hunt *hunt, const struct record *record)
{
    if (record->body_bytes == 0) {
        hunt->organiser = (struct organiser){0};
        return STATUS_OK;
    }
    struct reader reader;
    struct organiser organiser;
    reader_init(&reader, record->body, record->body_bytes);
    if (!organiser_decode(&organiser, &reader) || !reader_done(&reader) ||
        hunt_newest_active(hunt) == NULL ||
        (organiser.photos_mib != 0 && record->level < LEVEL_PHOTOS))
        return STATUS_INVALID;
    struct definition_faults faults = {0};
    hunt_organiser_check(hunt, &organiser, &faults);
    if (faults.count > 0)
        return STATUS_CONFLICT;
    hunt->organiser = organiser;
    return STATUS_OK;
}

/* Desk tokens are bound to the organiser's hash too, but revoking makes that empty again, which
 * would revive those from before there was an organiser. So every change of it ends them. */
enum status hunt_organiser_apply(const struct system_state *state, struct hunt *hunt,
                                 const struct record *record)
{
    const struct organiser before = hunt->organiser;
    const enum status status = set_organiser(hunt, record);
    const bool changed =
        memcmp(before.token_hash, hunt->organiser.token_hash, ORGANISER_HASH_BYTES) != 0;
    return changed && state->level >= LEVEL_DESK_ENDS ? hunt_end_desks(hunt, record) : status;
}
