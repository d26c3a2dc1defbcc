/* tests/unit/cluster/system/test_system_state.c -- The system group's state machine: members,
 * settings and hunt versions. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "cluster/hunt/route_starts.h"
#include "cluster/system/system_recover.h"
#include "cluster/system/system_snapshot.h"
#include "cluster/system/system_state.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"

static const struct settings settings = {
    .cluster_id = 77,
    .first_epoch = 179000000,
    .ranges = 16,
    .founding_replicas = 3,
    .epoch_ms = 10000,
    .replace_after_ms = 30000,
    .players_max = 1000,
};

static struct member member_of(uint64_t id, uint64_t boot)
{
    struct member member = {.id = id, .boot = boot};
    char name[8];
    const int length = snprintf(name, sizeof name, "n%u", (unsigned)(id % 1000));
    assert_int_equal(name_set(&member.name, name, (size_t)length), STATUS_OK);
    (void)snprintf(member.http, sizeof member.http, "10.0.0.%u:80", (unsigned)(id % 250));
    (void)snprintf(member.peer, sizeof member.peer, "tcp://10.0.0.%u:90", (unsigned)(id % 250));
    return member;
}

static struct system_change apply_bytes(struct system_state *state, const void *data, size_t size)
{
    uint8_t *copy = malloc(size > 0 ? size : 1);
    assert_non_null(copy);
    if (size > 0)
        memcpy(copy, data, size);
    struct system_change change;
    memset(&change, 0xee, sizeof change);
    system_state_apply(state, copy, size, &change);
    free(copy);
    return change;
}

static struct system_change apply(struct system_state *state, const struct record *record)
{
    const struct log_entry entry = sample_entry(record, 1);
    const struct system_change change = apply_bytes(state, entry.data, entry.bytes);
    sample_entry_free(&entry);
    return change;
}

static size_t encode_found(uint8_t body[FOUND_BYTES_MAX], uint32_t members)
{
    struct member list[NODES_MAX];
    for (uint32_t i = 0; i < members; i++)
        list[i] = member_of(100 + i, 5);
    struct writer writer;
    writer_init(&writer, body, FOUND_BYTES_MAX);
    found_encode(&settings, list, members, &writer);
    assert_true(writer_ok(&writer));
    return writer.used;
}

static enum status apply_found(struct system_state *state, uint32_t members)
{
    uint8_t *body = malloc(FOUND_BYTES_MAX);
    assert_non_null(body);
    const struct record record = {
        .kind = RECORD_FOUND, .body = body, .body_bytes = encode_found(body, members)};
    const struct system_change change = apply(state, &record);
    free(body);
    assert_int_equal(change.kind, RECORD_FOUND);
    return change.status;
}

static struct system_state *founded(void)
{
    struct system_state *state = system_state_new();
    assert_non_null(state);
    assert_int_equal(apply_found(state, 3), STATUS_OK);
    return state;
}

static enum status apply_member_as(struct system_state *state, enum record_kind kind,
                                   const struct member *member)
{
    uint8_t body[MEMBER_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_encode(member, &writer);
    assert_true(writer_ok(&writer));
    const struct record record = {.kind = kind, .body = body, .body_bytes = writer.used};
    return apply(state, &record).status;
}

static enum status apply_member(struct system_state *state, const struct member *member)
{
    return apply_member_as(state, RECORD_MEMBER, member);
}

/* A hunt with these treasures, by name: "a b c". */
static struct definition *hunt_of(const char *name, const char *treasures)
{
    uint16_t count = 0;
    for (const char *at = treasures; *at != '\0'; at++) {
        if (at == treasures || at[-1] == ' ')
            count++;
    }
    struct definition *definition = definition_new(count);
    assert_non_null(definition);
    definition->treasure_count = count;
    assert_int_equal(name_set(&definition->hunt, name, strlen(name)), STATUS_OK);
    for (uint16_t i = 0; i < count; i++) {
        const size_t length = strcspn(treasures, " ");
        struct treasure *treasure = &definition->treasures[i];
        assert_int_equal(name_set(&treasure->id, treasures, length), STATUS_OK);
        treasure->radius = 10;
        treasures += length + (treasures[length] == ' ');
    }
    return definition;
}

/* Frees the definition. */
static struct system_change define(struct system_state *state, struct definition *definition)
{
    const struct record record = sample_define(definition);
    const struct system_change change = apply(state, &record);
    definition_free(definition);
    assert_int_equal(change.kind, RECORD_DEFINE);
    return change;
}

static enum status decide(struct system_state *state, enum record_kind kind, uint16_t hunt,
                          uint32_t version)
{
    const struct record record = {
        .kind = kind,
        .hunt = hunt,
        .version = version,
        .epoch = kind == RECORD_ACTIVATE ? settings.first_epoch + version : 0,
    };
    return apply(state, &record).status;
}

static void define_and_activate(struct system_state *state, struct definition *definition)
{
    const struct system_change change = define(state, definition);
    assert_int_equal(change.status, STATUS_OK);
    assert_int_equal(decide(state, RECORD_ACTIVATE, change.hunt, change.version), STATUS_OK);
}

static uint16_t number_of(const struct system_state *state, uint16_t hunt, const char *treasure)
{
    const struct hunt *known = system_state_hunt(state, hunt);
    const struct hunt_version *newest = &known->versions[known->version_count - 1];
    for (uint16_t i = 0; i < newest->definition->treasure_count; i++) {
        if (strcmp(newest->definition->treasures[i].id.text, treasure) == 0)
            return newest->definition->treasures[i].number;
    }
    fail_msg("no treasure %s", treasure);
    return 0;
}

/* ---- The cluster. */

TEST(before_the_founding_nothing_is_known)
{
    struct system_state *system = system_state_new();
    assert_null(system_state_settings(system));
    assert_int_equal(system_state_members(system), 0);
    assert_int_equal(system_state_hunts(system), 0);
    assert_null(system_state_hunt(system, 0));
    assert_null(system_state_find_hunt(system, "harbour"));
    system_state_free(system);
}

TEST(a_cluster_is_founded_once)
{
    struct system_state *system = founded();
    const struct settings *known = system_state_settings(system);
    assert_non_null(known);
    assert_true(known->cluster_id == settings.cluster_id);
    assert_true(known->first_epoch == settings.first_epoch);
    assert_int_equal(known->ranges, settings.ranges);
    assert_int_equal(known->founding_replicas, settings.founding_replicas);
    assert_int_equal(known->epoch_ms, settings.epoch_ms);
    assert_int_equal(known->replace_after_ms, settings.replace_after_ms);
    assert_int_equal(known->players_max, settings.players_max);
    assert_int_equal(system_state_members(system), 3);
    assert_string_equal(system_state_find_member(system, 101)->http, "10.0.0.101:80");

    const uint64_t digest = system_state_digest(system);
    assert_int_equal(apply_found(system, 5), STATUS_INVALID);
    assert_int_equal(system_state_members(system), 3);
    assert_true(system_state_digest(system) == digest);
    system_state_free(system);
}

TEST(a_member_updates_its_address)
{
    struct system_state *system = founded();
    struct member member = member_of(101, 6);
    (void)snprintf(member.http, sizeof member.http, "192.168.0.1:8080");
    assert_int_equal(apply_member(system, &member), STATUS_OK);
    const struct member *known = system_state_find_member(system, 101);
    assert_true(known->boot == 6);
    assert_string_equal(known->http, "192.168.0.1:8080");
    assert_int_equal(system_state_members(system), 3);
    assert_int_equal(apply_member(system, &member), STATUS_OK);
    system_state_free(system);
}

TEST(a_member_record_of_an_older_boot_is_ignored)
{
    struct system_state *system = founded();
    struct member member = member_of(101, 4);
    const uint64_t digest = system_state_digest(system);
    assert_int_equal(apply_member(system, &member), STATUS_INVALID);
    assert_true(system_state_find_member(system, 101)->boot == 5);
    member.id = 999;
    member.boot = 9;
    assert_int_equal(apply_member(system, &member), STATUS_INVALID);
    assert_null(system_state_find_member(system, 999));
    assert_true(system_state_digest(system) == digest);
    system_state_free(system);
}

TEST(a_member_record_with_trailing_bytes_is_ignored)
{
    struct system_state *system = founded();
    const struct member member = member_of(101, 9);
    uint8_t body[MEMBER_BYTES_MAX + 1] = {0};
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_encode(&member, &writer);
    const struct record record = {
        .kind = RECORD_MEMBER, .body = body, .body_bytes = writer.used + 1};
    assert_int_equal(apply(system, &record).status, STATUS_INVALID);
    assert_true(system_state_find_member(system, 101)->boot == 5);
    system_state_free(system);
}

/* ---- Hunts. */

TEST(versions_are_numbered_from_one_in_each_hunt)
{
    struct system_state *system = founded();
    for (uint32_t version = 1; version <= 3; version++) {
        const struct system_change harbour = define(system, hunt_of("harbour", "gate"));
        const struct system_change castle = define(system, hunt_of("castle", "gate"));
        assert_int_equal(harbour.status, STATUS_OK);
        assert_int_equal(harbour.hunt, 0);
        assert_int_equal(harbour.version, version);
        assert_int_equal(castle.hunt, 1);
        assert_int_equal(castle.version, version);
        assert_int_equal(decide(system, RECORD_ACTIVATE, 0, version), STATUS_OK);
        assert_int_equal(decide(system, RECORD_CANCEL, 1, version), STATUS_OK);
    }
    const struct hunt *harbour = system_state_find_hunt(system, "harbour");
    assert_ptr_equal(harbour, system_state_hunt(system, 0));
    assert_int_equal(harbour->newest, 3);
    assert_int_equal(hunt_newest_active(harbour)->version, 3);
    assert_null(hunt_newest_active(system_state_find_hunt(system, "castle")));
    system_state_free(system);
}

TEST(while_a_version_is_undecided_another_is_a_conflict)
{
    struct system_state *system = founded();
    assert_int_equal(define(system, hunt_of("harbour", "gate")).status, STATUS_OK);
    assert_int_equal(hunt_undecided(system_state_hunt(system, 0))->version, 1);
    const uint64_t digest = system_state_digest(system);
    assert_int_equal(define(system, hunt_of("harbour", "gate tower")).status, STATUS_CONFLICT);
    assert_true(system_state_digest(system) == digest);
    assert_int_equal(system_state_hunt(system, 0)->newest, 1);
    assert_int_equal(define(system, hunt_of("castle", "gate")).status, STATUS_OK);
    assert_int_equal(decide(system, RECORD_CANCEL, 0, 1), STATUS_OK);
    assert_null(hunt_undecided(system_state_hunt(system, 0)));
    assert_int_equal(define(system, hunt_of("harbour", "gate tower")).version, 2);
    system_state_free(system);
}

TEST(only_the_undecided_version_is_decided_and_once)
{
    struct system_state *system = founded();
    assert_int_equal(decide(system, RECORD_ACTIVATE, 0, 1), STATUS_INVALID);
    define_and_activate(system, hunt_of("harbour", "gate"));
    assert_int_equal(decide(system, RECORD_ACTIVATE, 0, 1), STATUS_INVALID);
    assert_int_equal(decide(system, RECORD_CANCEL, 0, 1), STATUS_INVALID);
    assert_int_equal(define(system, hunt_of("harbour", "gate")).status, STATUS_OK);
    const uint64_t digest = system_state_digest(system);
    const struct {
        uint16_t hunt;
        uint32_t version;
    } wrong[] = {{0, 0}, {0, 1}, {0, 3}, {0, UINT32_MAX}, {1, 2}, {HUNTS_MAX, 2}, {UINT16_MAX, 2}};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_int_equal(decide(system, RECORD_ACTIVATE, wrong[i].hunt, wrong[i].version),
                         STATUS_INVALID);
        assert_int_equal(decide(system, RECORD_CANCEL, wrong[i].hunt, wrong[i].version),
                         STATUS_INVALID);
    }
    assert_true(system_state_digest(system) == digest);
    assert_int_equal(decide(system, RECORD_CANCEL, 0, 2), STATUS_OK);
    assert_int_equal(hunt_newest_active(system_state_hunt(system, 0))->version, 1);
    system_state_free(system);
}

/* Returns the version active in an epoch, or NULL. */
TEST(the_version_of_an_epoch_is_the_newest_active_by_then)
{
    struct system_state *system = founded();
    for (int i = 0; i < 3; i++)
        define_and_activate(system, hunt_of("harbour", "gate"));
    const struct hunt *hunt = system_state_hunt(system, 0);
    assert_null(hunt_active_in(hunt, settings.first_epoch));
    for (uint32_t version = 1; version <= 3; version++)
        assert_int_equal(hunt_active_in(hunt, settings.first_epoch + version)->version, version);
    assert_int_equal(hunt_active_in(hunt, UINT64_MAX)->version, 3);
    system_state_free(system);
}

TEST(a_version_may_not_change_the_plane_or_what_is_limited)
{
    struct system_state *system = founded();
    define_and_activate(system, hunt_of("harbour", "gate tower"));
    struct definition *geo = hunt_of("harbour", "gate tower");
    geo->plane = PLANE_GEO;
    assert_int_equal(define(system, geo).status, STATUS_INVALID);
    struct definition *limited = hunt_of("harbour", "gate tower");
    limited->treasures[1].supply = 3;
    assert_int_equal(define(system, limited).status, STATUS_INVALID);
    assert_int_equal(define(system, hunt_of("harbour", "gate tower cellar")).version, 2);
    system_state_free(system);
}

TEST(a_treasure_keeps_its_number_and_a_removed_one_does_not_come_back)
{
    struct system_state *system = founded();
    define_and_activate(system, hunt_of("harbour", "gate tower"));
    assert_int_equal(number_of(system, 0, "tower"), 1);
    define_and_activate(system, hunt_of("harbour", "cellar tower"));
    assert_int_equal(number_of(system, 0, "tower"), 1);
    assert_int_equal(number_of(system, 0, "cellar"), 2);
    assert_int_equal(define(system, hunt_of("harbour", "gate")).status, STATUS_INVALID);
    assert_int_equal(define(system, hunt_of("harbour", "well")).status, STATUS_OK);
    assert_int_equal(number_of(system, 0, "well"), 3);
    system_state_free(system);
}

TEST(ids_of_a_cancelled_version_may_be_used_again)
{
    struct system_state *system = founded();
    define_and_activate(system, hunt_of("harbour", "gate"));
    const struct system_change cancelled = define(system, hunt_of("harbour", "gate tower"));
    assert_int_equal(number_of(system, 0, "tower"), 1);
    assert_int_equal(decide(system, RECORD_CANCEL, 0, cancelled.version), STATUS_OK);
    /* It may even become limited, since it was never active. */
    struct definition *again = hunt_of("harbour", "gate tower");
    again->treasures[1].supply = 2;
    assert_int_equal(define(system, again).status, STATUS_OK);
    assert_int_equal(number_of(system, 0, "tower"), 1);
    system_state_free(system);
}

TEST(the_number_of_hunts_is_limited)
{
    struct system_state *system = founded();
    char name[16];
    for (unsigned i = 0; i < HUNTS_MAX; i++) {
        (void)snprintf(name, sizeof name, "hunt-%u", i);
        const struct system_change change = define(system, hunt_of(name, "gate"));
        assert_int_equal(change.status, STATUS_OK);
        assert_int_equal(change.hunt, i);
    }
    const uint64_t digest = system_state_digest(system);
    assert_int_equal(define(system, hunt_of("one-more", "gate")).status, STATUS_FULL);
    assert_null(system_state_find_hunt(system, "one-more"));
    assert_int_equal(system_state_hunts(system), HUNTS_MAX);
    assert_true(system_state_digest(system) == digest);
    assert_int_equal(decide(system, RECORD_CANCEL, 3, 1), STATUS_OK);
    assert_int_equal(define(system, hunt_of("hunt-3", "gate")).version, 2);
    system_state_free(system);
}

static struct definition *numbered_hunt(unsigned first)
{
    struct definition *definition = definition_new(TREASURES_MAX);
    assert_non_null(definition);
    definition->treasure_count = TREASURES_MAX;
    assert_int_equal(name_set(&definition->hunt, "harbour", 7), STATUS_OK);
    for (unsigned i = 0; i < TREASURES_MAX; i++) {
        char id[16];
        const int length = snprintf(id, sizeof id, "t%u", first + i);
        assert_int_equal(name_set(&definition->treasures[i].id, id, (size_t)length), STATUS_OK);
        definition->treasures[i].radius = 10;
    }
    return definition;
}

TEST(a_hunts_treasure_numbers_are_limited)
{
    struct system_state *system = founded();
    for (unsigned i = 0; i < TREASURE_NUMBERS_MAX / TREASURES_MAX; i++) {
        const struct system_change change = define(system, numbered_hunt(i * TREASURES_MAX));
        assert_int_equal(change.status, STATUS_OK);
        assert_int_equal(decide(system, RECORD_CANCEL, 0, change.version), STATUS_OK);
    }
    assert_int_equal(define(system, hunt_of("harbour", "one-more")).status, STATUS_FULL);
    assert_int_equal(define(system, numbered_hunt(TREASURES_MAX)).status, STATUS_OK);
    system_state_free(system);
}

TEST(the_newest_sixteen_versions_are_kept)
{
    struct system_state *system = founded();
    for (int i = 0; i < HUNT_VERSIONS_KEPT + 4; i++)
        define_and_activate(system, hunt_of("harbour", "gate"));
    const struct hunt *hunt = system_state_hunt(system, 0);
    assert_int_equal(hunt->version_count, HUNT_VERSIONS_KEPT);
    assert_int_equal(hunt->newest, HUNT_VERSIONS_KEPT + 4);
    assert_null(hunt_version(hunt, 4));
    assert_non_null(hunt_version(hunt, 5));
    assert_non_null(hunt_version(hunt, 5)->definition);
    assert_int_equal(hunt_newest_active(hunt)->version, HUNT_VERSIONS_KEPT + 4);
    system_state_free(system);
}

/* While a range lacks a quorum, every PUT is cancelled. The active version must survive that. */
TEST(the_active_version_outlives_any_number_of_cancelled_ones)
{
    struct system_state *system = founded();
    define_and_activate(system, hunt_of("harbour", "gate tower"));
    for (int i = 0; i < 2 * HUNT_VERSIONS_KEPT; i++) {
        const struct system_change change = define(system, hunt_of("harbour", "gate tower"));
        assert_int_equal(change.status, STATUS_OK);
        assert_int_equal(decide(system, RECORD_CANCEL, 0, change.version), STATUS_OK);
    }
    const struct hunt *hunt = system_state_hunt(system, 0);
    assert_non_null(hunt_newest_active(hunt));
    assert_int_equal(hunt_newest_active(hunt)->version, 1);
    assert_int_equal(hunt_newest_active(hunt)->definition->treasure_count, 2);
    assert_int_equal(hunt_active_in(hunt, UINT64_MAX)->version, 1);
    assert_int_equal(hunt_version(hunt, 1)->version, 1);
    struct definition *geo = hunt_of("harbour", "gate tower");
    geo->plane = PLANE_GEO;
    assert_int_equal(define(system, geo).status, STATUS_INVALID);
    system_state_free(system);
}

TEST(a_definition_that_does_not_decode_is_ignored)
{
    struct system_state *system = founded();
    const uint64_t digest = system_state_digest(system);
    const uint8_t text[16] = "not a hunt";
    const struct record record = {.kind = RECORD_DEFINE, .body = text, .body_bytes = sizeof text};
    assert_int_equal(apply(system, &record).status, STATUS_INVALID);
    assert_int_equal(apply_bytes(system, text, 0).status, STATUS_INVALID);
    assert_int_equal(apply_bytes(system, text, sizeof text).status, STATUS_INVALID);
    const struct record foreign = {.kind = RECORD_CLOSE, .epoch = 1};
    assert_int_equal(apply(system, &foreign).status, STATUS_INVALID);
    assert_int_equal(system_state_hunts(system), 0);
    assert_true(system_state_digest(system) == digest);
    system_state_free(system);
}

/* ---- Codecs. */

TEST(settings_have_limits)
{
    assert_true(settings_valid(&settings));
    struct settings at[] = {settings, settings, settings, settings, settings, settings};
    at[0].ranges = RANGES_MAX;
    at[1].epoch_ms = EPOCH_MS_MIN;
    at[2].epoch_ms = EPOCH_MS_MAX;
    at[3].founding_replicas = REPLICAS_MAX;
    at[4].players_max = PLAYERS_MAX_LIMIT;
    at[5].ranges = 1;
    for (size_t i = 0; i < sizeof at / sizeof at[0]; i++)
        assert_true(settings_valid(&at[i]));
    struct settings past[] = {settings, settings, settings, settings, settings,
                              settings, settings, settings, settings};
    past[0].ranges = RANGES_MAX + 1;
    past[1].ranges = 0;
    past[2].epoch_ms = EPOCH_MS_MIN - 1;
    past[3].epoch_ms = EPOCH_MS_MAX + 1;
    past[4].founding_replicas = REPLICAS_MAX + 2;
    past[5].founding_replicas = 2;
    past[6].players_max = 0;
    past[7].players_max = PLAYERS_MAX_LIMIT + 1;
    past[8].cluster_id = 0;
    for (size_t i = 0; i < sizeof past / sizeof past[0]; i++)
        assert_false(settings_valid(&past[i]));
}

static bool decode_found(const uint8_t *data, size_t size, uint8_t *ret_again, size_t *ret_bytes)
{
    uint8_t *copy = malloc(size > 0 ? size : 1);
    assert_non_null(copy);
    memcpy(copy, data, size);
    struct settings decoded;
    struct member *members = calloc(NODES_MAX, sizeof *members);
    assert_non_null(members);
    uint32_t count;
    struct reader reader;
    reader_init(&reader, copy, size);
    const bool ok = found_decode(&decoded, members, &count, &reader) && reader_done(&reader);
    if (ok) {
        struct writer writer;
        writer_init(&writer, ret_again, FOUND_BYTES_MAX);
        found_encode(&decoded, members, count, &writer);
        assert_true(writer_ok(&writer));
        *ret_bytes = writer.used;
    }
    free(members);
    free(copy);
    return ok;
}

TEST(a_truncated_or_extended_founding_is_rejected)
{
    static uint8_t body[FOUND_BYTES_MAX + 1], again[FOUND_BYTES_MAX];
    const size_t bytes = encode_found(body, 3);
    size_t written = 0;
    assert_true(decode_found(body, bytes, again, &written));
    assert_int_equal(written, bytes);
    assert_memory_equal(again, body, bytes);
    for (size_t size = 0; size < bytes; size++)
        assert_false(decode_found(body, size, again, &written));
    body[bytes] = 0;
    assert_false(decode_found(body, bytes + 1, again, &written));
}

TEST(a_changed_founding_is_canonical_or_rejected)
{
    static uint8_t body[FOUND_BYTES_MAX], again[FOUND_BYTES_MAX];
    struct rng rng;
    rng_init(&rng, 5);
    uint32_t decoded = 0;
    for (int round = 0; round < 20000; round++) {
        const size_t bytes = encode_found(body, 2);
        body[rng_below(&rng, bytes)] ^= (uint8_t)rng_between(&rng, 1, 255);
        size_t written = 0;
        if (!decode_found(body, bytes, again, &written))
            continue;
        decoded++;
        assert_int_equal(written, bytes);
        assert_memory_equal(again, body, bytes);
    }
    assert_true(decoded > 1000);
}

TEST(the_longest_member_fits_and_a_truncated_one_is_rejected)
{
    struct member member = member_of(7, 1);
    memset(member.name.text, 'n', NAME_LENGTH_MAX);
    memset(member.http, 'h', ADDRESS_LENGTH_MAX);
    memset(member.peer, 'p', ADDRESS_LENGTH_MAX);
    member.http[ADDRESS_LENGTH_MAX] = '\0';
    member.peer[ADDRESS_LENGTH_MAX] = '\0';
    uint8_t body[MEMBER_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_encode(&member, &writer);
    assert_true(writer_ok(&writer));
    assert_int_equal(writer.used, MEMBER_BYTES_MAX);

    struct member read;
    struct reader reader;
    for (size_t size = 0; size < sizeof body; size++) {
        reader_init(&reader, body, size);
        assert_false(member_decode(&read, &reader));
    }
    reader_init(&reader, body, sizeof body);
    assert_true(member_decode(&read, &reader));
    assert_true(reader_done(&reader));
    assert_string_equal(read.peer, member.peer);
    body[20] = 0; /* inside the name */
    reader_init(&reader, body, sizeof body);
    assert_false(member_decode(&read, &reader));
}

TEST(a_member_needs_an_id_and_a_name)
{
    struct member member = member_of(7, 1);
    uint8_t body[MEMBER_BYTES_MAX];
    struct member read;
    for (int wrong = 0; wrong < 2; wrong++) {
        member.id = wrong == 0 ? 0 : 7;
        member.name.text[0] = wrong == 1 ? '\0' : 'n';
        struct writer writer;
        writer_init(&writer, body, sizeof body);
        member_encode(&member, &writer);
        struct reader reader;
        reader_init(&reader, body, writer.used);
        assert_false(member_decode(&read, &reader));
    }
}

TEST(two_replicas_of_one_log_have_the_same_digest)
{
    struct system_state *systems[2] = {founded(), founded()};
    struct rng rng;
    rng_init(&rng, 9);
    for (int round = 0; round < 600; round++) {
        char name[8];
        (void)snprintf(name, sizeof name, "h%u", (unsigned)rng_below(&rng, 4));
        const uint64_t dice = rng_below(&rng, 10);
        const uint16_t hunt = (uint16_t)rng_below(&rng, 5);
        const struct hunt *known = system_state_hunt(systems[0], hunt);
        const uint32_t version = known != NULL ? known->newest : 1;
        for (int i = 0; i < 2; i++) {
            if (dice < 5)
                (void)define(systems[i], hunt_of(name, dice < 3 ? "a b" : "b c"));
            else
                (void)decide(systems[i], dice < 8 ? RECORD_ACTIVATE : RECORD_CANCEL, hunt, version);
        }
        assert_true(system_state_digest(systems[0]) == system_state_digest(systems[1]));
    }
    system_state_free(systems[0]);
    system_state_free(systems[1]);
}

/* --- The level -------------------------------------------------------------------------------- */

static enum status apply_level(struct system_state *state, uint32_t level,
                               const struct left_out *left_out)
{
    uint8_t body[LEFT_OUT_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    left_out_encode(left_out, &writer);
    const struct record record = {
        .kind = RECORD_LEVEL, .level = level, .body = body, .body_bytes = writer.used};
    return apply(state, &record).status;
}

TEST(a_level_rises_once_and_records_the_members_left_out)
{
    struct system_state *system = founded();
    const struct left_out nobody = {0}, one = {.count = 1, .list = {101}};
    assert_int_equal(system_state_level(system), 1);
    assert_int_equal(apply_level(system, 2, &one), STATUS_OK);
    assert_int_equal(system_state_level(system), 2);
    assert_true(system_state_left_out(system, 101));
    assert_false(system_state_left_out(system, 100));
    /* Two leaders may both log it; the first wins. */
    assert_int_equal(apply_level(system, 2, &nobody), STATUS_INVALID);
    assert_true(system_state_left_out(system, 101));
    /* A record from a leader that has not seen the new level does not lower it. */
    const struct member moved = member_of(100, 6);
    assert_int_equal(apply_member(system, &moved), STATUS_OK);
    assert_int_equal(system_state_level(system), 2);
    system_state_free(system);
}

TEST(a_malformed_list_of_members_left_out_is_ignored)
{
    static const struct left_out lists[] = {
        {.count = 2, .list = {101, 101}},
        {.count = 2, .list = {102, 101}},
        {.count = 1, .list = {0}},
    };
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        struct system_state *system = founded();
        assert_int_equal(apply_level(system, 2, &lists[i]), STATUS_INVALID);
        assert_false(system_state_left_out(system, 101));
        system_state_free(system);
    }
}

static const struct group_base base = {
    .index = 9,
    .term = 2,
    .replicas_index = 1,
    .replicas = {.count = 1, .list = {{.number = 1, .node = 100, .role = REPLICA_VOTER}}}};

static struct snapshot_writer *begin_snapshot(struct system_state *system)
{
    struct snapshot_writer *writer;
    assert_int_equal(system_snapshot_begin(system, UINT32_MAX, &base, &writer), STATUS_OK);
    return writer;
}

/* Writes the snapshot and restores it. Returns the total size of its chunks. */
static size_t finish_and_read(struct system_state *system, struct snapshot_writer *writer,
                              struct system_state **ret_again)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    struct system_restore *restore = system_restore_new(UINT32_MAX);
    assert_non_null(restore);
    size_t all = 0;
    for (uint32_t bytes = snapshot_next(writer, chunk); bytes > 0;
         bytes = snapshot_next(writer, chunk)) {
        struct snapshot_item item;
        assert_int_equal(snapshot_read_chunk(&reader, chunk, bytes, &item), STATUS_OK);
        if (item.whole)
            assert_int_equal(system_restore_item(restore, &item), STATUS_OK);
        all += bytes;
    }
    system_snapshot_end(system, writer);
    struct group_base again;
    *ret_again = system_restore_finish(restore, &again);
    assert_int_equal(again.index, base.index);
    system_restore_free(restore);
    snapshot_reader_fini(&reader);
    return all;
}

static size_t write_and_read(struct system_state *system, struct system_state **ret_again)
{
    return finish_and_read(system, begin_snapshot(system), ret_again);
}

/* --- Placement -------------------------------------------------------------------------------- */

static enum status apply_move(struct system_state *state, enum record_kind kind, uint32_t group,
                              uint64_t what)
{
    uint8_t body[REPLICA_RECORD_BYTES];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    replica_record_encode(group, what, &writer);
    const struct record record = {
        .kind = kind, .level = 3, .body = body, .body_bytes = writer.used};
    return apply(state, &record).status;
}

TEST(a_replica_leaves_and_is_gone)
{
    struct system_state *system = founded(), *again;
    const struct placement *placement = system_state_placement(system);
    const uint64_t first = placement->groups[0].list[0].number;
    const struct member member = member_of(555, 1);
    const uint64_t next = placement->next_number;
    assert_int_equal(apply_member_as(system, RECORD_JOIN, &member), STATUS_OK);
    if (placement->groups[0].count == 1) /* the only replica cannot leave */
        assert_int_equal(apply_move(system, RECORD_LEAVE, 0, first), STATUS_INVALID);
    assert_int_equal(apply_move(system, RECORD_ADD_REPLICA, 0, 555), STATUS_OK);
    assert_int_equal(apply_move(system, RECORD_ADD_REPLICA, 0, 555), STATUS_INVALID);
    assert_int_equal(apply_move(system, RECORD_LEAVE, 1, first), STATUS_INVALID);
    assert_int_equal(apply_move(system, RECORD_LEAVE, 0, first), STATUS_OK);
    assert_int_equal(apply_move(system, RECORD_LEAVE, 0, first), STATUS_INVALID);

    (void)write_and_read(system, &again);
    assert_true(placement_replica(system_state_placement(again), 0, first)->leaving);
    struct system_state *both[] = {system, again};
    for (size_t i = 0; i < 2; i++) {
        placement = system_state_placement(both[i]);
        assert_int_equal(apply_move(both[i], RECORD_GONE, 0, first), STATUS_OK);
        assert_int_equal(apply_move(both[i], RECORD_GONE, 0, first), STATUS_INVALID);
        assert_null(placement_replica(placement, 0, first));
        assert_true(placement_was_allocated(placement, first));
        assert_true(placement->next_number == next + 1);
    }
    assert_true(system_state_digest(system) == system_state_digest(again));
    system_state_free(system);
    system_state_free(again);
}

/* Its directory may hold the last copy of a range. */
TEST(a_removed_member_can_begin_a_new_cluster)
{
    struct system_state *system = founded();
    const struct member member = member_of(101, 6);
    uint8_t body[MEMBER_STATE_BYTES];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_state_encode(member.id, MEMBER_STATE_REMOVED, &writer);
    const struct record record = {
        .kind = RECORD_MEMBER_STATE, .level = 3, .body = body, .body_bytes = writer.used};
    assert_int_equal(apply(system, &record).status, STATUS_OK);
    assert_true(system_state_left_out(system, member.id));
    system_recover_bootstrap(system, &settings, &member, 0);
    assert_false(system_state_left_out(system, member.id));
    system_state_free(system);
}

TEST(a_members_public_address_survives_a_snapshot)
{
    struct system_state *system = founded(), *again;
    const struct left_out nobody = {0};
    struct member member = member_of(555, 1);
    memset(member.public, 'p', ADDRESS_LENGTH_MAX);
    assert_int_equal(apply_level(system, 3, &nobody), STATUS_OK);
    assert_int_equal(apply_level(system, 4, &nobody), STATUS_OK);
    uint8_t body[MEMBER_BYTES_MAX + ZONE_BYTES_MAX + PUBLIC_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_encode(&member, &writer);
    zone_encode(&member.zone, &writer);
    public_encode(&member, &writer);
    assert_true(writer_ok(&writer));
    struct record record = {
        .kind = RECORD_JOIN, .level = 4, .body = body, .body_bytes = writer.used - 1};
    assert_int_equal(apply(system, &record).status, STATUS_INVALID);
    record.body_bytes++;
    assert_int_equal(apply(system, &record).status, STATUS_OK);
    (void)write_and_read(system, &again);
    assert_string_equal(system_state_find_member(again, 555)->public, member.public);
    assert_string_equal(system_state_find_member(again, 100)->public, "");
    system_state_free(system);
    system_state_free(again);
}

TEST(the_newest_backup_is_known_and_in_the_snapshot)
{
    struct system_state *system = founded(), *again;
    struct record backup = {.kind = RECORD_BACKUP, .level = 3, .epoch = 1000};
    assert_true(system_state_backed_up(system) == 0);
    assert_int_equal(apply(system, &backup).status, STATUS_OK);
    backup.epoch = 900; /* an older backup finished later */
    assert_int_equal(apply(system, &backup).status, STATUS_OK);
    assert_true(system_state_backed_up(system) == 1000);
    (void)write_and_read(system, &again);
    assert_true(system_state_backed_up(again) == 1000);
    system_state_free(again);
    system_state_free(system);
}

static void command(struct system_state *system, enum record_kind kind, const char *body)
{
    const struct hunt *hunt = system_state_hunt(system, 0);
    const uint64_t epoch = settings.first_epoch + 10 * (uint64_t)hunt->newest;
    const struct record record = {.kind = kind,
                                  .level = LEVEL_NEWEST,
                                  .stamp = epoch_start(epoch - 1, settings.epoch_ms),
                                  .version = hunt->newest,
                                  .epoch = epoch,
                                  .body = (const uint8_t *)body,
                                  .body_bytes = strlen(body)};
    assert_int_equal(apply(system, &record).status, STATUS_OK);
}

static void assert_same_version(const struct hunt_version *a, const struct hunt_version *b)
{
    assert_int_equal(a->version, b->version);
    assert_int_equal(a->state, b->state);
    assert_int_equal(a->active_from_epoch, b->active_from_epoch);
    assert_int_equal(a->amendment.base, b->amendment.base);
    assert_int_equal(a->amendment.resumes, b->amendment.resumes);
    assert_int_equal(a->amendment.paused_at_ms, b->amendment.paused_at_ms);
    assert_int_equal(a->amendment.ends, b->amendment.ends);
    assert_int_equal(a->resumed, b->resumed);
    assert_int_equal(a->confirmed_from, b->confirmed_from);
}

/* The state's digest is that of its log, and would not show a field that a snapshot loses. */
static void assert_hunt_is_restored(struct system_state *system)
{
    struct system_state *again;
    (void)write_and_read(system, &again);
    const struct hunt *a = system_state_hunt(system, 0), *b = system_state_hunt(again, 0);
    assert_int_equal(a->pause.number, b->pause.number);
    assert_int_equal(a->pause.may_lapse, b->pause.may_lapse);
    assert_int_equal(a->pause.since_us, b->pause.since_us);
    assert_int_equal(a->pause.until_epoch, b->pause.until_epoch);
    assert_string_equal(a->message, b->message);
    assert_int_equal(a->began_plus_1, b->began_plus_1);
    assert_int_equal(a->ended_from, b->ended_from);
    assert_int_equal(a->deleted_in, b->deleted_in);
    assert_memory_equal(a->first_epochs, b->first_epochs, sizeof a->first_epochs);
    assert_int_equal(a->version_count, b->version_count);
    for (uint32_t i = 0; i < a->version_count; i++)
        assert_same_version(&a->versions[i], &b->versions[i]);
    system_state_free(again);
}

TEST(a_hunts_pause_and_rollouts_are_in_the_snapshot_at_each_step)
{
    static const struct {
        enum record_kind kind;
        const char *body;
    } steps[] = {{RECORD_ACTIVATE, ""}, {RECORD_CONFIRM, ""},  {RECORD_MESSAGE, "Rain"},
                 {RECORD_PAUSE, ""},    {RECORD_RESUME, "\1"}, {RECORD_ACTIVATE, ""},
                 {RECORD_DELETE, ""},   {RECORD_ACTIVATE, ""}};
    struct system_state *system = founded();
    assert_int_equal(apply_level(system, LEVEL_NEWEST, &(struct left_out){0}), STATUS_OK);
    assert_int_equal(define(system, hunt_of("harbour", "a b")).status, STATUS_OK);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        command(system, steps[i].kind, steps[i].body);
        assert_hunt_is_restored(system);
    }
    const struct hunt *hunt = system_state_hunt(system, 0);
    assert_int_equal(hunt->versions[1].resumed, 1);
    assert_true(hunt->first_epochs[1] != 0 && hunt->deleted_in != 0);
    system_state_free(system);
}

static enum status lapse(struct system_state *system, uint8_t pause, uint32_t version)
{
    const uint8_t number[sizeof(uint32_t)] = {pause};
    const struct record record = {.kind = RECORD_LAPSE,
                                  .level = LEVEL_NEWEST,
                                  .version = version,
                                  .body = number,
                                  .body_bytes = sizeof number};
    return apply(system, &record).status;
}

TEST(a_lapse_ends_only_the_pause_that_it_names_and_only_under_the_newest_version)
{
    struct system_state *system = founded();
    assert_int_equal(apply_level(system, LEVEL_NEWEST, &(struct left_out){0}), STATUS_OK);
    assert_int_equal(define(system, hunt_of("harbour", "a b")).status, STATUS_OK);
    command(system, RECORD_ACTIVATE, "");
    const struct hunt *hunt = system_state_hunt(system, 0);
    assert_int_equal(lapse(system, 0, 1), STATUS_INVALID);
    command(system, RECORD_PAUSE, "");
    assert_int_equal(lapse(system, 1, 1), STATUS_OK);
    assert_false(hunt_paused(hunt, hunt->pause.since_us / 1000 / settings.epoch_ms));
    assert_int_equal(hunt->newest, 1);
    assert_hunt_is_restored(system);

    command(system, RECORD_PAUSE, "");
    assert_int_equal(lapse(system, 1, 1), STATUS_INVALID);
    assert_int_equal(define(system, hunt_of("harbour", "a b c")).status, STATUS_OK);
    assert_int_equal(lapse(system, 2, 1), STATUS_INVALID);
    command(system, RECORD_ACTIVATE, "");
    assert_int_equal(lapse(system, 2, 1), STATUS_INVALID);
    assert_int_equal(hunt->pause.until_epoch, RECORD_NO_EPOCH);
    assert_int_equal(hunt->versions[1].resumed, 1);
    system_state_free(system);
}

static const struct route_start starts[] = {{{{1}}, {"a"}}, {{{2}}, {"b"}}, {{{3}}, {"a"}}};

static struct definition *hunt_with_starts(void)
{
    struct definition *plain = hunt_of("harbour", "a b");
    struct name stations[] = {{"a"}, {"b"}};
    struct route_start own[3];
    struct definition routed = *plain;
    routed.route = (struct hunt_route){.order = ROUTE_ORDER_ROTATE,
                                       .ahead = 1,
                                       .station_count = 2,
                                       .stations = stations,
                                       .start_count = 3,
                                       .starts = memcpy(own, starts, sizeof own)};
    struct definition *definition = definition_copy(&routed);
    assert_non_null(definition);
    definition_free(plain);
    return definition;
}

static void hash_start(struct system_state *system, uint32_t i)
{
    const struct record record = {.kind = RECORD_HASH_START,
                                  .level = LEVEL_NEWEST,
                                  .player = route_starts_hashed_id(&starts[i].player)};
    assert_int_equal(apply(system, &record).status, STATUS_OK);
}

/* In both versions, exactly the first `hashed` starts have hashed ids. */
static void assert_hashed_starts(const struct system_state *system, uint32_t hashed)
{
    const struct hunt *hunt = system_state_hunt(system, 0);
    assert_int_equal(hunt->version_count, 2);
    for (uint32_t version = 0; version < 2; version++) {
        for (uint32_t i = 0; i < 3; i++) {
            const struct route_start *start =
                route_starts_find(&hunt->versions[version].definition->route, &starts[i].player);
            assert_non_null(start);
            assert_true(name_equal(&start->station, &starts[i].station));
            assert_int_equal(route_starts_is_hashed(&start->player), i < hashed);
        }
    }
}

TEST(a_snapshot_in_progress_does_not_show_later_erasures_of_starts)
{
    struct system_state *system = founded(), *again;
    assert_int_equal(apply_level(system, LEVEL_NEWEST, &(struct left_out){0}), STATUS_OK);
    define_and_activate(system, hunt_with_starts());
    define_and_activate(system, hunt_with_starts());

    struct snapshot_writer *writer = begin_snapshot(system);
    hash_start(system, 0);
    /* Only the first erasure copies a version, or many would fill the memory. */
    const struct definition *copy = system_state_hunt(system, 0)->versions[0].definition;
    hash_start(system, 1);
    assert_ptr_equal(system_state_hunt(system, 0)->versions[0].definition, copy);
    (void)finish_and_read(system, writer, &again);
    assert_hashed_starts(again, 0);
    assert_hashed_starts(system, 2);
    system_state_free(again);

    writer = begin_snapshot(system);
    hash_start(system, 2);
    (void)finish_and_read(system, writer, &again);
    assert_hashed_starts(again, 2);
    assert_hashed_starts(system, 3);
    system_state_free(again);
    system_state_free(system);
}

static enum status change_settings(struct system_state *system, uint32_t level,
                                   const struct settings_change *change)
{
    uint8_t body[SETTINGS_CHANGE_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    settings_change_encode(change, &writer);
    const struct record record = {
        .kind = RECORD_SETTINGS, .level = level, .body = body, .body_bytes = writer.used};
    return apply(system, &record).status;
}

TEST(a_change_sets_the_settings_that_it_names_or_none)
{
    struct system_state *system = founded(), *again;
    const uint32_t more = settings.players_max + 1;
    const struct settings_change invalid[] = {
        {SETTING_PLAYERS_MAX | SETTING_ROUND_TRIP,
         {.players_max = settings.players_max - 1, .round_trip_ms = 9}},
        {SETTING_PLAYERS_MAX, {.players_max = PLAYERS_MAX_LIMIT + 1}},
        {SETTING_ROUND_TRIP, {.round_trip_ms = ROUND_TRIP_MS_MAX + 1}},
        {SETTINGS_ALL + 1, {.players_max = more}},
    };
    for (size_t i = 0; i < sizeof invalid / sizeof invalid[0]; i++)
        assert_int_equal(change_settings(system, LEVEL_SETTINGS, &invalid[i]), STATUS_INVALID);
    assert_int_equal(system_state_live_settings(system)->players_max, settings.players_max);
    assert_int_equal(system_state_live_settings(system)->round_trip_ms, 0);

    struct settings_change change = {SETTINGS_ALL & ~SETTING_REPLICAS,
                                     {.players_max = more, .round_trip_ms = 150}};
    assert_int_equal(name_set(&change.values.preferred_zone, "eu", 2), STATUS_OK);
    assert_int_equal(change_settings(system, LEVEL_SETTINGS, &change), STATUS_OK);
    change = (struct settings_change){SETTING_ROUND_TRIP, {.round_trip_ms = ROUND_TRIP_MS_MAX}};
    assert_int_equal(change_settings(system, LEVEL_SETTINGS, &change), STATUS_OK);
    (void)write_and_read(system, &again);
    assert_int_equal(system_state_live_settings(again)->players_max, more);
    assert_int_equal(system_state_live_settings(again)->round_trip_ms, ROUND_TRIP_MS_MAX);
    assert_string_equal(system_state_live_settings(again)->preferred_zone.text, "eu");
    assert_true(settings_equal(system_state_settings(again), &settings));
    system_state_free(again);
    system_state_free(system);
}

TEST(initial_settings_follow_the_founding_only_from_their_level)
{
    static uint8_t body[FOUND_BYTES_MAX];
    const size_t used = encode_found(body, 3);
    struct writer writer;
    writer_init(&writer, body + used, sizeof body - used);
    settings_change_encode(&(struct settings_change){SETTING_ROUND_TRIP, {.round_trip_ms = 80}},
                           &writer);
    struct record record = {.kind = RECORD_FOUND,
                            .level = LEVEL_SETTINGS - 1,
                            .body = body,
                            .body_bytes = used + writer.used};
    struct system_state *system = system_state_new();
    assert_non_null(system);
    assert_int_equal(apply(system, &record).status, STATUS_INVALID);
    record.level = LEVEL_SETTINGS;
    assert_int_equal(apply(system, &record).status, STATUS_OK);
    assert_int_equal(system_state_live_settings(system)->round_trip_ms, 80);
    assert_int_equal(system_state_live_settings(system)->players_max, settings.players_max);
    system_state_free(system);
}

/* A truncated hunt file is uploaded, and then the complete one. */
TEST(from_level_2_a_removed_treasure_may_return_with_its_number_and_kind)
{
    struct system_state *system = founded();
    const struct left_out nobody = {0};
    define_and_activate(system, hunt_of("harbour", "gate tower"));
    define_and_activate(system, hunt_of("harbour", "gate"));
    assert_int_equal(define(system, hunt_of("harbour", "gate tower")).status, STATUS_INVALID);
    assert_int_equal(apply_level(system, 2, &nobody), STATUS_OK);
    struct definition *limited = hunt_of("harbour", "gate tower");
    limited->treasures[1].supply = 2;
    assert_int_equal(define(system, limited).status, STATUS_INVALID);
    define_and_activate(system, hunt_of("harbour", "gate tower"));
    assert_int_equal(number_of(system, 0, "tower"), 1);
    system_state_free(system);
}

TEST(the_level_is_in_the_snapshot_and_level_1_adds_no_bytes)
{
    struct system_state *system = founded(), *again;
    const struct left_out one = {.count = 1, .list = {102}};
    const size_t first = write_and_read(system, &again);
    assert_int_equal(system_state_level(again), 1);
    system_state_free(again);

    assert_int_equal(apply_level(system, 2, &one), STATUS_OK);
    const size_t second = write_and_read(system, &again);
    assert_int_equal(system_state_level(again), 2);
    assert_true(system_state_left_out(again, 102));
    assert_false(system_state_left_out(again, 101));
    assert_int_equal(second, first + 2 + 8);
    assert_true(system_state_digest(again) == system_state_digest(system));
    system_state_free(again);
    system_state_free(system);
}

TEST(a_change_of_every_setting_with_the_longest_zone_fills_its_buffer_exactly)
{
    struct settings_change change = {SETTINGS_ALL, {.players_max = 9, .replicas = 5}}, decoded;
    memset(change.values.preferred_zone.text, 'z', NAME_LENGTH_MAX);
    uint8_t body[SETTINGS_CHANGE_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    settings_change_encode(&change, &writer);
    assert_true(writer_ok(&writer));
    assert_int_equal(writer.used, sizeof body);
    struct reader reader;
    reader_init(&reader, body, writer.used);
    assert_true(settings_change_decode(&decoded, &reader));
    assert_string_equal(decoded.values.preferred_zone.text, change.values.preferred_zone.text);
    assert_int_equal(decoded.values.replicas, 5);
}
