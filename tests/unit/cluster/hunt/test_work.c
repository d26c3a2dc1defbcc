/* tests/unit/cluster/hunt/test_work.c -- Estimates of work: ordinary claims have none, and each
 * input that makes a claim costly counts. */
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/work.h"
#include "tests/unit/cluster/hunt/quiz.h"

static struct quiz quiz;
static struct stage *const stage = &quiz.stage;

static uint32_t work_of(struct action action)
{
    stage->definition.work = work_of_definition(&stage->definition);
    return action_work(&stage->definition, &action, 0);
}

static uint32_t position_work(void)
{
    return work_of(stage_claim(stage, 1, 1, 0, 0));
}

TEST(a_position_costs_by_the_treasures_around_it)
{
    stage_init(stage, STAGE_TREASURES);
    assert_int_equal(position_work(), 0);
    stage->treasures[0].radius = RADIUS_MAX;
    const uint32_t crowded = position_work();
    assert_in_range(crowded, STAGE_TREASURES, WORK_MAX);
    for (uint16_t i = 0; i < STAGE_TREASURES; i++)
        stage->treasures[i].requires_count = REQUIRES_MAX;
    const uint32_t required = position_work();
    assert_in_range(required, crowded + STAGE_TREASURES * REQUIRES_MAX, WORK_MAX);
    for (uint16_t i = 0; i < STAGE_TREASURES; i++)
        stage->treasures[i].one_of = "group";
    assert_in_range(position_work(), required + STAGE_TREASURES * ONE_OF_MAX, WORK_MAX);
    stage_fini(stage);
}

TEST(a_route_costs_by_its_stations)
{
    stage_init(stage, STATIONS_MAX);
    struct name stations[STATIONS_MAX];
    for (uint16_t i = 0; i < STATIONS_MAX; i++)
        stations[i] = stage->treasures[i].id;
    stage->definition.route = (struct hunt_route){.order = ROUTE_ORDER_SHUFFLE,
                                                  .ahead = STATIONS_MAX,
                                                  .station_count = STATIONS_MAX,
                                                  .stations = stations};
    assert_in_range(position_work(), STATIONS_MAX * STATIONS_MAX, WORK_MAX);
    stage_fini(stage);
}

TEST(an_answer_costs_by_its_text_and_by_the_keys)
{
    quiz_init(&quiz)->match = MATCH_AUTO;
    assert_in_range(work_of(quiz_claim(&quiz, 1, 0, "51")), 0, 2 * WORK_ACTION);
    const uint32_t typed = work_of(quiz_claim(&quiz, 1, 0, "\ufdfa\ufdfa"));
    assert_in_range(typed, 6 * 64, WORK_MAX);
    quiz_set_key(&quiz, 0, "\ufdfa\ufdfa");
    assert_in_range(work_of(quiz_claim(&quiz, 1, 0, "\ufdfa\ufdfa")), typed + 5 * 64, WORK_MAX);
    stage_fini(stage);
}

TEST(the_second_matcher_costs_more_only_for_ampersands_and_earlier_answers)
{
    struct treasure *question = quiz_init(&quiz);
    question->match = MATCH_AUTO;
    const uint32_t first = work_of(quiz_claim(&quiz, 1, 0, "Tom and Jerry"));
    stage->definition.matcher = MATCHER_SECOND;
    assert_int_equal(work_of(quiz_claim(&quiz, 1, 0, "Tom and Jerry")), first);
    assert_in_range(work_of(quiz_claim(&quiz, 1, 0, "Tom  &  Jerry")), 4 * first, WORK_MAX);
    question->tries = 2;
    assert_in_range(work_of(quiz_claim(&quiz, 1, 0, "Tom and Jerry")),
                    first + TRIES_MAX * ANSWER_TEXT_BYTES_MAX, WORK_MAX);
    question->tries = 0;
    quiz_set_key(&quiz, 0, "R＆B");
    assert_in_range(work_of(quiz_claim(&quiz, 1, 0, "Tom and Jerry")), 5 * first, WORK_MAX);
    stage_fini(stage);
}

TEST(a_claim_costs_by_the_finds_of_a_player_beyond_the_bits_of_their_record)
{
    stage_init(stage, STAGE_TREASURES);
    stage_activate(stage);
    for (int32_t i = 0; i < STAGE_TREASURES; i++) {
        const struct action find = stage_claim(stage, 1, (uint32_t)i + 1, 1000 * i, 0);
        assert_int_equal(stage_judge(stage, &find).outcome, OUTCOME_FOUND);
    }
    const struct action retry = stage_claim(stage, 1, 1, 0, 0);
    assert_int_equal(engine_history(stage->engine, &retry), STAGE_TREASURES);
    (void)engine_collect_work(stage->engine);
    assert_true(stage_judge(stage, &retry).replayed);
    assert_int_equal(engine_collect_work(stage->engine), WORK_VISIT * STAGE_TREASURES);
    stage_fini(stage);
}

TEST(a_new_player_costs_only_if_an_index_doubles)
{
    enum { PLAYERS = 50000 };
    stage_init(stage, 1);
    engine_free(stage->engine);
    stage->engine = engine_new(&(struct engine_config){
        .players_max = PLAYERS, .receipts_max = PLAYERS, .epoch_ms = STAGE_EPOCH_MS});
    stage_set_level(stage, LEVEL_NEWEST);
    stage_activate(stage);
    (void)engine_collect_work(stage->engine);
    uint64_t costly = 0, highest = 0;
    for (uint32_t i = 0; i < PLAYERS; i++) {
        struct action claim = stage_claim(stage, 1, 1, 0, 0);
        struct result result;
        const struct moment moment = stage_next(stage);
        memcpy(claim.player.bytes + 4, &i, sizeof i);
        engine_judge_all(stage->engine, &claim, 1, &moment, &result);
        const uint64_t work = engine_collect_work(stage->engine);
        costly += work > 0;
        highest = work > highest ? work : highest;
    }
    assert_in_range(costly, 1, 16);
    assert_in_range(highest, WORK_MAX / 4, WORK_MAX);
    stage_fini(stage);
}

int main(void)
{
    return test_run();
}
