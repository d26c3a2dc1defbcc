/* Frozen boards. The organiser freezes hunts, keeps, moves and lifts the freeze, and uploads bursts
 * of versions. A spectator without a token keeps reading boards, players' pages, awards and events
 * at random nodes, with the limits that the routes would apply there.
 *
 * Each answer is recorded with the latest moment of play that it can depend on. At the end the
 * model must allow that moment, and a frozen board must equal the model's: the scores from before
 * the freeze, with the bans, names, divisions and erasures that have reached it.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/model/model_frozen.h"
#include "tests/sim/world/world_internal.h"

/* The base of this module's request ids, above all others. */
#define REQUEST_IDS (UINT64_C(1) << 50)

#define EVERY_US     UINT64_C(40000)
#define BURSTS_MAX   3
#define BURST_LENGTH (HUNT_VERSIONS_KEPT + 4)

enum sight_kind { SIGHT_BOARD, SIGHT_PAGE, SIGHT_AWARDS, SIGHT_EVENTS, SIGHT_KINDS };

/* A version as the node's system state has it. */
struct known_version {
    uint32_t number; /* 0: none */
    uint64_t from;
    int64_t frozen_at_ms; /* INT64_MAX: none */
};

struct sight {
    enum sight_kind kind;
    uint32_t node;
    const struct played_hunt *hunt;
    uint64_t sent_us;
    uint32_t version;               /* the newest that the node knew to be active */
    struct known_version in_effect; /* by the node's clock */
    uint64_t clock;                 /* the epoch by the node's clock */
    uint64_t latest;                /* the latest epoch that may have begun, by any clock */
    uint64_t stamp;  /* the answer depends on no later play; 0: on none, or there is no answer */
    uint64_t ranges; /* bitmap of those whose play it shows */
    uint64_t last;   /* the answer is the frozen one of this epoch; 0: it is not */
    /* BOARD, if frozen: the epoch of its bans and names, and the node's newest live board. */
    uint64_t moderated, digest;
    uint64_t live_epoch, live_ranges;
    struct player_id player;
    int64_t score; /* PAGE */
};

void frozen_draw(struct world *world)
{
    struct world_frozen *frozen = &world->frozen;
    rng_init(&frozen->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 1919);
    /* A burst matters if it fits into one epoch. */
    const bool bursts = rng_chance(&frozen->rng, 1, 2) && world->settings.epoch_ms >= 1000;
    frozen->bursts = bursts ? BURSTS_MAX : 0;
    frozen->next_us = EVERY_US;
}

void frozen_end(struct world *world)
{
    free(world->frozen.sights);
}

uint64_t frozen_next_us(const struct world *world)
{
    return world->frozen.next_us;
}

/* --- The organiser ---------------------------------------------------------------------------- */

void frozen_choose(struct world *world, struct played_hunt *hunt)
{
    struct rng *rng = &world->frozen.rng;
    struct definition *wanted = hunt->wanted;
    const bool keeps =
        hunt->definition != NULL && hunt->definition->has_frozen_at && rng_chance(rng, 2, 3);
    wanted->has_frozen_at = keeps || rng_chance(rng, 1, 2);
    wanted->frozen_at_ms = keeps ? hunt->definition->frozen_at_ms : 0;
    if (wanted->has_frozen_at && !keeps)
        wanted->frozen_at_ms = (int64_t)((WORLD_START_US + world->now_us) / 1000) - 3000 +
                               (int64_t)rng_below(rng, 7000);
    hunt->repeats = keeps && world->frozen.bursts > 0 ? BURST_LENGTH : 0;
    world->frozen.bursts -= hunt->repeats > 0;
}

/* --- The spectator ---------------------------------------------------------------------------- */

static uint64_t later(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t epoch_at(const struct world *world, uint64_t us)
{
    return us / 1000 / world->settings.epoch_ms;
}

static uint64_t last_stamp(const struct world *world, uint64_t epoch)
{
    return epoch_start(epoch + 1, world->settings.epoch_ms) - 1;
}

/* A range follows its leader's clock, which may be ahead. */
static uint64_t latest_epoch(const struct world *world, const struct node *node)
{
    uint64_t latest =
        epoch_at(world, later(WORLD_START_US + world->now_us, node_now(world, node).physical_us));
    uint64_t closed;
    if (merge_newest(cluster_merge(node->core), &closed))
        latest = later(latest, closed + 1);
    return latest;
}

static uint64_t digest_entry(uint64_t digest, const struct model_board_entry *entry)
{
    const uint64_t numbers[] = {entry->rank, (uint64_t)entry->score, entry->hlc,
                                entry->division_rank};
    digest = hash_chain(digest, numbers, sizeof numbers);
    digest = hash_chain(digest, entry->player.bytes, sizeof entry->player.bytes);
    digest = hash_chain(digest, entry->division, strlen(entry->division));
    return hash_chain(digest, entry->name, strlen(entry->name));
}

static uint64_t digest_shown(const struct global_hunt *shown)
{
    uint64_t digest = shown != NULL ? shown->players : 0;
    for (uint32_t i = 0; shown != NULL && i < shown->entry_count; i++) {
        const struct global_entry *shown_entry = &shown->entries[i];
        const char *name = global_entry_name(shown, shown_entry);
        const char *division = global_entry_division(shown, shown_entry);
        const struct model_board_entry entry = {.rank = shown_entry->rank,
                                                .player = shown_entry->entry.player,
                                                .score = shown_entry->entry.score,
                                                .hlc = shown_entry->entry.hlc,
                                                .name = name != NULL ? name : "",
                                                .division = division != NULL ? division : "",
                                                .division_rank = shown_entry->division_rank};
        digest = digest_entry(digest, &entry);
    }
    return digest;
}

static uint64_t ranges_of(const struct global_board *board)
{
    uint64_t ranges = (UINT64_C(1) << board->ranges) - 1;
    for (uint32_t i = 0; i < board->ranges - board->ranges_in; i++)
        ranges &= ~(UINT64_C(1) << board->missing[i]);
    return ranges;
}

/* Returns true if the node has all summaries of its newest complete epoch, but no board of it. */
static bool lacks_board(const struct world *world, const struct node *node)
{
    const struct merge *merge = cluster_merge(node->core);
    uint64_t complete;
    if (!merge_complete(merge, &complete))
        return false;
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        if (merge_summary(merge, complete, range) == NULL)
            return false;
    }
    struct global_board *board = cluster_board(node->core, complete);
    struct global_board *newest = cluster_newest_board(node->core);
    const bool lacks = board == NULL || newest == NULL;
    global_board_release(board);
    global_board_release(newest);
    return lacks;
}

/* Whether a frozen board may be missing is decided at the end, by check_served(). */
static void read_board(struct world *world, const struct node *node, const struct hunt *hunt,
                       struct sight *sight)
{
    uint64_t epoch, last;
    struct global_board *live = cluster_newest_board(node->core);
    if (cluster_frozen(node->core, hunt, sight->clock, &last) &&
        (live == NULL || live->through >= last)) {
        sight->last = last;
        sight->live_epoch = live != NULL ? live->through : 0;
        sight->live_ranges = live != NULL ? ranges_of(live) : 0;
    }
    struct global_board *board = cluster_public_board(node->core, hunt, sight->clock, &epoch);
    if (lacks_board(world, node) || (live != NULL && board == NULL && sight->last == 0))
        world_fail(world, "n%u has no current board of %s", node->number + 1, sight->hunt->name);
    global_board_release(live);
    if (board == NULL)
        return;
    const struct global_hunt *shown = global_board_hunt(board, hunt->number);
    sight->stamp = last_stamp(world, epoch);
    sight->ranges = ranges_of(board);
    sight->moderated = shown != NULL && shown->awards != NULL ? board->through : epoch;
    sight->digest = digest_shown(shown);
    global_board_release(board);
}

/* A live page depends on everything that the range has applied. */
static bool prepare_page(struct world *world, const struct node *node, struct sight *sight,
                         struct query *query)
{
    if (world->acknowledged == 0)
        return false;
    const struct action *action =
        &world->acknowledgements[rng_below(&world->frozen.rng, world->acknowledged)].action;
    const uint32_t range = hash_range(hash_player(&action->player), world->settings.ranges);
    const struct range_state *state = cluster_range_state(node->core, range);
    if (state == NULL)
        return false;
    const uint64_t end = last_stamp(world, range_state_open_epoch(state));
    const uint64_t applied = range_state_last_hlc(state) < end ? range_state_last_hlc(state) : end;
    sight->ranges = UINT64_C(1) << range;
    query->kind = QUERY_PLAYER;
    query->player = sight->player = action->player;
    sight->stamp = query->before != 0 && query->before <= applied ? query->before - 1 : applied;
    if (query->before != 0 && query->before <= applied)
        sight->last = epoch_of(query->before, world->settings.epoch_ms) - 1;
    return true;
}

/* Awards are read only during a freeze: a read in flight when it begins is not limited. */
static bool prepare_query(struct world *world, const struct node *node, const struct hunt *hunt,
                          struct sight *sight, struct query *query)
{
    uint64_t last = 0;
    const bool frozen = cluster_frozen(node->core, hunt, sight->clock, &last);
    query->before = cluster_frozen_since(node->core, hunt, node_now(world, node).physical_us);
    if (sight->kind == SIGHT_PAGE)
        return prepare_page(world, node, sight, query);
    query->limit = QUERY_LIMIT_MAX;
    if (sight->kind == SIGHT_EVENTS) {
        query->kind = QUERY_EVENTS;
        query->types = UINT32_C(1) << HUNT_EVENT_FOUND | UINT32_C(1) << HUNT_EVENT_WON;
        query->newest = true;
        query->limit = 3;
        query->before = frozen ? last_stamp(world, last) + 1 : 0;
        return frozen;
    }
    query->kind = QUERY_AWARDS;
    query->pinned = true;
    query->epoch = last - 1;
    return query->before != 0;
}

static struct sight *add_sight(struct world *world, const struct node *node,
                               const struct played_hunt *played, const struct hunt *hunt)
{
    /* Boards and pages cost no messages. */
    static const enum sight_kind kinds[] = {SIGHT_BOARD, SIGHT_BOARD, SIGHT_BOARD,  SIGHT_PAGE,
                                            SIGHT_PAGE,  SIGHT_PAGE,  SIGHT_AWARDS, SIGHT_EVENTS};
    struct world_frozen *frozen = &world->frozen;
    frozen->sights = array_reserve(frozen->sights, sizeof *frozen->sights, frozen->count,
                                   &frozen->capacity, 256);
    CHECK(frozen->sights != NULL);
    const struct hunt_version *newest = hunt_newest_active(hunt);
    struct sight *sight = &frozen->sights[frozen->count++];
    *sight = (struct sight){
        .kind = kinds[rng_below(&frozen->rng, sizeof kinds / sizeof kinds[0])],
        .node = node->number,
        .hunt = played,
        .sent_us = world->now_us,
        .version = newest != NULL ? newest->version : 0,
        .clock = epoch_at(world, node_now(world, node).physical_us),
        .latest = latest_epoch(world, node),
        .ranges = UINT64_MAX,
    };
    const struct hunt_version *active = hunt_active_in(hunt, sight->clock);
    if (active != NULL && active->definition != NULL)
        sight->in_effect = (struct known_version){
            .number = active->version,
            .from = active->active_from_epoch,
            .frozen_at_ms =
                active->definition->has_frozen_at ? active->definition->frozen_at_ms : INT64_MAX};
    return sight;
}

void frozen_wake(struct world *world)
{
    struct world_frozen *frozen = &world->frozen;
    if (world->now_us < frozen->next_us)
        return;
    frozen->next_us = world->now_us + rng_between(&frozen->rng, 1, 2 * EVERY_US);
    struct node *node = &world->nodes[rng_below(&frozen->rng, world->options.nodes)];
    const struct played_hunt *played = &world->hunts[rng_below(&frozen->rng, world->hunt_count)];
    if (!played->known || node->core == NULL || faults_paused(world, node) ||
        cluster_merge(node->core) == NULL)
        return;
    const struct hunt *hunt = system_state_find_hunt(cluster_system(node->core), played->name);
    if (hunt == NULL || hunt->number != played->number)
        return;
    struct sight *sight = add_sight(world, node, played, hunt);
    struct cluster_event event = {
        .kind = EVENT_QUERY,
        .query = {.request_id = REQUEST_IDS + frozen->count, .hunt = hunt->number}};
    if (sight->kind == SIGHT_BOARD)
        read_board(world, node, hunt, sight);
    else if (prepare_query(world, node, hunt, sight, &event.query))
        node_look(world, node, &event);
}

bool frozen_answered(struct world *world, const struct effect *effect)
{
    if (effect->queried.request_id <= REQUEST_IDS)
        return false;
    struct sight *sight = &world->frozen.sights[effect->queried.request_id - REQUEST_IDS - 1];
    const struct query_reply *reply = effect->queried.reply;
    if (reply->status != STATUS_OK) {
        sight->stamp = sight->last = 0;
    } else if (sight->kind == SIGHT_PAGE) {
        sight->score = reply->player.page.score;
    } else if (sight->kind == SIGHT_AWARDS) {
        for (uint32_t i = 0; i < reply->awards.winner_count; i++)
            sight->stamp = later(sight->stamp, reply->awards.winners[i].award.hlc);
    } else {
        for (uint32_t i = 0; i < reply->events.count; i++)
            sight->stamp = later(sight->stamp, reply->events.list[i].hlc);
    }
    return true;
}

/* --- At the end ------------------------------------------------------------------------------- */

/* A node learns of a freeze with the play that it hides: from a local replica or from the
 * summaries. Other ranges' answers do not show it. A page may have been read before a `late`
 * version arrived. */
static bool must_know(const struct sight *sight, uint32_t version, bool late)
{
    return sight->version >= version || (sight->kind == SIGHT_PAGE && !late) ||
           sight->kind == SIGHT_BOARD;
}

/* A reveal takes effect although ranges are late for it, unless all of them have its withdrawal. */
static bool is_revealed(const struct model *model, const struct sight *sight, uint32_t hiding,
                        int64_t ms)
{
    const struct known_version *known = &sight->in_effect;
    return known->number > hiding && known->frozen_at_ms > ms &&
           !model_replaced(model, sight->hunt->number, known->number, known->from);
}

/* Play is hidden by the version under which it happened, or by a later one that the node knows to
 * be in effect, until another allows it. */
static void check_secrecy(struct world *world, const struct model *model, const struct sight *sight,
                          uint32_t range)
{
    static const char *const names[SIGHT_KINDS] = {"board", "page", "awards", "events"};
    const uint16_t hunt = sight->hunt->number;
    const uint64_t played = epoch_of(sight->stamp, world->settings.epoch_ms);
    const bool is_current = sight->version >= model_version_in(model, range, hunt, sight->clock);
    const uint64_t from = is_current ? later(played, sight->clock) : played;
    const int64_t ms = (int64_t)(hlc_us(sight->stamp) / 1000);
    const uint32_t version = model_version_in(model, range, hunt, from);
    const struct model_read read = {
        .from = from, .through = sight->latest, .known = sight->version};
    if (must_know(sight, version, model_late_in(model, range, hunt, from)) &&
        model_hides(model, range, hunt, read, ms) && !is_revealed(model, sight, version, ms))
        world_fail(world,
                   "G13: at %" PRIu64 " ms, the public %s of %s at n%u showed hidden play of "
                   "epoch %" PRIu64,
                   sight->sent_us / 1000, names[sight->kind], sight->hunt->name, sight->node + 1,
                   played);
}

/* The frozen board must be as new as the live one, and have each of its ranges with the freeze. */
static void check_served(struct world *world, const struct model *model, const struct sight *sight)
{
    const uint64_t ranges = model_frozen_ranges(model, sight->hunt->number, sight->live_ranges,
                                                sight->last, sight->live_epoch);
    if (ranges == 0)
        return;
    const char *fault = sight->stamp == 0                       ? "was missing"
                        : sight->moderated != sight->live_epoch ? "was outdated"
                        : sight->ranges != ranges               ? "had the wrong ranges"
                                                                : NULL;
    if (fault != NULL)
        world_fail(world, "at %" PRIu64 " ms, the frozen board of %s at n%u %s",
                   sight->sent_us / 1000, sight->hunt->name, sight->node + 1, fault);
}

static void check_board(struct world *world, const struct model *model, const struct sight *sight,
                        struct model_board *right)
{
    model_frozen_board(model, sight->hunt->number, sight->ranges, sight->last, sight->moderated,
                       right);
    uint64_t digest = right->players;
    for (uint32_t i = 0; i < right->count; i++) {
        digest = digest_entry(digest, &right->entries[i]);
        world->report->frozen_times += board_stamp_seconds(right->entries[i].hlc) != 0;
    }
    if (right->count > 0 && world_mutate(world, WORLD_ALTER_FROZEN))
        digest++;
    if (digest != sight->digest)
        world_fail(world,
                   "at %" PRIu64
                   " ms, the frozen board of %s at n%u was not that of epoch %" PRIu64,
                   sight->sent_us / 1000, sight->hunt->name, sight->node + 1, sight->last);
    world->report->frozen++;
}

static void check_page(struct world *world, const struct model *model, const struct sight *sight)
{
    const int64_t right =
        model_frozen_score(model, sight->hunt->number, &sight->player, sight->last);
    if (right >= 0 && right != sight->score)
        world_fail(world,
                   "at %" PRIu64 " ms, a frozen page of %s had score %" PRId64 ", not %" PRId64,
                   sight->sent_us / 1000, sight->hunt->name, sight->score, right);
}

void frozen_check(struct world *world, const struct model *model)
{
    struct model_board *board = malloc(sizeof *board);
    CHECK(board != NULL);
    for (uint32_t i = 0; i < world->frozen.count && !world->report->failed; i++) {
        struct sight *sight = &world->frozen.sights[i];
        if (sight->kind == SIGHT_BOARD && !sight->hunt->ending)
            check_served(world, model, sight);
        if (sight->stamp == 0)
            continue;
        if (sight->last != 0 && world_mutate(world, WORLD_THAW))
            sight->stamp = last_stamp(world, sight->latest);
        for (uint32_t range = 0; range < world->settings.ranges; range++) {
            if ((sight->ranges >> range & 1) != 0)
                check_secrecy(world, model, sight, range);
        }
        /* The model forgets the players of a deleted hunt. */
        if (sight->last == 0 || sight->hunt->ending)
            continue;
        if (sight->kind == SIGHT_BOARD)
            check_board(world, model, sight, board);
        else
            check_page(world, model, sight);
    }
    free(board);
}
