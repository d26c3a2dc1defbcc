/* tests/unit/node/turn/test_identity.c -- Boot numbers, and the state that a directory keeps across
 * restarts. */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/bytes.h"
#include "node/turn/identity.h"
#include "node/turn/rejoin.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

#define NOW_US UINT64_C(1790000000000000)

/* --- Numbers ---------------------------------------------------------------------------------- */

TEST(a_boot_number_exceeds_both_the_time_and_the_previous_one)
{
    const uint64_t first = identity_next_boot(0, NOW_US, 5);
    assert_int_equal(((NOW_US / 1000) << 20) + 6, first);
    assert_true(identity_next_boot(first, NOW_US + 1000, 0) > first);
    /* The clock was set back, or was ahead at the previous boot. */
    assert_int_equal(first + 1, identity_next_boot(first, NOW_US - 5000000, 0));
    /* Old directories counted their boots from 1. */
    assert_true(identity_next_boot(3, NOW_US, 0) > UINT64_C(1) << 60);
}

/* A rolled-back directory has the number of an earlier boot. */
TEST(boots_from_a_rolled_back_directory_get_different_numbers)
{
    const uint64_t old = identity_next_boot(0, NOW_US, 0);
    const uint64_t once = identity_next_boot(old, NOW_US - 1000000, 1234);
    const uint64_t again = identity_next_boot(old, NOW_US - 1000000, 4321);
    assert_true(once != again);
    assert_true(identity_next_boot(old, NOW_US + 60000000, 0) > once);
}

TEST(boot_numbers_do_not_overflow)
{
    assert_int_equal(0, identity_next_boot(UINT64_MAX, NOW_US, 0));
    assert_int_equal(UINT64_MAX, identity_next_boot(UINT64_MAX - 1, NOW_US, 0));
    assert_true(identity_next_boot(1, UINT64_MAX, 0) > UINT64_MAX >> 1);
}

/* --- Persistent state ------------------------------------------------------------------------- */

static void open_again(struct scratch *scratch, struct identity *identity)
{
    scratch_open(scratch);
    assert_int_equal(STATUS_OK, identity_load(identity, scratch->store, false, NOW_US));
}

static void remember(struct scratch *scratch, const struct effect *effect)
{
    identity_remember(scratch->store, effect);
    scratch_submit(scratch);
}

static int begin(void **state)
{
    static struct scratch scratch;
    scratch_init(&scratch, "identity");
    *state = &scratch;
    return 0;
}

static int end(void **state)
{
    return scratch_fini(*state);
}

static void belong_to_a_cluster(struct scratch *scratch)
{
    struct identity identity;
    open_again(scratch, &identity);
    assert_int_equal(0, identity.directory.write); /* no cluster depends on it yet */
    identity_put_cluster(scratch->store, 7);
    scratch_submit(scratch);
}

TEST_WITH(unchecked_boots_keep_the_first_watermark, begin, end)
{
    struct scratch *scratch = *state;
    struct identity first, second, third;
    belong_to_a_cluster(scratch);
    open_again(scratch, &first);
    assert_true(first.directory.write > 0);
    open_again(scratch, &second);
    assert_int_equal(first.directory.write, second.directory.write);
    remember(scratch, &(struct effect){.remember = {.what = REMEMBER_CHECKED}});
    const uint64_t last = identity_last_write(scratch->store);
    open_again(scratch, &third);
    assert_int_equal(last, third.directory.write);
    assert_true(last > first.directory.write);
}

TEST_WITH(peers_watermarks_and_a_detected_rollback_survive_a_restart, begin, end)
{
    struct scratch *scratch = *state;
    struct identity identity;
    struct heard_write heard[NODES_MAX - 1];
    for (uint32_t i = 0; i < NODES_MAX - 1; i++)
        heard[i] = (struct heard_write){.node = UINT64_MAX - i, .write = 100 + i};
    belong_to_a_cluster(scratch);
    remember(scratch,
             &(struct effect){
                 .remember = {.what = REMEMBER_HEARD, .heard = heard, .count = NODES_MAX - 1}});
    open_again(scratch, &identity);
    assert_false(identity.directory.old);
    assert_int_equal(NODES_MAX - 1, identity.directory.heard_count);
    assert_memory_equal(heard, identity.directory.heard, sizeof heard);
    remember(scratch, &(struct effect){.remember = {.what = REMEMBER_OLD}});
    open_again(scratch, &identity);
    assert_true(identity.directory.old);
}

/* State about the old cluster does not carry over to the new one. */
TEST_WITH(a_recovered_directory_forgets_the_old_clusters_state, begin, end)
{
    struct scratch *scratch = *state;
    struct identity before, after;
    const struct heard_write heard = {.node = 5, .write = 9};
    belong_to_a_cluster(scratch);
    remember(scratch,
             &(struct effect){.remember = {.what = REMEMBER_HEARD, .heard = &heard, .count = 1}});
    remember(scratch, &(struct effect){.remember = {.what = REMEMBER_OLD}});
    remember(scratch, &(struct effect){.remember = {.what = REMEMBER_REPLACED, .cluster = 78}});
    remember(scratch, &(struct effect){.remember = {.what = REMEMBER_DROPPED, .index = 79}});
    open_again(scratch, &before);
    assert_true(before.directory.replaced_by == 78);
    assert_int_equal(79, before.directory.dropped_index);
    const struct settings settings = {.cluster_id = before.cluster,
                                      .ranges = 3,
                                      .founding_replicas = 3,
                                      .epoch_ms = 1000,
                                      .replace_after_ms = 30000,
                                      .players_max = 1000};
    assert_true(identity_put_settings(&before, scratch->store, &settings));
    scratch_submit(scratch);
    open_again(scratch, &before);
    assert_int_equal(3, before.settings.ranges);
    assert_false(before.directory.purging);
    identity_put_recovered(scratch->store, 77, before.cluster);
    scratch_submit(scratch);
    open_again(scratch, &after);
    assert_true(after.cluster == 77 && after.made_of == before.cluster);
    assert_true(after.node == before.node && after.boot > before.boot);
    assert_true(after.directory.replaced_by == 0 && !after.directory.old);
    assert_int_equal(0, after.directory.heard_count);
    assert_int_equal(0, after.directory.dropped_index);
    assert_int_equal(0, after.settings.ranges);
    assert_true(after.directory.write > before.directory.write);
    open_again(scratch, &after); /* the purge of its logs survives a restart */
    assert_true(after.directory.purging);
}

static void put_number(struct scratch *scratch, const char *name, uint64_t number, size_t bytes)
{
    uint8_t encoded[8];
    struct writer writer;
    writer_init(&writer, encoded, sizeof encoded);
    put_u64(&writer, number);
    store_put_meta(scratch->store, name, encoded, bytes);
    scratch_submit(scratch);
}

static enum status load(struct scratch *scratch, uint64_t node, uint64_t boot, uint64_t cluster,
                        bool has_groups)
{
    struct identity identity;
    put_number(scratch, "node", node, 8);
    put_number(scratch, "boot", boot, 8);
    put_number(scratch, "cluster", cluster, 8);
    return identity_load(&identity, scratch->store, has_groups, NOW_US);
}

/* A new id or boot number could vote twice in the groups that the directory holds. */
TEST_WITH(a_directory_with_a_part_of_its_identity_is_corrupt, begin, end)
{
    struct scratch *scratch = *state;
    struct identity identity;
    scratch_open(scratch);
    assert_int_equal(STATUS_CORRUPT, load(scratch, 0, 2, 0, false));
    assert_int_equal(STATUS_CORRUPT, load(scratch, 1, 0, 3, false));
    assert_int_equal(STATUS_CORRUPT, load(scratch, 0, 0, 3, false));
    assert_int_equal(STATUS_CORRUPT, load(scratch, 1, 2, 0, true));
    assert_int_equal(STATUS_CORRUPT, load(scratch, 1, UINT64_MAX, 3, true));
    assert_int_equal(STATUS_OK, load(scratch, 1, 2, 3, true));
    put_number(scratch, "cluster", 3, 7);
    assert_int_equal(STATUS_CORRUPT, identity_load(&identity, scratch->store, false, NOW_US));
}

/* --- Data that was set aside ------------------------------------------------------------------ */

static const char *path_in(const char *folder, const char *name)
{
    static char path[REJOIN_PATH_BYTES + 32];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    return path;
}

TEST_WITH(only_the_nodes_own_expiring_folders_are_deleted, begin, end)
{
    struct scratch *scratch = *state;
    const char *data = scratch->folder;
    char kept[REJOIN_PATH_BYTES], expiring[REJOIN_PATH_BYTES], renamed[REJOIN_PATH_BYTES];
    assert_int_equal(0, mkdir(path_in(data, "log"), 0700));
    assert_int_equal(STATUS_OK, rejoin_set_aside(data, REJOIN_ASIDE_KEPT, 1, kept));
    assert_int_equal(0, mkdir(path_in(data, "log"), 0700));
    assert_int_equal(STATUS_OK, rejoin_set_aside(data, REJOIN_ASIDE_EXPIRING, 2, expiring));
    /* The operator has renamed a folder to keep it, and left a link in its place. */
    (void)snprintf(renamed, sizeof renamed, "%s/saved", data);
    assert_int_equal(0, rename(expiring, renamed));
    assert_int_equal(0, symlink(renamed, expiring));
    assert_int_equal(STATUS_OK, rejoin_set_aside(data, REJOIN_ASIDE_EXPIRING, 3, expiring));
    assert_int_equal(STATUS_OK, rejoin_delete_expiring(data));
    assert_int_equal(-1, access(expiring, F_OK));
    assert_int_equal(0, access(path_in(kept, "log"), F_OK));
    assert_int_equal(0, access(path_in(renamed, "log"), F_OK));
}
