/* tests/unit/cluster/hunt/quiz.h -- A stage with questions. */
#ifndef CAIRN_TESTS_UNIT_CLUSTER_HUNT_QUIZ_H
#define CAIRN_TESTS_UNIT_CLUSTER_HUNT_QUIZ_H

#include "proto/answer_code.h"
#include "tests/unit/cluster/hunt/stage.h"

#define QUIZ_TREASURES 4
#define QUIZ_PLAYERS   20

struct quiz {
    struct stage stage;
    struct treasure_answer keys[QUIZ_TREASURES];
    uint32_t seqs[QUIZ_PLAYERS]; /* the last that each player has used */
};

static inline struct engine *quiz_engine(void)
{
    struct engine *engine = engine_new(&(struct engine_config){
        .players_max = QUIZ_PLAYERS, .receipts_max = 100, .epoch_ms = STAGE_EPOCH_MS});
    assert_non_null(engine);
    return engine;
}

static inline void quiz_set_key(struct quiz *quiz, uint16_t index, const char *text)
{
    struct treasure *treasure = &quiz->stage.treasures[index];
    quiz->keys[index].text = text;
    assert_int_equal(answer_code(&quiz->keys[index].code, &treasure->id, text, strlen(text)),
                     STATUS_OK);
    treasure->answers = &quiz->keys[index];
    treasure->answer_count = 1;
}

/* Each treasure is worth 10, has no place, and has the answer 50. The hunt is not active yet. */
static inline struct treasure *quiz_init(struct quiz *quiz)
{
    *quiz = (struct quiz){0};
    struct stage *stage = &quiz->stage;
    stage_init(stage, QUIZ_TREASURES);
    engine_free(stage->engine);
    stage->engine = quiz_engine();
    stage_set_level(stage, LEVEL_NEWEST);
    assert_int_equal(code_set(&stage->definition.join.code, "JOIN", 4), STATUS_OK);
    for (uint16_t i = 0; i < QUIZ_TREASURES; i++) {
        stage->treasures[i].placeless = true;
        stage->treasures[i].x = 0;
        stage->treasures[i].radius = 0;
        stage->treasures[i].points = 10;
        quiz_set_key(quiz, i, "50");
    }
    return stage->treasures;
}

static inline struct action quiz_request(struct quiz *quiz, uint8_t player, uint16_t index,
                                         enum claim_request request)
{
    struct action claim = stage_claim(&quiz->stage, player, ++quiz->seqs[player], 0, 0);
    claim.placeless = true;
    claim.request = (uint8_t)request;
    claim.treasure = action_name_hash(&quiz->stage.treasures[index].id);
    return claim;
}

static inline struct action quiz_claim(struct quiz *quiz, uint8_t player, uint16_t index,
                                       const char *text)
{
    struct action claim = quiz_request(quiz, player, index, REQUEST_ANSWER);
    assert_int_equal(answer_code(&claim.code, &quiz->stage.treasures[index].id, text, strlen(text)),
                     STATUS_OK);
    answer_text_set(&claim.answer, text, strlen(text));
    return claim;
}

static inline struct result quiz_answer(struct quiz *quiz, uint8_t player, uint16_t index,
                                        const char *text)
{
    const struct action claim = quiz_claim(quiz, player, index, text);
    return stage_judge(&quiz->stage, &claim);
}

static inline struct result quiz_tip(struct quiz *quiz, uint8_t player, uint16_t index, uint8_t tip)
{
    struct action claim = quiz_request(quiz, player, index, REQUEST_TIP);
    claim.tip = tip;
    return stage_judge(&quiz->stage, &claim);
}

static inline struct result quiz_skip(struct quiz *quiz, uint8_t player, uint16_t index)
{
    const struct action claim = quiz_request(quiz, player, index, REQUEST_SKIP);
    return stage_judge(&quiz->stage, &claim);
}

static inline struct engine_corrected quiz_correct(struct quiz *quiz, uint8_t player,
                                                   struct correction correction)
{
    correction.hunt = STAGE_HUNT;
    correction.player = stage_player(player);
    const struct moment moment = stage_later(&quiz->stage);
    struct engine_corrected corrected;
    engine_correct(quiz->stage.engine, &correction, &moment, &corrected);
    return corrected;
}

static inline struct engine_corrected quiz_grant(struct quiz *quiz, uint8_t player, uint16_t index,
                                                 bool skip)
{
    const struct engine_corrected corrected = quiz_correct(
        quiz, player,
        (struct correction){
            .kind = CORRECTION_GRANT, .key = quiz->stage.treasures[index].id, .skip = skip});
    if (corrected.receipt.seq > quiz->seqs[player])
        quiz->seqs[player] = corrected.receipt.seq;
    return corrected;
}

static inline void quiz_void(struct quiz *quiz, uint8_t player, uint32_t seq)
{
    const struct correction correction = {.kind = CORRECTION_VOID, .seq = seq};
    assert_int_equal(quiz_correct(quiz, player, correction).status, STATUS_OK);
}

static inline void assert_find(struct result result, enum how how, uint32_t points)
{
    assert_int_equal(result.outcome, OUTCOME_FOUND);
    assert_int_equal(result.how, how);
    assert_int_equal(result.points, points);
}

#endif
