#include "cluster/system/system_state.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/values/levels.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/system/hunt_versions.h"
#include "cluster/system/system_state_internal.h"

struct system_state *system_state_new(void)
{
    struct system_state *state = calloc(1, sizeof *state);
    if (state != NULL)
        state->rules = RULES_FIRST;
    return state;
}

static void hunt_free(struct hunt *hunt)
{
    if (hunt == NULL)
        return;
    for (uint32_t i = 0; i < hunt->version_count; i++)
        definition_free(hunt->versions[i].definition);
    hunt_files_clear(&hunt->files);
    free(hunt);
}

void system_state_free(struct system_state *state)
{
    if (state == NULL)
        return;
    for (uint32_t i = 0; i < state->hunt_count; i++)
        hunt_free(state->hunts[i]);
    graveyard_close(&state->graveyard);
    free(state);
}

const struct settings *system_state_settings(const struct system_state *state)
{
    return state->founded ? &state->settings : NULL;
}

const struct live_settings *system_state_live_settings(const struct system_state *state)
{
    return &state->live;
}

uint32_t system_state_level(const struct system_state *state)
{
    return state->rules;
}

bool system_state_removed(const struct system_state *state, uint64_t node)
{
    for (uint32_t i = 0; i < state->removed.count; i++) {
        if (state->removed.list[i] == node)
            return true;
    }
    return false;
}

bool system_state_left_out(const struct system_state *state, uint64_t node)
{
    if (system_state_removed(state, node))
        return true;
    for (uint32_t i = 0; i < state->left_out.count; i++) {
        if (state->left_out.list[i] == node)
            return true;
    }
    return false;
}

uint32_t system_state_members(const struct system_state *state)
{
    return state->member_count;
}

const struct member *system_state_member(const struct system_state *state, uint32_t at)
{
    CHECK(at < state->member_count);
    return &state->members[at];
}

const struct member *system_state_find_member(const struct system_state *state, uint64_t id)
{
    for (uint32_t i = 0; i < state->member_count; i++) {
        if (state->members[i].id == id)
            return &state->members[i];
    }
    return NULL;
}

uint32_t system_state_hunts(const struct system_state *state)
{
    return state->hunt_count;
}

const struct hunt *system_state_hunt(const struct system_state *state, uint32_t number)
{
    return number < state->hunt_count ? state->hunts[number] : NULL;
}

const struct hunt *system_state_find_hunt(const struct system_state *state, const char *name)
{
    for (uint32_t i = 0; i < state->hunt_count; i++) {
        if (state->hunts[i]->ended_from == 0 && strcmp(state->hunts[i]->name.text, name) == 0)
            return state->hunts[i];
    }
    return NULL;
}

/* Returns the slot of a deleted and purged hunt, or NULL. */
static struct hunt *find_freed(const struct system_state *state)
{
    for (uint32_t i = 0; i < state->hunt_count; i++) {
        if (state->hunts[i]->freed)
            return state->hunts[i];
    }
    return NULL;
}

bool system_state_has_capacity(const struct system_state *state)
{
    return state->hunt_count < HUNTS_MAX || find_freed(state) != NULL;
}

const struct hunt_version *hunt_undecided(const struct hunt *hunt)
{
    if (hunt->version_count == 0)
        return NULL;
    const struct hunt_version *newest = &hunt->versions[hunt->version_count - 1];
    return newest->state == VERSION_DEFINED ? newest : NULL;
}

const struct hunt_version *hunt_active_in(const struct hunt *hunt, uint64_t epoch)
{
    for (uint32_t i = hunt->version_count; i-- > 0;) {
        const struct hunt_version *version = &hunt->versions[i];
        if (version->state == VERSION_ACTIVE && version->active_from_epoch <= epoch)
            return version;
    }
    return NULL;
}

const struct hunt_version *hunt_newest_active(const struct hunt *hunt)
{
    for (uint32_t i = hunt->version_count; i-- > 0;) {
        if (hunt->versions[i].state == VERSION_ACTIVE)
            return &hunt->versions[i];
    }
    return NULL;
}

const struct hunt_version *hunt_version(const struct hunt *hunt, uint32_t version)
{
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        if (hunt->versions[i].version == version)
            return &hunt->versions[i];
    }
    return NULL;
}

static const struct entrance *entrance_of(const struct hunt_version *version)
{
    const struct definition *definition = version != NULL ? version->definition : NULL;
    return definition != NULL && code_given(&definition->join.code) ? &definition->join : NULL;
}

const struct entrance *hunt_entrance(const struct hunt *hunt)
{
    return entrance_of(hunt_newest_active(hunt));
}

const struct entrance *hunt_undecided_entrance(const struct hunt *hunt)
{
    return entrance_of(hunt_undecided(hunt));
}

bool hunt_requires_tokens(const struct hunt *hunt)
{
    const struct hunt_version *active = hunt_newest_active(hunt);
    return entrance_of(active != NULL ? active : hunt_undecided(hunt)) != NULL;
}

bool hunt_finds_public(const struct hunt *hunt, uint64_t epoch)
{
    const struct hunt_version *version = hunt_active_in(hunt, epoch);
    return version != NULL && version->definition != NULL && version->definition->public_finds;
}

/* Applies an encoded change that fills the rest of the reader. */
static bool change_settings(struct live_settings *live, struct reader *reader)
{
    struct settings_change change;
    if (!settings_change_decode(&change, reader) || !reader_done(reader) ||
        !settings_change_allowed(&change, live))
        return false;
    settings_change_apply(&change, live);
    return true;
}

static bool take_initial_settings(const struct system_state *state, struct reader *reader,
                                  struct live_settings *ret_live)
{
    *ret_live = (struct live_settings){.players_max = state->settings.players_max};
    return reader_done(reader) ||
           (state->rules >= LEVEL_SETTINGS && change_settings(ret_live, reader));
}

static bool apply_found(struct system_state *state, const struct record *record)
{
    if (state->founded)
        return false;
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    struct live_settings live;
    if (!found_decode(&state->settings, state->members, &state->member_count, &reader) ||
        !take_initial_settings(state, &reader, &live)) {
        state->member_count = 0;
        return false;
    }
    uint64_t nodes[REPLICAS_MAX];
    if (state->member_count > REPLICAS_MAX) {
        state->member_count = 0;
        return false;
    }
    for (uint32_t i = 0; i < state->member_count; i++)
        nodes[i] = state->members[i].id;
    placement_bootstrap(&state->placement, state->settings.ranges, nodes, state->member_count);
    state->live = live;
    state->founded = true;
    return true;
}

const struct placement *system_state_placement(const struct system_state *state)
{
    return &state->placement;
}

enum status system_state_admits(const struct system_state *state, const struct member *member)
{
    for (uint32_t i = 0; i < state->member_count; i++) {
        if (state->members[i].id == member->id ||
            strcmp(state->members[i].name.text, member->name.text) == 0)
            return STATUS_CONFLICT;
    }
    return state->member_count < NODES_MAX ? STATUS_OK : STATUS_FULL;
}

/* Decodes the body of JOIN and MEMBER. */
static bool read_member(const struct record *record, struct member *ret_member)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    return member_decode(ret_member, &reader) &&
           (record->rules < LEVEL_MOVES || zone_decode(&ret_member->zone, &reader)) &&
           (record->rules < LEVEL_PUBLIC_ADDRESS || public_decode(ret_member, &reader)) &&
           reader_done(&reader);
}

static enum status apply_join(struct system_state *state, const struct record *record)
{
    struct member member;
    if (!state->founded || !read_member(record, &member) || system_state_removed(state, member.id))
        return STATUS_INVALID;
    const enum status status = system_state_admits(state, &member);
    if (status == STATUS_OK)
        state->members[state->member_count++] = member;
    return status;
}

/* Decodes the body of PLACE, LEAVE, GONE and LEAD: a group, and a node or replica number. */
static bool read_place(const struct system_state *state, const struct record *record,
                       uint32_t *ret_place, uint64_t *ret_what)
{
    struct reader reader;
    uint32_t group;
    reader_init(&reader, record->body, record->body_bytes);
    if (!state->founded || !place_decode(&group, ret_what, &reader) ||
        (group != UINT32_MAX && group >= state->settings.ranges))
        return false;
    *ret_place = group == UINT32_MAX ? state->settings.ranges : group;
    return true;
}

static bool apply_place(struct system_state *state, const struct record *record)
{
    uint32_t place;
    uint64_t node, number;
    if (!read_place(state, record, &place, &node) || system_state_find_member(state, node) == NULL)
        return false;
    const enum status placed = state->rules >= LEVEL_MOVES
                                   ? placement_put(&state->placement, place, node, &number)
                                   : placement_add(&state->placement, place, node, &number);
    return placed == STATUS_OK;
}

static bool apply_leave(struct system_state *state, const struct record *record)
{
    uint32_t place;
    uint64_t number;
    return read_place(state, record, &place, &number) &&
           placement_mark_leaving(&state->placement, place, number);
}

static bool apply_gone(struct system_state *state, const struct record *record)
{
    uint32_t place;
    uint64_t number;
    return read_place(state, record, &place, &number) &&
           placement_remove(&state->placement, place, number);
}

static bool apply_lead(struct system_state *state, const struct record *record)
{
    uint32_t place;
    uint64_t number;
    return read_place(state, record, &place, &number) &&
           placement_set_leader(&state->placement, place, number);
}

static bool apply_member(struct system_state *state, const struct record *record)
{
    struct member member;
    if (!read_member(record, &member))
        return false;
    for (uint32_t i = 0; i < state->member_count; i++) {
        if (state->members[i].id != member.id)
            continue;
        if (member.boot < state->members[i].boot)
            return false;
        member.member_state = state->members[i].member_state;
        state->members[i] = member;
        return true;
    }
    return false;
}

static void remove_member(struct system_state *state, uint32_t at)
{
    struct removed *removed = &state->removed;
    if (removed->count == REMOVED_KEPT) {
        removed->count--;
        memmove(&removed->list[0], &removed->list[1], removed->count * sizeof removed->list[0]);
    }
    removed->list[removed->count++] = state->members[at].id;
    state->member_count--;
    memmove(&state->members[at], &state->members[at + 1],
            (state->member_count - at) * sizeof state->members[0]);
}

/* The last member cannot be removed. A removed one's replicas leave once groups can spare them. */
static bool apply_member_state(struct system_state *state, const struct record *record)
{
    uint64_t node;
    enum member_state member_state;
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    if (!member_state_decode(&node, &member_state, &reader))
        return false;
    uint32_t at = 0;
    while (at < state->member_count && state->members[at].id != node)
        at++;
    if (at == state->member_count ||
        (member_state == MEMBER_STATE_REMOVED && state->member_count == 1))
        return false;
    if (member_state == MEMBER_STATE_REMOVED)
        remove_member(state, at);
    else
        state->members[at].member_state = member_state;
    return true;
}

/* Backups can finish out of order, so keep the newest epoch. */
static bool apply_backup(struct system_state *state, const struct record *record)
{
    if (!state->founded)
        return false;
    if (record->epoch > state->backed_up)
        state->backed_up = record->epoch;
    return true;
}

/* The first secret wins: two leaders may each have generated one. */
static bool apply_secret(struct system_state *state, const struct record *record)
{
    if (!state->founded || state->has_secret || record->body_bytes != sizeof state->secret)
        return false;
    memcpy(state->secret, record->body, sizeof state->secret);
    state->has_secret = true;
    return true;
}

static bool apply_settings(struct system_state *state, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    return state->founded && change_settings(&state->live, &reader);
}

/* A new version is checked against the newest active or scheduled one. */
static const struct hunt_version *version_before(const struct hunt *hunt)
{
    return hunt == NULL ? NULL : hunt_newest_active(hunt);
}

void system_state_check(const struct system_state *state, const struct definition *definition,
                        struct definition_faults *faults)
{
    const struct hunt *hunt = system_state_find_hunt(state, definition->hunt.text);
    const struct definition_feature news = definition_feature(definition);
    const uint32_t faults_before = faults->count;
    definition_check(definition, faults);
    if (hunt != NULL && hunt->organiser.players_max != 0) {
        if (faults->count == faults_before)
            hunt_organiser_check_size(definition, faults);
        hunt_organiser_check_join(definition, hunt->organiser.players_max, faults);
    }
    if (definition_rules(definition) > state->rules)
        definition_fault(faults, news.field,
                         "%s requires cluster level %u, but the cluster is at level %u; the level "
                         "rises once all nodes are upgraded",
                         news.what, definition_rules(definition), state->rules);
    const struct hunt_version *before = version_before(hunt);
    if (before != NULL && before->definition != NULL)
        definition_check_change(before->definition, definition, &hunt->names, state->rules, faults);
}

static enum status define_allowed(const struct system_state *state,
                                  const struct definition *definition)
{
    const struct hunt *hunt = system_state_find_hunt(state, definition->hunt.text);
    if (hunt == NULL)
        return system_state_has_capacity(state) ? STATUS_OK : STATUS_FULL;
    if (hunt_undecided(hunt) != NULL)
        return STATUS_CONFLICT;
    struct definition_faults faults = {0};
    system_state_check(state, definition, &faults);
    return faults.count == 0 ? STATUS_OK : STATUS_INVALID;
}

static void forget_version(struct system_state *state, struct hunt *hunt)
{
    const uint32_t at = hunt_versions_evictable(hunt, state->rules);
    graveyard_take(&state->graveyard, hunt->versions[at].definition);
    hunt->version_count--;
    memmove(&hunt->versions[at], &hunt->versions[at + 1],
            (hunt->version_count - at) * sizeof hunt->versions[0]);
}

static struct hunt *enter_hunt(struct system_state *state, const struct definition *definition)
{
    struct hunt *freed = state->hunt_count == HUNTS_MAX ? find_freed(state) : NULL;
    if (freed != NULL) {
        /* Version and pause numbers continue, because the ranges remember those seen. */
        *freed = (struct hunt){.number = freed->number,
                               .name = definition->hunt,
                               .newest = freed->newest,
                               .pause = freed->pause};
        return freed;
    }
    struct hunt *hunt = calloc(1, sizeof *hunt);
    /* A replica that cannot apply the log must stop. It retries after a restart. */
    CHECK(hunt != NULL);
    hunt->number = (uint16_t)state->hunt_count;
    hunt->name = definition->hunt;
    state->hunts[state->hunt_count++] = hunt;
    return hunt;
}

void system_state_enter_version(struct system_state *state, struct hunt *hunt,
                                struct definition *definition)
{
    if (hunt->version_count == HUNT_VERSIONS_KEPT)
        forget_version(state, hunt);
    hunt->newest++;
    hunt->versions[hunt->version_count++] = (struct hunt_version){
        .version = hunt->newest, .state = VERSION_DEFINED, .definition = definition};
}

/* Returns the instance for the hunt's next version. An older hunt never gets one: after a restore
 * from a backup without it, it would get a different one. */
static uint64_t next_instance(const struct system_state *state, const struct hunt *hunt)
{
    const struct hunt_version *active = hunt_newest_active(hunt);
    if (active != NULL)
        return active->definition != NULL ? active->definition->instance : 0;
    if (state->rules < LEVEL_HUNT_INSTANCE)
        return 0;
    /* The pair is unique in a cluster, as version numbers continue when a number is reused. */
    uint8_t bytes[2 + 4];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    put_u16(&writer, hunt->number);
    put_u32(&writer, hunt->newest);
    const uint64_t instance = hash_chain(state->settings.cluster_id, bytes, sizeof bytes);
    return instance != 0 ? instance : 1;
}

/* Takes ownership of the definition on success. */
static enum status enter_version(struct system_state *state, struct definition *definition,
                                 struct system_change *change)
{
    const enum status allowed = define_allowed(state, definition);
    if (allowed != STATUS_OK)
        return allowed;

    const struct hunt *known = system_state_find_hunt(state, definition->hunt.text);
    static const struct definition_names no_names;
    struct definition_names *names = malloc(sizeof *names);
    CHECK(names != NULL);
    *names = known != NULL ? known->names : no_names;
    const enum status numbered = definition_number(definition, names);
    if (numbered != STATUS_OK) {
        free(names);
        return STATUS_FULL;
    }

    struct hunt *hunt = known != NULL ? state->hunts[known->number] : enter_hunt(state, definition);
    hunt->names = *names;
    free(names);
    definition->instance = next_instance(state, hunt);
    system_state_enter_version(state, hunt, definition);
    change->hunt = hunt->number;
    change->version = hunt->newest;
    return STATUS_OK;
}

static enum status apply_define(struct system_state *state, const struct record *record,
                                struct system_change *change)
{
    struct definition *definition;
    const enum status decoded = definition_decode(&definition, record->body, record->body_bytes);
    CHECK(decoded != STATUS_NO_MEMORY);
    if (decoded != STATUS_OK)
        return STATUS_INVALID;
    /* Only RESUME and DELETE may resume or end a hunt, and only this state assigns instances. */
    const bool reserved = definition->resumes != 0 || definition->ends || definition->instance != 0;
    const enum status status = reserved ? STATUS_INVALID : enter_version(state, definition, change);
    if (status != STATUS_OK)
        definition_free(definition);
    return status;
}

void hunts_note_began(struct system_state *state)
{
    for (uint32_t i = 0; state->rules >= LEVEL_TOKENS && i < state->hunt_count; i++) {
        struct hunt *hunt = state->hunts[i];
        for (uint32_t j = 0; hunt->began_plus_1 == 0 && j < hunt->version_count; j++) {
            if (hunt->versions[j].state == VERSION_ACTIVE)
                hunt->began_plus_1 = hunt->versions[j].active_from_epoch + 1;
        }
    }
}

/* ACTIVATE and CANCEL apply only to the undecided version. */
static enum status apply_decision(struct system_state *state, const struct record *record,
                                  struct system_change *change)
{
    change->hunt = record->hunt;
    change->version = record->version;
    if (record->hunt >= state->hunt_count)
        return STATUS_INVALID;
    struct hunt *hunt = state->hunts[record->hunt];
    if (hunt_undecided(hunt) == NULL || hunt->newest != record->version)
        return STATUS_INVALID;
    struct hunt_version *version = &hunt->versions[hunt->version_count - 1];
    if (record->kind == RECORD_ACTIVATE) {
        const struct hunt_version *before = hunt_newest_active(hunt);
        if (before != NULL)
            definition_retire(before->definition, version->definition, &hunt->names);
        version->state = VERSION_ACTIVE;
        version->active_from_epoch = record->epoch;
        hunt_command_activated(state, hunt, version);
        hunt_quota_begin(state, hunt);
    } else {
        version->state = VERSION_CANCELLED;
    }
    return STATUS_OK;
}

/* The new level is the record's version, which the caller has already stored. Exclusion is
 * permanent, so the record carries the full list of excluded members. */
static bool apply_level(struct system_state *state, const struct record *record, uint32_t before)
{
    struct reader reader;
    struct left_out left_out;
    reader_init(&reader, record->body, record->body_bytes);
    if (!state->founded || record->rules <= before || !left_out_decode(&left_out, &reader) ||
        !reader_done(&reader))
        return false;
    state->left_out = left_out;
    return true;
}

void system_state_apply(struct system_state *state, const void *data, size_t size,
                        struct system_change *ret_change)
{
    struct record record;
    *ret_change = (struct system_change){.status = STATUS_INVALID};
    if (record_decode(&record, data, size) != STATUS_OK)
        return;

    ret_change->kind = record.kind;
    const uint32_t rules_before = state->rules;
    if (record.rules > state->rules)
        state->rules = record.rules;
    switch (record.kind) {
    case RECORD_FOUND:
        ret_change->status = apply_found(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_MEMBER:
        ret_change->status = apply_member(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_JOIN:
        ret_change->status = apply_join(state, &record);
        break;
    case RECORD_PLACE:
        ret_change->status = apply_place(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_LEAVE:
        ret_change->status = apply_leave(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_GONE:
        ret_change->status = apply_gone(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_LEAD:
        ret_change->status = apply_lead(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_MEMBER_STATE:
        ret_change->status = apply_member_state(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_BACKUP:
        ret_change->status = apply_backup(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_SECRET:
        ret_change->status = apply_secret(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_SETTINGS:
        ret_change->status = apply_settings(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_JOIN_QUOTA:
        ret_change->status = hunt_quota_apply(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_JOIN_COUNTS:
        ret_change->status = hunt_quota_apply_counts(state, &record) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_LEVEL:
        ret_change->status = apply_level(state, &record, rules_before) ? STATUS_OK : STATUS_INVALID;
        break;
    case RECORD_DEFINE:
        ret_change->status = apply_define(state, &record, ret_change);
        break;
    case RECORD_PAUSE:
    case RECORD_RESUME:
    case RECORD_MESSAGE:
    case RECORD_DELETE:
    case RECORD_FREE:
    case RECORD_FILE:
    case RECORD_FILE_DELETE:
    case RECORD_ORGANISER:
        ret_change->status = hunt_command_apply(state, &record, ret_change);
        break;
    case RECORD_ACTIVATE:
    case RECORD_CANCEL:
        ret_change->status = apply_decision(state, &record, ret_change);
        break;
    default:
        return;
    }
    hunts_note_began(state);
    /* Digests are public, so the secret must not affect them. */
    if (ret_change->status != STATUS_OK || record.kind == RECORD_SECRET)
        return;
    state->digest = record.kind == RECORD_FILE ? hunt_files_digest(state->digest, &record)
                                               : hash_chain(state->digest, data, size);
}

const uint8_t *system_state_secret(const struct system_state *state)
{
    return state->has_secret ? state->secret : NULL;
}

uint64_t system_state_backed_up(const struct system_state *state)
{
    return state->backed_up;
}

uint64_t system_state_digest(const struct system_state *state)
{
    return state->digest;
}
