/* Lasting splits during a contest, after the random faults. Each leaves some nodes with an old
 * system state while the organiser changes the hunt, and lasts until well after the response. The
 * checker then judges the responses to the players and the readers of boards on both sides. */
#include "tests/sim/world/world_contest.h"
#include "tests/sim/world/world_lasting.h"

#define STORIES 5 /* per world */

/* Longer than a change waits for the ranges. */
#define REPLY_US    UINT64_C(12000000)
#define REPLY_TRIPS 24

enum split {
    SPLIT_SIDES,  /* two nodes with a range's quorum are cut off from all others */
    SPLIT_LEADER, /* a range's leader hears all but the system state */
    SPLIT_READER, /* likewise a node that leads nothing, if there is one */
    SPLIT_SYSTEM, /* the system group loses its quorum, and later commits what its leader logged */
};

#define MOVES 2

static const struct story {
    enum split split;
    enum contest_move before, during[MOVES], after;
} stories[] = {
    {SPLIT_SIDES, MOVE_SUPPLIES, {MOVE_SUPPLIES, MOVE_CORRECT}, MOVE_REPEAT},
    {SPLIT_SIDES, MOVE_END_SOON, {MOVE_SUPPLIES, MOVE_EXTEND}, MOVE_REPEAT},
    {SPLIT_SIDES, MOVE_SUPPLIES, {MOVE_PAUSE, MOVE_END_NOW}, MOVE_REPEAT},
    {SPLIT_SIDES, MOVE_END_SOON, {MOVE_NONE}, MOVE_NONE},
    {SPLIT_LEADER, MOVE_NONE, {MOVE_SUPPLIES}, MOVE_END_SOON},
    {SPLIT_LEADER, MOVE_SUPPLIES, {MOVE_CORRECT, MOVE_SUPPLIES}, MOVE_REPEAT},
    {SPLIT_LEADER, MOVE_END_NOW, {MOVE_BREAK_TIES}, MOVE_NONE},
    {SPLIT_READER, MOVE_END_NOW, {MOVE_CORRECT, MOVE_EXTEND}, MOVE_END_NOW},
    {SPLIT_READER, MOVE_END_SOON, {MOVE_PAUSE}, MOVE_CORRECT},
    {SPLIT_READER, MOVE_END_SOON, {MOVE_EXTEND}, MOVE_END_SOON},
    {SPLIT_SYSTEM, MOVE_END_SOON, {MOVE_PAUSE}, MOVE_NONE},
    {SPLIT_LEADER, MOVE_END_SOON, {MOVE_PAUSE}, MOVE_EXTEND},
};

#define STORY_COUNT (sizeof stories / sizeof stories[0])

/* --- The faults ------------------------------------------------------------------------------- */

/* Returns two nodes that have the quorum of a range but not of the system group, or 0. */
static uint32_t choose_side(struct world *world)
{
    for (uint32_t tries = 0; tries < 100 && world->options.nodes >= 5; tries++) {
        const uint64_t range = rng_below(&world->lasting.rng, world->settings.ranges);
        uint32_t side = UINT32_C(1) << rng_below(&world->lasting.rng, world->options.nodes);
        side |= UINT32_C(1) << rng_below(&world->lasting.rng, world->options.nodes);
        if (lasting_loses_quorum(world, side, (uint32_t)range) &&
            !lasting_loses_quorum(world, side, GROUP_SYSTEM))
            return side;
    }
    return 0;
}

/* Prefers a node that does not lead the system group, whose election would delay the story. */
static struct node *choose_system_cut(struct world *world, bool leads_range)
{
    const uint64_t first = rng_below(&world->lasting.rng, world->options.nodes);
    struct node *node = NULL;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        node = &world->nodes[(first + i) % world->options.nodes];
        bool leads = false;
        for (uint32_t range = 0; range < world->settings.ranges; range++)
            leads |= cluster_serves(node->core, range);
        if (leads == leads_range && node != world_system_leader(world))
            break;
    }
    return node;
}

static void strike(struct world *world, enum split split)
{
    struct world_lasting *lasting = &world->lasting;
    lasting->under_way = true;
    lasting->side = split == SPLIT_SIDES ? choose_side(world) : 0;
    struct node *system_cut =
        lasting->side == 0 ? choose_system_cut(world, split != SPLIT_READER) : NULL;
    if (system_cut != NULL)
        system_cut->system_cut_until_us = UINT64_MAX;
    world->report->sides += system_cut == NULL;
    world_trace(world, "split: nodes %#x, deaf n%u", lasting->side,
                system_cut != NULL ? system_cut->number + 1 : 0);
}

/* --- The stories ------------------------------------------------------------------------------ */

static bool has_leader(struct world *world)
{
    const struct node *leader = world_system_leader(world);
    return leader != NULL && leader->system_cut_until_us == 0 &&
           !set_has(world->lasting.side, leader->number);
}

static bool is_answered(struct world *world)
{
    return world->contest.request_id == 0;
}

static void move(struct world *world, enum contest_move move)
{
    const uint64_t limit_us = regions_extend_us(world, REPLY_US, REPLY_TRIPS);
    if (!world_await(world, has_leader, limit_us))
        return;
    contest_move(world, move);
    if (!world_await(world, is_answered, limit_us))
        world_fail(world, "liveness: a change of the contest was not answered");
}

/* The leader logs the request, but cannot replicate it. */
static void move_without_quorum(struct world *world, enum contest_move move)
{
    world->lasting.under_way = true;
    world_trace(world, "split: the system group");
    for (uint32_t i = 0; i < world->options.nodes; i++)
        world->nodes[i].system_cut_until_us = UINT64_MAX;
    contest_move(world, move);
}

/* The other nodes return one by one, so that only the longest log can win the election. */
static void elect_again(struct world *world, const struct node *leader)
{
    for (uint32_t i = 0; i < world->options.nodes && !has_leader(world); i++) {
        world->nodes[(leader->number + i) % world->options.nodes].system_cut_until_us = 0;
        (void)world_await(world, has_leader, i > 0 ? 2 * contest_lead_us(world, 0) : 0);
    }
}

static void run_story(struct world *world, const struct story *story)
{
    struct world_contest *contest = &world->contest;
    move(world, MOVE_RESUME);
    move(world, MOVE_EXTEND);
    move(world, MOVE_CORRECT);
    move(world, story->before);
    world_wait(world, contest_lead_us(world, story->before == MOVE_END_NOW ? 3 : 1));
    if (world->report->failed)
        return;
    const struct node *deposed = story->split == SPLIT_SYSTEM ? world_system_leader(world) : NULL;
    if (deposed != NULL) {
        move_without_quorum(world, story->during[0]);
    } else {
        strike(world, story->split);
        for (uint32_t i = 0; i < MOVES; i++)
            move(world, story->during[i]);
    }
    world_wait(world, contest_lead_us(world, story->before == MOVE_END_SOON ? 7 : 4));
    if (deposed != NULL)
        elect_again(world, deposed);
    lasting_heal(world);
    world_wait(world, contest_lead_us(world, 2));
    move(world, story->after);
    if (story->after != MOVE_NONE && contest->unconfirmed == 0)
        world_wait(world, contest_lead_us(world, story->after == MOVE_END_SOON ? 9 : 2));
}

void splits_run(struct world *world)
{
    struct world_contest *contest = &world->contest;
    world_await_stable(world);
    if (contest->hunt == NULL)
        contest_begin(world);
    contest->next_move_us = UINT64_MAX;
    world_await_stable(world);
    world->report->lasting[OUTAGE_SPLITS]++;
    contest->scripted = true;
    const uint64_t first = rng_below(&world->lasting.rng, STORY_COUNT);
    for (uint64_t i = 0; i < STORIES && !world->report->failed; i++)
        run_story(world, &stories[(first + 5 * i) % STORY_COUNT]);
    contest->scripted = false;
}
