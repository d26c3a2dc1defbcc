/* tests/unit/cluster/system/test_hunt_organiser.c -- Organisers in the system state: their record,
 * the limits that they put on a hunt, and snapshots. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/system/system_recover.h"
#include "cluster/system/system_snapshot.h"
#include "tests/lib/sample_organiser.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"

#define QUOTA 30

static struct system_state *replica;
static uint8_t body[2 * ORGANISER_HUNT_BYTES_MAX];
static struct treasure treasures[TREASURES_MAX];
static struct hunt_fault listed[4];
static uint32_t level; /* of the next records */

static enum status apply(struct record record)
{
    static uint8_t data[sizeof body + 64];
    struct system_change change;
    record.level = level;
    if (record.body == NULL)
        record.body = body;
    assert_int_equal(record_encode(&record, data, sizeof data), STATUS_OK);
    system_state_apply(replica, data, record_bytes(&record), &change);
    return change.status;
}

static const struct hunt *hunt_at(uint16_t number)
{
    return system_state_hunt(replica, number);
}

static enum status appoint(uint16_t hunt, struct organiser organiser)
{
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    organiser_encode(&organiser, &writer);
    return apply(
        (struct record){.kind = RECORD_ORGANISER, .hunt = hunt, .body_bytes = writer.used});
}

static enum status set(uint16_t hunt, uint8_t number, uint32_t players_max)
{
    return appoint(hunt, sample_organiser(number, players_max));
}

static void command(enum record_kind kind, uint16_t hunt)
{
    const struct record record = {.kind = kind,
                                  .hunt = hunt,
                                  .version = hunt_at(hunt)->newest,
                                  .epoch = 200,
                                  .body_bytes = kind == RECORD_RESUME ? 1 : 0};
    body[0] = 1; /* RESUME: extend */
    assert_int_equal(apply(record), STATUS_OK);
}

/* Valid until the next call. */
static struct definition hunt_named(const char *name, uint32_t max)
{
    struct definition definition = {
        .join = {.code = {"A"}, .max = max}, .treasure_count = 1, .treasures = treasures};
    treasures[0] = (struct treasure){.id = {"t0"}, .radius = 1};
    assert_int_equal(name_set(&definition.hunt, name, strlen(name)), STATUS_OK);
    return definition;
}

/* Adds treasures with hints, then pads the title, until the encoding has exactly this size. */
static struct definition hunt_of_size(const char *name, size_t bytes)
{
    static char text[TITLE_BYTES_MAX + 1];
    struct definition definition = hunt_named(name, QUOTA);
    memset(text, 'x', TITLE_BYTES_MAX);
    while (definition_bytes(&definition) + TITLE_BYTES_MAX < bytes) {
        struct treasure *treasure = &treasures[definition.treasure_count];
        *treasure = (struct treasure){.radius = 1, .hint = text + TITLE_BYTES_MAX - 120};
        (void)snprintf(treasure->id.text, sizeof treasure->id.text, "t%u",
                       (unsigned)definition.treasure_count++);
    }
    definition.title = text + TITLE_BYTES_MAX - (bytes - definition_bytes(&definition));
    assert_int_equal(definition_bytes(&definition), bytes);
    return definition;
}

/* Checks that a dry run and the log agree. The faults are in `listed`. */
static uint32_t define(const struct definition *definition)
{
    struct definition_faults faults = {.list = listed, .capacity = 4};
    system_state_check(replica, definition, &faults);
    assert_int_equal(apply(sample_define(definition)),
                     faults.count == 0 ? STATUS_OK : STATUS_INVALID);
    return faults.count;
}

static uint16_t publish(const struct definition *definition)
{
    assert_int_equal(define(definition), 0);
    const uint16_t number = system_state_find_hunt(replica, definition->hunt.text)->number;
    command(RECORD_ACTIVATE, number);
    return number;
}

static uint16_t publish_named(const char *name, uint32_t max)
{
    const struct definition definition = hunt_named(name, max);
    return publish(&definition);
}

/* Hunt 0 is `a`, and has organiser 1. Hunt 1 is `b`, and has none. */
static int set_up(void **state)
{
    (void)state;
    level = LEVEL_ORGANISERS;
    replica = system_state_new();
    assert_int_equal(apply(sample_found()), STATUS_OK);
    (void)publish_named("a", QUOTA);
    (void)publish_named("b", QUOTA);
    assert_int_equal(set(0, 1, QUOTA), STATUS_OK);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    system_state_free(replica);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

/* --- The record ------------------------------------------------------------------------------- */

TEST(setting_and_revoking_are_idempotent)
{
    for (int time = 0; time < 2; time++) {
        assert_int_equal(set(0, 2, PLAYERS_MAX_LIMIT), STATUS_OK);
        assert_true(sample_organises(2, hunt_at(0)));
        assert_false(sample_organises(1, hunt_at(0)) || sample_organises(2, hunt_at(1)));
        assert_int_equal(hunt_at(0)->organiser.players_max, PLAYERS_MAX_LIMIT);
    }
    for (int time = 0; time < 2; time++) {
        command(RECORD_ORGANISER, 0);
        assert_false(sample_organises(2, hunt_at(0)));
    }
    /* The hash of organiser 0 is all zeros, like that of no organiser. */
    assert_false(sample_organises(0, hunt_at(0)) || sample_organises(0, NULL));
    (void)publish_named("a", 0);
}

TEST(a_malformed_record_changes_nothing)
{
    const uint64_t digest = system_state_digest(replica);
    assert_int_equal(set(0, 2, 0), STATUS_INVALID);
    assert_int_equal(set(0, 2, PLAYERS_MAX_LIMIT + 1), STATUS_INVALID);
    assert_int_equal(set(2, 2, QUOTA), STATUS_INVALID);
    for (size_t bytes = ORGANISER_BYTES - 1; bytes <= ORGANISER_BYTES + 1; bytes += 2)
        assert_int_equal(apply((struct record){.kind = RECORD_ORGANISER, .body_bytes = bytes}),
                         STATUS_INVALID);
    assert_true(system_state_digest(replica) == digest && sample_organises(1, hunt_at(0)));
}

TEST(the_record_does_not_exist_below_its_level)
{
    uint8_t data[64];
    struct record record = {.kind = RECORD_ORGANISER, .level = LEVEL_ORGANISERS};
    const size_t bytes = record_bytes(&record);
    assert_int_equal(record_encode(&record, data, sizeof data), STATUS_OK);
    assert_int_equal(record_decode(&record, data, bytes), STATUS_OK);
    data[0]--;
    assert_int_equal(record_decode(&record, data, bytes), STATUS_INVALID);
}

/* Otherwise the placeholder that deletes a cancelled hunt would violate the limits. */
TEST(a_hunt_without_an_active_version_gets_no_organiser)
{
    const struct definition definition = hunt_named("c", QUOTA);
    assert_int_equal(define(&definition), 0);
    assert_int_equal(set(2, 1, QUOTA), STATUS_INVALID);
    command(RECORD_CANCEL, 2);
    assert_int_equal(set(2, 1, QUOTA), STATUS_INVALID);
}

TEST(the_organiser_ends_with_the_hunt)
{
    command(RECORD_DELETE, 0);
    assert_false(sample_organises(1, hunt_at(0)));
    command(RECORD_CANCEL, 0);
    assert_true(sample_organises(1, hunt_at(0)));
    command(RECORD_DELETE, 0);
    command(RECORD_ACTIVATE, 0);
    assert_int_equal(set(0, 1, QUOTA), STATUS_INVALID);
    assert_false(sample_organises(1, hunt_at(0)));
    assert_false(sample_organises(1, hunt_at(publish_named("a", 0))));
}

TEST(a_recovery_drops_the_organiser_of_a_hunt_that_the_ranges_know_is_deleted)
{
    struct definition tombstone = hunt_named("a", QUOTA);
    tombstone.ends = true;
    const struct system_known known = {.version = 2, .active_from = 300, .definition = &tombstone};
    assert_int_equal(set(1, 1, QUOTA), STATUS_OK);
    assert_int_equal(system_recover_hunt(replica, &known), STATUS_OK);
    system_recover_delete(replica, 1);
    assert_false(sample_organises(1, hunt_at(0)) || sample_organises(1, hunt_at(1)));
}

/* --- Limits ----------------------------------------------------------------------------------- */

static void assert_fault(const char *field, const char *detail)
{
    assert_string_equal(listed[0].field, field);
    assert_memory_equal(listed[0].detail, detail, strlen(detail));
}

/* The definition is rejected for `a`. As a version of `b`, it prevents an organiser while it is
 * undecided or active. */
static void assert_excluded(struct definition *definition, const char *field, const char *detail)
{
    assert_int_equal(define(definition), 1);
    assert_fault(field, detail);
    definition->hunt.text[0] = 'b';
    assert_int_equal(define(definition), 0);
    assert_int_equal(set(1, 1, QUOTA), STATUS_CONFLICT);
    command(RECORD_ACTIVATE, 1);
    *definition = hunt_named("b", QUOTA);
    assert_int_equal(define(definition), 0);
    assert_int_equal(set(1, 1, QUOTA), STATUS_CONFLICT);
    assert_false(sample_organises(1, hunt_at(1)));

    struct definition_faults faults = {.list = listed, .capacity = 4};
    memset(listed, 0, sizeof listed);
    hunt_organiser_check(hunt_at(1), &(struct organiser){.players_max = QUOTA}, &faults);
    assert_fault(field, detail);
    command(RECORD_ACTIVATE, 1);
    assert_int_equal(set(1, 1, QUOTA), STATUS_OK);
    command(RECORD_ORGANISER, 1);
}

TEST(joining_must_be_limited_to_the_quota)
{
    struct definition definition = hunt_named("a", QUOTA + 1);
    assert_excluded(&definition, "join.max", "must be at most 30 in this hunt");
    definition = hunt_named("a", 0);
    assert_excluded(&definition, "join.max", "is required in this hunt, and must be at most 30");
    definition = hunt_named("a", 0);
    definition.join = (struct join_settings){0};
    assert_excluded(&definition, "join", "is required in this hunt, with a `max` of at most 30");
    definition = hunt_named("a", QUOTA);
    definition.join.reuse = true;
    assert_excluded(&definition, "join.reuse", "is not allowed");
}

TEST(a_quota_below_the_hunts_limit_keeps_the_old_organiser)
{
    assert_int_equal(set(0, 2, QUOTA - 1), STATUS_CONFLICT);
    assert_true(sample_organises(1, hunt_at(0)));
    assert_int_equal(hunt_at(0)->organiser.players_max, QUOTA);
    (void)publish_named("a", QUOTA - 1);
    assert_int_equal(set(0, 2, QUOTA - 1), STATUS_OK);
}

TEST(a_hunt_has_at_most_128_kib)
{
    struct definition definition = hunt_of_size("a", ORGANISER_HUNT_BYTES_MAX + 1);
    assert_excluded(&definition, "treasures",
                    "must take at most 128 KiB in this hunt, but take 129 KiB");
}

/* The cluster adds an instance to every version, and more to one that resumes the hunt. */
TEST(a_hunt_of_the_largest_size_can_get_a_new_token)
{
    const struct definition definition = hunt_of_size("a", ORGANISER_HUNT_BYTES_MAX);
    (void)publish(&definition);
    assert_int_equal(apply((struct record){.kind = RECORD_PAUSE, .stamp = UINT64_C(1) << 50}),
                     STATUS_OK);
    command(RECORD_RESUME, 0);
    assert_true(hunt_undecided(hunt_at(0))->definition->paused_at_ms != 0);
    assert_int_equal(set(0, 2, QUOTA), STATUS_OK);
}

/* --- Snapshots -------------------------------------------------------------------------------- */

/* Replaces the state with its snapshot, read as one of this level. Returns the size, or 0 if the
 * snapshot is rejected. */
static size_t restore_at(uint32_t read_as)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    struct group_base base = {
        .index = 9,
        .term = 2,
        .replicas_index = 1,
        .replicas = {.count = 1, .list = {{.number = 1, .node = 1, .role = REPLICA_VOTER}}}};
    struct snapshot_writer *writer;
    struct snapshot_reader reader;
    struct system_restore *restore = system_restore_new(UINT32_MAX);
    enum status status = system_snapshot_begin(replica, UINT32_MAX, &base, &writer);
    size_t size = 0;
    assert_int_equal(status, STATUS_OK);
    snapshot_reader_init(&reader);
    for (uint32_t bytes; status == STATUS_OK && (bytes = snapshot_next(writer, chunk)) > 0;) {
        struct snapshot_item item;
        assert_int_equal(snapshot_read_chunk(&reader, chunk, bytes, &item), STATUS_OK);
        item.level = read_as;
        status = system_restore_item(restore, &item);
        size += item.size;
    }
    system_snapshot_end(replica, writer);
    if (status == STATUS_OK) {
        system_state_free(replica);
        replica = system_restore_finish(restore, &base);
    }
    system_restore_free(restore);
    snapshot_reader_fini(&reader);
    return status == STATUS_OK ? size : 0;
}

TEST(a_snapshot_has_the_organiser_and_is_otherwise_as_at_level_10)
{
    const size_t bytes = restore_at(LEVEL_ORGANISERS);
    assert_true(sample_organises(1, hunt_at(0)) && !sample_organises(1, hunt_at(1)));
    assert_int_equal(hunt_at(0)->organiser.players_max, QUOTA);
    assert_int_equal(restore_at(LEVEL_ORGANISERS - 1), 0);
    command(RECORD_ORGANISER, 0);
    assert_int_equal(restore_at(LEVEL_ORGANISERS - 1), bytes - ORGANISER_BYTES);
}

/* --- Photos ----------------------------------------------------------------------------------- */

static void raise_to(uint32_t higher)
{
    level = higher;
    (void)apply((struct record){.kind = RECORD_BARRIER});
    assert_int_equal(system_state_level(replica), level);
}

TEST(each_change_of_the_organisers_token_ends_desk_tokens_from_their_level_on)
{
    raise_to(LEVEL_DESK_ENDS - 1);
    assert_int_equal(set(0, 2, QUOTA), STATUS_OK);
    raise_to(LEVEL_DESK_ENDS);
    assert_int_equal(set(0, 2, QUOTA), STATUS_OK);
    assert_int_equal(set(0, 3, 1), STATUS_CONFLICT);
    assert_int_equal(hunt_at(0)->desks_ended, 0);
    assert_int_equal(set(0, 3, QUOTA), STATUS_OK);
    for (int time = 0; time < 2; time++)
        command(RECORD_ORGANISER, 0);
    assert_int_equal(hunt_at(0)->desks_ended, 2);
}

TEST(a_snapshot_keeps_the_end_of_desks)
{
    raise_to(LEVEL_DESK_ENDS);
    const uint16_t newer = publish_named("c", QUOTA);
    assert_int_equal(apply((struct record){.kind = RECORD_END_DESKS, .stamp = 900}), STATUS_OK);
    assert_int_equal(apply((struct record){.kind = RECORD_END_DESKS, .stamp = 800}), STATUS_OK);
    (void)restore_at(LEVEL_DESK_ENDS);
    assert_int_equal(hunt_at(0)->desks_ended, 901);
    assert_int_equal(hunt_at(newer)->desks_ended, 0);
}

static enum status set_photos(uint16_t hunt, uint32_t photos_mib)
{
    return appoint(hunt, (struct organiser){.players_max = QUOTA, .photos_mib = photos_mib});
}

static struct definition photo_hunt(const char *name)
{
    const struct definition definition = hunt_named(name, QUOTA);
    treasures[0].photo = true;
    return definition;
}

TEST(level_12_has_neither_photo_treasures_nor_their_quota)
{
    raise_to(LEVEL_PHOTOS - 1);
    const struct definition definition = photo_hunt("b");
    assert_int_equal(define(&definition), 1);
    assert_string_equal(listed[0].row, "needs_level");
    assert_int_equal(set_photos(0, 1), STATUS_INVALID);
}

TEST(a_photo_treasure_needs_a_quota_which_a_snapshot_keeps)
{
    raise_to(LEVEL_PHOTOS);
    const struct definition definition = photo_hunt("a");
    assert_int_equal(define(&definition), 1);
    assert_string_equal(listed[0].row, "no_photo_quota");
    assert_int_equal(set_photos(0, 1024), STATUS_OK);
    (void)publish(&definition);
    assert_int_equal(set_photos(0, 0), STATUS_CONFLICT);
    assert_int_not_equal(restore_at(LEVEL_PHOTOS), 0);
    assert_int_equal(hunt_at(0)->organiser.photos_mib, 1024);
}

TEST(a_hunt_without_an_instance_gets_no_photo_treasure)
{
    system_state_free(replica);
    replica = system_state_new();
    level = LEVEL_HUNT_INSTANCE - 1;
    assert_int_equal(apply(sample_found()), STATUS_OK);
    (void)publish_named("a", QUOTA);
    raise_to(LEVEL_PHOTOS);
    struct definition definition = photo_hunt("a");
    assert_int_equal(define(&definition), 1);
    assert_string_equal(listed[0].row, "photo_needs_rerun");
    definition = photo_hunt("b");
    assert_int_not_equal(hunt_newest_active(hunt_at(publish(&definition)))->definition->instance,
                         0);
}
