/* tests/sim/cluster/step/nodes/test_churn.c -- Clusters that have had more members than they can
 * have at a time. Node ids are never reused, so every table that is keyed by one must forget
 * removed members. */
#include "cluster/step/nodes/links.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000

/* The node that comes and goes. With one range it is never given a replica. */
#define GUEST 3

/* Watermarks are sent to all members once a second. */
#define WATERMARK_MS 1500

static void begin(void)
{
    memset(&play, 0, sizeof play);
    sim_init_beside(sim, 3, 1, EPOCH_MS);
    play_begin(&play, play_hunt(3));
}

static void churn(uint32_t members)
{
    for (uint32_t i = 0; i < members; i++) {
        roster_add(&play, GUEST, 0);
        roster_remove(&play, GUEST);
        sim_replace_disk(sim, GUEST);
    }
}

static void replace_disk(uint32_t node)
{
    roster_remove(&play, node);
    sim_replace_disk(sim, node);
    roster_add(&play, node, (node + 1) % 3);
    roster_await_stable(&play);
}

static void claim(uint32_t player)
{
    const struct play_sent *sent = play_claim(&play, 0, player, PLAY_OWN);
    sim_run(sim, WATERMARK_MS);
    assert_int_equal(OUTCOME_FOUND, play_answer(&play, sent)->outcome);
}

static void restart_all(void)
{
    for (uint32_t node = 0; node < 3; node++)
        sim_off(sim, node);
    for (uint32_t node = 0; node < 3; node++)
        sim_restart(sim, node);
    sim_settle(sim);
}

static void assert_only_members_are_linked(void)
{
    sim_run(sim, LINKS_LINGER_MS + 2000);
    for (uint32_t node = 0; node < 3; node++)
        assert_int_equal(2, sim->nodes[node].link_count);
}

static void assert_says(uint32_t node, const char *part)
{
    const char *reason = "";
    if (cluster_ready(core(node), &reason) || strstr(reason, part) == NULL)
        fail_msg("node %u says \"%s\", not \"%s\"", (unsigned)node, reason, part);
}

static void assert_old_copy_is_detected(uint32_t node)
{
    struct disk copy;
    disk_init(&copy);
    disk_copy(&copy, &sim->nodes[node].disk);
    claim(1);
    claim(2);
    sim_off(sim, node);
    sim_put_back(sim, node, &copy);
    disk_fini(&copy);
    sim_restart(sim, node);
    sim_run(sim, 1000);
    assert_says(node, "this directory is older");
}

TEST(a_cluster_restarts_when_its_log_names_more_members_than_fit)
{
    begin();
    claim(0);
    churn(NODES_MAX);
    for (uint32_t node = 0; node < 3; node++)
        replace_disk(node);
    restart_all();
    assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[0]).outcome);
    claim(1);
    assert_only_members_are_linked();
    play_fini(&play);
}

TEST(links_and_rollback_detection_still_work_after_more_members_than_links)
{
    begin();
    churn(LINKS_MAX + 1);
    assert_only_members_are_linked();
    replace_disk(2);
    assert_old_copy_is_detected(2);
    play_fini(&play);
}

/* The table as left by a release before level 6, which never dropped a member. */
TEST(a_stored_table_full_of_removed_members_is_pruned)
{
    begin();
    for (uint32_t node = 0; node < 3; node++) {
        struct cluster_directory *marks = &sim->nodes[node].disk.marks;
        sim_off(sim, node);
        marks->heard_count = NODES_MAX - 1;
        for (uint32_t i = 0; i < marks->heard_count; i++)
            marks->heard[i] = (struct heard_write){.node = 9000 + i, .write = 5};
    }
    restart_all();
    replace_disk(2);
    claim(0);
    sim_restart(sim, 0);
    sim_restart(sim, 1);
    sim_settle(sim);
    assert_old_copy_is_detected(2);
    play_fini(&play);
}

static void request_join(uint32_t node, const struct member *member)
{
    uint8_t body[MEMBER_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    member_encode(member, &writer);
    const struct message message = {.kind = MESSAGE_JOIN,
                                    .join = {.member = body, .bytes = (uint32_t)writer.used}};
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = member->id, .boot = member->boot, .message = &message}};
    sim_event(sim, node, &event);
}

TEST(updates_of_members_are_proposed_many_at_a_time_up_to_a_limit)
{
    begin();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const uint64_t before = play_log_end(&play, leader, GROUP_SYSTEM);
    struct member moved = sim->members[(leader + 1) % 3];
    moved.http[0] = 'h';
    for (uint32_t i = 0; i < 2 * NODES_MAX; i++)
        request_join(leader, &moved);
    sim_run(sim, 2);
    assert_int_equal(before + NODES_MAX, play_log_end(&play, leader, GROUP_SYSTEM));
    play_fini(&play);
}

TEST(rejected_joiners_do_not_displace_links_to_members)
{
    begin();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    struct member joiner = sim->members[1]; /* its name is taken */
    for (joiner.id = 9000; joiner.id < 9000 + 2 * LINKS_MAX; joiner.id++)
        request_join(leader, &joiner);
    assert_int_equal(LINKS_MAX, sim->nodes[leader].link_count);
    for (uint32_t node = 0; node < 3; node++) {
        if (node != leader)
            assert_string_equal(sim->members[node].peer, sim->nodes[leader].dialled[node]);
    }
    assert_only_members_are_linked();
    roster_add(&play, GUEST, leader);
    play_fini(&play);
}

TEST(a_removed_node_is_notified_after_its_links_were_closed)
{
    begin();
    roster_add(&play, GUEST, 0);
    sim_run(sim, WATERMARK_MS);
    roster_remove(&play, GUEST);
    assert_only_members_are_linked();
    sim_restart(sim, GUEST);
    sim_run(sim, 3000);
    assert_says(GUEST, "this node was removed");
    play_fini(&play);
}

/* Heartbeats arrive, so a new replica stores its term. */
static enum sim_fate lose_system_snapshots(const struct message *message)
{
    const bool lost = message->kind == MESSAGE_SNAPSHOT &&
                      message->snapshot.group == GROUP_SYSTEM && message->snapshot.to != 0;
    return lost ? SIM_LOST : SIM_ARRIVES;
}

/* It needs a snapshot, whose chunks it must acknowledge, and it knows no member's address. */
TEST(a_node_restarts_with_a_system_replica_that_is_still_empty)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 3, 2, 1000);
    sim->settings.founding_replicas = 3;
    sim->snapshot_bytes = 200;
    sim_found(sim, 1);
    play_begin(&play, play_hunt(1));
    for (uint32_t i = 0; i < 5; i++)
        play_define(&play, play_hunt(2 + i));
    sim->fate = lose_system_snapshots;
    sim_join(sim, 1, 0);
    sim_run(sim, 1000);
    sim_join(sim, 2, 0);
    SIM_POLL(sim, disk_find(&sim->nodes[1].disk, GROUP_SYSTEM) != NULL, ROSTER_WAIT_MS, 10);
    assert_int_equal(0, disk_find(&sim->nodes[1].disk, GROUP_SYSTEM)->count);

    sim_restart(sim, 1);
    sim->fate = NULL;
    roster_await_ready(&play, 1);
    roster_await_stable(&play);
    play_fini(&play);
}
