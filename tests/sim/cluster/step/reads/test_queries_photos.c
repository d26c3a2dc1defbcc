/* tests/sim/cluster/step/reads/test_queries_photos.c -- Listings of photos: their pages, the bound
 * up to which they are complete, and what a rerun and a recovery do to them. */
#include "tests/lib/sample_photos.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 1000
#define EACH     5 /* photos per range */
#define ALL      (RANGES * EACH)

static struct definition *photo_hunt(void)
{
    struct definition *definition = play_hunt(1);
    sample_photo_treasure(definition, PLAY_OWN);
    definition->join.max = 100;
    definition->photo_days = 7;
    return definition;
}

/* Picture i belongs to player i / RANGES of range i % RANGES. */
static struct result send_photo(uint8_t picture)
{
    struct play_sent *sent = play_next_claim(&play, picture % RANGES, picture / RANGES, PLAY_OWN);
    struct name id;
    (void)snprintf(id.text, sizeof id.text, "t%u", (unsigned)PLAY_OWN);
    sent->action = sample_photo_claim(sent->action, &id,
                                      sample_photo(picture, (SIM_START_US + sim->now_us) / 1000));
    (void)play_send(&play, sent);
    SIM_AWAIT(sim, sim_result(sim, sent->request_id, 0) != NULL, 1000);
    sim_run(sim, 2);
    return *play_answer(&play, sent);
}

static int begin(void **state)
{
    (void)state;
    play_init_with(&play, NODES, RANGES, EPOCH_MS, photo_hunt());
    scatter_client_begin(sim);
    for (uint8_t picture = 0; picture < ALL; picture++)
        assert_int_equal(send_photo(picture).outcome, OUTCOME_FOUND);
    return 0;
}

TEST_FIXTURE(begin, scenario_end);

static const struct list_answer *list_photos(uint32_t node, struct query query)
{
    query.kind = QUERY_PHOTOS;
    (void)scatter_client_query(sim, node, &query);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    return &last_reply.reply.list;
}

static const struct list_answer *list_all_photos(uint32_t node)
{
    return list_photos(node, (struct query){.hunt = HUNTS_MAX, .limit = 2 * ALL});
}

static const struct hunt_version *active_version(uint32_t node)
{
    return hunt_newest_active(system_state_find_hunt(system_of(node), "harbour"));
}

static void assert_row(const struct list_line *line, uint32_t picture, uint64_t instance)
{
    const struct play_sent *sent = &play.sent[picture];
    assert_memory_equal(&line->photo, &sent->action.photo, sizeof line->photo);
    assert_memory_equal(&line->player, &sent->action.player, sizeof line->player);
    assert_int_equal(line->position.hlc, play_answer(&play, sent)->hlc);
    assert_int_equal(line->seq, sent->action.seq);
    assert_int_equal(line->treasure, PLAY_OWN);
    assert_int_equal(line->photo_days, 7);
    assert_int_equal(line->instance, instance);
}

TEST(pages_from_different_nodes_list_each_photo_once)
{
    const uint64_t instance = active_version(0)->definition->instance;
    play_run_to_epoch(&play, sim_epoch(sim) + 2);
    for (uint16_t hunt = PLAY_HUNT; hunt <= HUNTS_MAX; hunt += HUNTS_MAX) {
        struct query query = {.hunt = hunt, .limit = 3};
        uint32_t count = 0;
        for (bool more = true; more; more = last_reply.reply.list.more) {
            const struct list_answer *page = list_photos(count / 3 % NODES, query);
            assert_in_range(page->count, 1, 3);
            assert_in_range(page->applied, play_answer(&play, &play.sent[ALL - 1])->hlc,
                            hlc_from_us(SIM_START_US + sim->now_us + 1));
            for (uint32_t i = 0; i < page->count; i++)
                assert_row(&last_reply.lines[i], count++, instance);
            query.beyond = page->next;
        }
        assert_int_equal(count, ALL);
    }
    const struct query own = {.limit = 3, .one_player = true, .player = play.players[2][1]};
    assert_int_equal(list_photos(0, own)->count, 1);
    assert_row(&last_reply.lines[0], RANGES + 2, instance);
    (void)scatter_client_query(sim, 1,
                               &(struct query){.kind = QUERY_USAGE, .hunt = HUNTS_MAX, .limit = 1});
    assert_int_equal(last_reply.usage.photos.count, ALL);
    assert_int_equal(last_reply.usage.photos.bytes, 1000 * ALL + ALL * (ALL - 1) / 2);
}

TEST(a_node_that_is_cut_off_reports_an_applied_stamp_before_the_photos_that_it_lacks)
{
    sim_run(sim, 100);
    sim->nodes[2].drops_outgoing = sim->nodes[2].drops_incoming = true;
    sim_run(sim, 6000);
    const struct result later = send_photo(ALL);
    assert_int_equal(later.outcome, OUTCOME_FOUND);
    play_run_to_epoch(&play, sim_epoch(sim) + 2);
    assert_int_equal(list_all_photos(2)->count, ALL);
    assert_in_range(last_reply.reply.list.applied, 1, later.hlc - 1);
    assert_int_equal(list_all_photos(0)->count, ALL + 1);
    assert_in_range(last_reply.reply.list.applied, later.hlc, UINT64_MAX - 1);
}

TEST(a_stalled_range_holds_back_the_applied_stamp_of_a_listing)
{
    sim_run(sim, 100);
    for (uint32_t range = 0; range < RANGES; range++) {
        sim->silent_group = range;
        sim_run(sim, 6000);
        for (uint32_t node = 0; node < NODES; node++) {
            const uint64_t applied = range_state_last_hlc(cluster_range_state(core(node), range));
            assert_int_equal(list_all_photos(node)->count, ALL);
            assert_int_equal(last_reply.reply.list.applied, applied);
        }
        sim->silent_group = SIM_NO_GROUP;
        sim_settle(sim);
    }
}

TEST(a_rerun_keeps_the_quota_and_drops_the_photos)
{
    const struct hunt_command appoint = {.kind = HUNT_SET_ORGANISER,
                                         .organiser = {.players_max = 100, .photos_mib = 1024}};
    assert_int_equal(play_ordered(&play, &appoint)->status, STATUS_OK);
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const uint64_t instance = active_version(leader)->definition->instance;
    const struct hunt_command rerun = {.kind = HUNT_RERUN, .base = active_version(leader)->version};
    assert_int_equal(play_ordered(&play, &rerun)->status, STATUS_OK);
    play_run_to_epoch(&play, active_version(leader)->active_from_epoch + 1);
    assert_int_equal(system_state_find_hunt(system_of(leader), "harbour")->organiser.photos_mib,
                     1024);
    const struct definition *next = active_version(leader)->definition;
    assert_true(definition_has_photos(next));
    assert_int_equal(next->photo_days, 7);
    assert_int_not_equal(next->instance, instance);
    assert_int_equal(list_all_photos(0)->count, 0);
}

TEST(a_recovery_keeps_the_photos_under_their_instance)
{
    const uint64_t instance = active_version(0)->definition->instance;
    play_assert_replicas_agree(&play);
    sim_run(sim, 100);
    play_power_off(&play);
    recover_alone(0, sim->settings.cluster_id, sim->settings.cluster_id + 2);
    assert_int_equal(list_all_photos(0)->count, ALL);
    for (uint32_t i = 0; i < ALL; i++)
        assert_row(&last_reply.lines[i], i, instance);
    assert_int_equal(active_version(0)->definition->instance, instance);
}
