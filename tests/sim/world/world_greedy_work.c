/* A noisy neighbour's attacks with questions: on the work of judging, and on the attempts. */
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/world/world_greedy.h"

/* Returns a version of the greedy hunt in which each treasure is a question without a place. */
static struct definition *make_quiz(struct noisy *noisy, uint16_t questions)
{
    struct definition *definition =
        noisy_definition(noisy, noisy->greedy->name, noisy->quota, questions);
    struct treasure_answer *keys = definition_array(definition, questions, sizeof *keys);
    CHECK(keys != NULL);
    for (uint16_t i = 0; i < questions; i++) {
        keys[i].text = "50";
        (void)snprintf(keys[i].code.text, sizeof keys[i].code.text, "RIGHT%u", (unsigned)i);
        struct treasure *treasure = &definition->treasures[i];
        *treasure = (struct treasure){.id = treasure->id,
                                      .placeless = true,
                                      .points = 100,
                                      .wrong_cost = 1,
                                      .answers = &keys[i],
                                      .answer_count = 1};
        treasure->id.text[0] = 'q';
    }
    return definition;
}

static void publish(struct noisy *noisy, struct definition *definition)
{
    noisy_publish(noisy, GREEDY, BY_ORGANISER, definition);
    noisy_await(noisy);
    world_await_stable(noisy->world);
}

static struct action wrong_answer(struct noisy *noisy, const struct player_id *player,
                                  uint16_t question, const char *text)
{
    struct name id = clients_plain_id(question);
    id.text[0] = 'q';
    struct action claim = noisy_claim(noisy->greedy, player, ++noisy->seq, 0);
    claim.placeless = true;
    claim.code = (struct code){"WRONG"};
    claim.request = REQUEST_ANSWER;
    claim.treasure = action_name_hash(&id);
    answer_text_set(&claim.answer, text, strlen(text));
    return claim;
}

static const struct engine *engine_at(const struct noisy *noisy, const struct node *node)
{
    struct range_state *state = node != NULL ? cluster_range_state(node->core, noisy->range) : NULL;
    return state != NULL ? range_state_engine(state) : NULL;
}

/* --- Attempts --------------------------------------------------------------------------------- */

/* The finder is the hunt's only player in their range, whose share rule would allow more. */
void exhaust_attempts(struct noisy *noisy)
{
    const uint32_t bound = 4096 + 128, batch = 880, sent = 5 * batch, crowded = noisy->range;
    (void)greedy_begin(noisy, "attempts", "full");
    noisy->range = noisy_range_of(noisy, &noisy->finder);
    publish(noisy, make_quiz(noisy, (uint16_t)(sent / TRIES_MAX)));
    struct action claims[ACTIONS_PER_REQUEST_MAX];
    for (uint32_t i = 0; i < sent && greedy_gets_more(noisy); i += batch) {
        for (uint32_t k = 0; k < batch; k++)
            claims[k] = wrong_answer(noisy, &noisy->finder, (uint16_t)((i + k) / TRIES_MAX),
                                     (char[]){(char)('a' + k % TRIES_MAX), '\0'});
        greedy_act(noisy, claims, batch);
    }
    honest_round(noisy);
    const struct engine *engine = engine_at(noisy, world_range_leader(noisy->world, noisy->range));
    greedy_expect_refusal(
        noisy,
        engine != NULL ? engine_hunt_usage(engine, noisy->greedy->number, RESOURCE_ATTEMPTS) : 0,
        bound, bound);
    noisy->range = crowded;
}

/* --- Work ------------------------------------------------------------------------------------- */

/* So many of the costly answers are one slice of work. */
#define SLICE_ANSWERS 50

/* Returns the answers of the first rusher that the node has judged. */
static uint32_t count_judged(const struct noisy *noisy, const struct node *node)
{
    const struct engine *engine = engine_at(noisy, node);
    const struct player *player =
        engine != NULL ? players_find(&engine->players, noisy->greedy->number, &noisy->rushers[0])
                       : NULL;
    return player != NULL ? engine->players.misses[players_slot(&engine->players, player)].codes
                          : 0;
}

void noisy_stepped(struct world *world, const struct node *node, const struct cluster_event *event)
{
    struct noisy *noisy = world->noisy.phase;
    if (noisy == NULL || !noisy->watches_work)
        return;
    struct judged_answers *judged = &noisy->judged[node - world->nodes];
    if (event->kind == EVENT_TICK)
        judged->at_tick = judged->now;
    judged->now = count_judged(noisy, node);
    if (event->kind == EVENT_SNAPSHOT_STORED) /* it may have been installed */
        judged->at_tick = judged->now;
    if (judged->now > judged->at_tick + 2 * SLICE_ANSWERS)
        world_fail(world, "G14: n%u judged %u costly answers between two ticks, instead of %u",
                   (unsigned)(node - world->nodes) + 1, judged->now - judged->at_tick,
                   2 * SLICE_ANSWERS);
}

/* One request has more work than a hunt may have waiting. The answers are none of the choices, so
 * each is compared with all of them, and costs the player nothing. */
void exhaust_work(struct noisy *noisy)
{
    char choices[CHOICES_MAX][ANSWER_BYTES_MAX + 1] = {""}, typed[ANSWER_TEXT_BYTES_MAX + 1] = "";
    const char *listed[CHOICES_MAX];
    for (int i = 0; i < CHOICES_MAX; i++)
        listed[i] = memset(choices[i], 'a' + i, ANSWER_BYTES_MAX);
    for (size_t i = 0; i < ANSWER_TEXT_BYTES_MAX; i++)
        typed[i] = "ж"[i % 2];
    struct definition *definition = make_quiz(noisy, 1);
    definition->treasures[0].answers[0].text = choices[0];
    definition->treasures[0].choices = listed;
    definition->treasures[0].choice_count = CHOICES_MAX;
    (void)greedy_begin(noisy, "a costly question", NULL);
    publish(noisy, definition);

    const struct tally *tally = greedy_begin(noisy, "waiting work", "unavailable");
    struct action claims[ACTIONS_PER_REQUEST_MAX];
    for (uint32_t i = 0; i < ACTIONS_PER_REQUEST_MAX; i++)
        claims[i] = wrong_answer(noisy, &noisy->rushers[0], 0, typed);
    noisy->watches_work = true;
    noisy->entry = world_range_leader(noisy->world, noisy->range);
    greedy_act(noisy, claims, ACTIONS_PER_REQUEST_MAX);
    honest_round(noisy);
    greedy_await_epochs(noisy, 1);
    noisy->watches_work = false;
    greedy_expect_refusal(noisy, tally->accepted, 18 * SLICE_ANSWERS, 20 * SLICE_ANSWERS - 1);
}
