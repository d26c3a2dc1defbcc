/* The probes of what players and operators do during a lasting outage. Requests that the routes
 * would forward to another node are forwarded here in the same way. */
#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/hunt_numbers.h"
#include "cluster/ranges/range_state.h"
#include "cluster/step/replicas/replicas.h"
#include "tests/sim/world/world_lasting.h"

#define FAST_US UINT64_C(50000)
/* A replica may move meanwhile, which can cost a request one attempt. */
#define SLOW_US UINT64_C(2000000)

/* The routes retry a forwarded request that finds no leader. */
#define RETRY_US   UINT64_C(1000000)
#define BACKOFF_US UINT64_C(50000)

#define POLL_US UINT64_C(10000)

#define NEW_NAME "renamed"

uint64_t probes_lag_us(const struct world *world)
{
    return regions_extend_us(world, UINT64_C(2000) * world->settings.epoch_ms + 2000000, 8);
}

struct node *probes_node(struct world *world, uint64_t id)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].id == id)
            return &world->nodes[i];
    }
    return NULL;
}

bool probes_reach(const struct outage *outage, const struct node *from, const struct node *to)
{
    return to != NULL && to->core != NULL &&
           (from == to ||
            (net_reaches(outage->world, from, to) && net_reaches(outage->world, to, from)));
}

static bool is_cut_off(const struct outage *outage, const struct node *node)
{
    return set_has(outage->victims, node->number);
}

/* For a node that is cut off, every range is lost, and any stands for a healthy one. */
static uint32_t draw_range(struct outage *outage, const struct node *node, bool lost)
{
    struct world *world = outage->world;
    uint32_t range;
    do
        range = (uint32_t)rng_below(&world->lasting.rng, world->settings.ranges);
    while (!is_cut_off(outage, node) && set_has(outage->lost, range) != lost);
    return range;
}

static struct player_id new_player(struct outage *outage, const struct node *node, bool lost)
{
    return call_new_player(outage->world, draw_range(outage, node, lost));
}

static uint32_t range_of(const struct world *world, const struct player_id *player)
{
    return hash_range(hash_player(player), world->settings.ranges);
}

/* `done` is the result of the operation, if a leader has carried it out. */
static enum service classify(const struct world *world, const struct call_answer *answer,
                             enum status done)
{
    if (answer->status == STATUS_NOT_LEADER)
        return answer->elapsed_us <= FAST_US ? SERVICE_FAILS_FAST : SERVICE_UNAVAILABLE;
    if (answer->status != STATUS_OK)
        return SERVICE_WRONG;
    if (done != STATUS_OK)
        return done == STATUS_TOO_LARGE  ? SERVICE_FULL
               : done == STATUS_CONFLICT ? SERVICE_CONFLICT
                                         : SERVICE_WRONG;
    return answer->elapsed_us <= regions_extend_us(world, SLOW_US, 8) ? SERVICE_WORKS
                                                                      : SERVICE_SLOW;
}

/* Sends a read or a correction to the node that holds the player's range. */
static struct call_answer query_holder(struct outage *outage, struct node *node,
                                       const struct player_id *player, struct cluster_event event)
{
    struct world *world = outage->world;
    const uint32_t range = range_of(world, player);
    const uint64_t sent_us = world->now_us;
    struct call_answer answer = {.status = STATUS_NOT_LEADER};
    for (uint32_t declined = 0;;) {
        struct node *holder = probes_node(world, cluster_range_holder(node->core, range, declined));
        const bool lost = cluster_range_lost(node->core, range);
        if (probes_reach(outage, node, holder) && (!lost || event.kind == EVENT_QUERY))
            answer = *call_node(world, holder, event);
        answer.elapsed_us = world->now_us - sent_us;
        if (answer.status == STATUS_NOT_LEADER && lost && event.kind == EVENT_QUERY &&
            holder != NULL && holder != node) {
            declined++;
            continue;
        }
        if (answer.status != STATUS_NOT_LEADER || lost || world->report->failed ||
            answer.elapsed_us > regions_extend_us(world, RETRY_US, TIMEOUTS_FAILOVER_TRIPS))
            return answer;
        world_wait(world, BACKOFF_US);
    }
}

/* --- Writes ----------------------------------------------------------------------------------- */

const struct call_answer *probes_claim(struct outage *outage, struct node *node,
                                       const struct played_hunt *hunt,
                                       const struct player_id *player, uint16_t treasure)
{
    const struct action claim = {.kind = ACTION_CLAIM,
                                 .hunt = hunt->number,
                                 .seq = 1,
                                 .player = *player,
                                 .x = PLAIN_SPACING * treasure};
    const struct call_answer *answer = call_node(
        outage->world, node,
        (struct cluster_event){.kind = EVENT_ACTIONS, .actions = {.list = &claim, .count = 1}});
    if (answer->status == STATUS_OK)
        clients_remember(outage->world, &claim, &answer->result);
    return answer;
}

/* The routes refuse a hunt that the node does not know, or whose number it cannot trust. */
static enum service claim(struct outage *outage, struct node *node, const struct player_id *player)
{
    const struct hunt *hunt = system_state_hunt(cluster_system(node->core), outage->steady->number);
    if (hunt == NULL || cluster_hunt_outdated(node->core, hunt))
        return SERVICE_FAILS_FAST;
    const struct call_answer *answer = probes_claim(outage, node, outage->steady, player, 0);
    return classify(outage->world, answer,
                    answer->result.outcome == OUTCOME_FOUND ? STATUS_OK : STATUS_INVALID);
}

static enum service join(struct outage *outage, struct node *node, const struct played_hunt *hunt,
                         const struct player_id *player)
{
    const struct call_answer *answer = call_join(outage->world, node, hunt->number, player);
    return classify(outage->world, answer, answer->reply.done.status);
}

static enum service ban(struct outage *outage, struct node *node, const struct played_hunt *hunt,
                        const struct player_id *player)
{
    const struct correction correction = {
        .kind = CORRECTION_BAN, .hunt = hunt->number, .player = *player};
    const struct call_answer answer = query_holder(
        outage, node, player,
        (struct cluster_event){.kind = EVENT_CORRECT, .correct.correction = &correction});
    return classify(outage->world, &answer, answer.reply.corrected.status);
}

static enum service command(struct outage *outage, struct node *node,
                            const struct player_command *what)
{
    const struct call_answer *answer =
        call_node(outage->world, node,
                  (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = what});
    return classify(outage->world, answer, answer->reply.done.status);
}

static enum service erase(struct outage *outage, struct node *node, const struct played_hunt *hunt,
                          const struct player_id *player)
{
    const struct player_id other = call_new_player(outage->world, range_of(outage->world, player));
    struct player_command erasure = {
        .kind = RECORD_ERASE, .hunt = hunt->number, .player = *player, .bytes = sizeof other.bytes};
    memcpy(erasure.body, other.bytes, sizeof other.bytes);
    return command(outage, node, &erasure);
}

enum service probe_claim(struct outage *outage, struct node *node)
{
    const struct player_id player = new_player(outage, node, false);
    return claim(outage, node, &player);
}

enum service probe_write_lost(struct outage *outage, struct node *node)
{
    const struct player_id player = new_player(outage, node, true);
    enum service service = claim(outage, node, &player);
    if (service == SERVICE_FAILS_FAST)
        service = join(outage, node, outage->steady, &player);
    if (service == SERVICE_FAILS_FAST)
        service = ban(outage, node, outage->steady, &player);
    return service == SERVICE_FAILS_FAST ? erase(outage, node, outage->steady, &player) : service;
}

enum service probe_join(struct outage *outage, struct node *node)
{
    const struct player_id player = new_player(outage, node, false);
    return join(outage, node, outage->steady, &player);
}

/* Counts the players of the ranges that a node reaches, and the join slots that the others hold. */
static uint32_t count_occupied(struct outage *outage, const struct node *node, uint16_t number)
{
    struct world *world = outage->world;
    const struct hunt *hunt = system_state_hunt(cluster_system(node->core), number);
    uint32_t occupied = 0;
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const struct node *leader = world_range_leader(world, range);
        const struct range_quota *quota = &hunt->quotas.ranges[range];
        if (leader == NULL || cluster_range_lost(node->core, range))
            occupied += quota->slots - quota->reported.returned;
        else
            occupied += engine_join_counts(
                            range_state_engine(cluster_range_state(leader->core, range)), number)
                            .entered;
    }
    return occupied;
}

/* A join may fail only if its range has no slot, and is `full` only if no range can give one. */
enum service probe_join_limited(struct outage *outage, struct node *node)
{
    struct world *world = outage->world;
    const struct played_hunt *limited = world->quotas.hunt;
    const struct player_id player = new_player(outage, node, false);
    const enum service service = join(outage, node, limited, &player);
    const uint32_t range = range_of(world, &player);
    const struct node *leader = world_range_leader(world, range);
    world->report->admitted += service == SERVICE_WORKS;
    if (service == SERVICE_WORKS || leader == NULL || is_cut_off(outage, node))
        return service;
    const struct system_state *system = cluster_system(leader->core);
    const struct hunt *hunt = system_state_hunt(system, limited->number);
    const struct engine *engine = range_state_engine(cluster_range_state(leader->core, range));
    const bool has_slot =
        engine_join_report(engine, hunt->number, false).used < hunt_quota(system, hunt, range);
    return has_slot || (service == SERVICE_FULL && count_occupied(outage, leader, hunt->number) <
                                                       hunt_join_settings(hunt)->max)
               ? SERVICE_WRONG
               : service;
}

enum service probe_ban(struct outage *outage, struct node *node)
{
    const struct player_id player = new_player(outage, node, false);
    (void)claim(outage, node, &player);
    return ban(outage, node, outage->steady, &player);
}

/* The player has no pending claim, so nothing stands in the way. */
enum service probe_erase(struct outage *outage, struct node *node)
{
    const struct player_id player = new_player(outage, node, false);
    (void)claim(outage, node, &player);
    const enum service service = erase(outage, node, outage->steady, &player);
    return service == SERVICE_CONFLICT ? SERVICE_WRONG : service;
}

enum service probe_prize(struct outage *outage, struct node *node)
{
    struct world *world = outage->world;
    const struct player_id player = new_player(outage, node, false);
    const struct call_answer *answer = probes_claim(outage, node, outage->steady, &player, 1);
    if (answer->status != STATUS_OK)
        return classify(world, answer, STATUS_OK);
    world_wait(world, probes_lag_us(world));
    const struct query query = {
        .kind = QUERY_RECEIPT, .hunt = outage->steady->number, .player = player, .seq = 1};
    const struct call_answer read = query_holder(
        outage, node, &player, (struct cluster_event){.kind = EVENT_QUERY, .query = query});
    if (read.status != STATUS_OK || read.reply.receipt.outcome != OUTCOME_PENDING)
        return read.status == STATUS_OK && read.reply.receipt.outcome == OUTCOME_WON
                   ? SERVICE_SETTLES
                   : SERVICE_WRONG;
    return erase(outage, node, outage->steady, &player) == SERVICE_CONFLICT ? SERVICE_PENDING
                                                                            : SERVICE_WRONG;
}

/* --- Players' pages --------------------------------------------------------------------------- */

/* A restarted replica of a lost range does not count: it must serve no read. */
static bool reaches_replica(const struct outage *outage, const struct node *node, uint32_t group)
{
    const struct world *world = outage->world;
    const uint32_t stopped = set_has(outage->lost, group) ? outage->restarted : 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *other = &world->nodes[i];
        if (!set_has(stopped, i) && probes_reach(outage, node, other) &&
            cluster_voters(other->core, group) > 0)
            return true;
    }
    return false;
}

static enum service read_page(struct outage *outage, struct node *node, uint32_t range,
                              bool consistent)
{
    const struct query query = {.kind = QUERY_PLAYER,
                                .hunt = outage->frozen->number,
                                .player = outage->scorers[range][ROLE_RENAMED],
                                .consistent = consistent};
    const struct call_answer answer = query_holder(
        outage, node, &query.player, (struct cluster_event){.kind = EVENT_QUERY, .query = query});
    if (answer.status != STATUS_OK)
        return consistent || !reaches_replica(outage, node, range)
                   ? classify(outage->world, &answer, STATUS_OK)
                   : SERVICE_WRONG;
    if (answer.reply.player.page.found_count != 1 ||
        (set_has(outage->lost, range) && !reaches_replica(outage, node, range)))
        return SERVICE_WRONG;
    return answer.reply.behind_since_ms != 0 ? SERVICE_STALE
                                             : classify(outage->world, &answer, STATUS_OK);
}

enum service probe_page(struct outage *outage, struct node *node)
{
    const bool consistent = rng_chance(&outage->world->lasting.rng, 1, 2);
    return read_page(outage, node, draw_range(outage, node, false), consistent);
}

enum service probe_page_lost(struct outage *outage, struct node *node)
{
    const uint32_t range = draw_range(outage, node, true);
    const enum service consistent = read_page(outage, node, range, true);
    if (consistent != SERVICE_FAILS_FAST && consistent != SERVICE_UNAVAILABLE)
        return SERVICE_WRONG;
    return read_page(outage, node, range, false);
}

/* --- Boards ----------------------------------------------------------------------------------- */

static enum service classify_board(const struct outage *outage, const struct node *node,
                                   const struct global_board *board)
{
    const struct world *world = outage->world;
    if (board == NULL)
        return SERVICE_UNAVAILABLE;
    if (is_cut_off(outage, node))
        return !board->complete || cluster_all_behind_since_ms(node->core) != 0 ? SERVICE_OLD_BOARD
                                                                                : SERVICE_WRONG;
    const uint64_t end_us = (board->through + 1) * world->settings.epoch_ms * 1000;
    if (end_us + probes_lag_us(world) < WORLD_START_US + world->now_us)
        return SERVICE_OLD_BOARD;
    uint32_t missing = 0;
    for (uint32_t i = 0; i < board->ranges - board->ranges_in; i++)
        missing |= UINT32_C(1) << board->missing[i];
    if (missing != outage->lost || board->complete != (missing == 0))
        return SERVICE_WRONG;
    return board->complete ? SERVICE_COMPLETE : SERVICE_PARTIAL;
}

/* A board is also partial for a moment when a healthy range's summary is late. */
static enum service read_patiently(struct outage *outage, struct node *node, probe_fn *read)
{
    struct world *world = outage->world;
    const uint64_t until_us = world->now_us + probes_lag_us(world);
    enum service service = read(outage, node);
    while (service == SERVICE_WRONG && !is_cut_off(outage, node) && world->now_us < until_us &&
           !world->report->failed) {
        world_wait(world, POLL_US);
        service = read(outage, node);
    }
    return service;
}

static enum service read_board(struct outage *outage, struct node *node)
{
    struct global_board *board = cluster_newest_board(node->core);
    const enum service service = classify_board(outage, node, board);
    global_board_release(board);
    return service;
}

enum service probe_board(struct outage *outage, struct node *node)
{
    return read_patiently(outage, node, read_board);
}

static bool moderate(struct outage *outage, struct node *node, uint32_t range)
{
    const struct player_id *scorers = outage->scorers[range];
    const struct player_command naming = {.kind = RECORD_NAME,
                                          .hunt = outage->frozen->number,
                                          .player = scorers[ROLE_RENAMED],
                                          .bytes = sizeof NEW_NAME - 1,
                                          .body = NEW_NAME};
    outage->moderated |= UINT32_C(1) << range;
    return command(outage, node, &naming) == SERVICE_WORKS &&
           ban(outage, node, outage->frozen, &scorers[ROLE_BANNED]) == SERVICE_WORKS &&
           erase(outage, node, outage->frozen, &scorers[ROLE_ERASED]) == SERVICE_WORKS;
}

static bool shows_moderation(const struct outage *outage, const struct global_hunt *shown)
{
    for (uint32_t range = 0; range < outage->world->settings.ranges; range++) {
        if (!set_has(outage->moderated, range))
            continue;
        const struct player_id *scorers = outage->scorers[range];
        const struct global_entry *renamed =
            shown != NULL ? global_hunt_entry(shown, &scorers[ROLE_RENAMED]) : NULL;
        const char *name = renamed != NULL ? global_entry_name(shown, renamed) : NULL;
        if (name == NULL || strcmp(name, NEW_NAME) != 0 ||
            global_hunt_entry(shown, &scorers[ROLE_BANNED]) != NULL ||
            global_hunt_entry(shown, &scorers[ROLE_ERASED]) != NULL)
            return false;
    }
    return true;
}

static enum service read_frozen_board(struct outage *outage, struct node *node)
{
    const struct hunt *hunt = system_state_hunt(cluster_system(node->core), outage->frozen->number);
    if (hunt == NULL)
        return SERVICE_UNAVAILABLE;
    uint64_t epoch;
    struct global_board *board =
        cluster_public_board(node->core, hunt, world_epoch(outage->world), &epoch);
    enum service service = classify_board(outage, node, board);
    if ((service == SERVICE_COMPLETE || service == SERVICE_PARTIAL) &&
        !shows_moderation(outage, global_board_hunt(board, hunt->number)))
        service = SERVICE_OLD_BOARD;
    global_board_release(board);
    return service;
}

/* world_frozen.c checks the scores on it, and that it shows nothing that is hidden. */
enum service probe_frozen_board(struct outage *outage, struct node *node)
{
    if (outage->moderated == 0 && !is_cut_off(outage, node)) {
        if (!moderate(outage, node, draw_range(outage, node, false)))
            return SERVICE_WRONG;
        world_wait(outage->world, probes_lag_us(outage->world));
    }
    return read_patiently(outage, node, read_frozen_board);
}

/* --- Operators -------------------------------------------------------------------------------- */

static bool has_intact_system_replica(const struct outage *outage)
{
    for (uint32_t i = 0; i < outage->world->options.nodes; i++) {
        if (!set_has(outage->victims | outage->restarted, i) &&
            cluster_voters(outage->world->nodes[i].core, GROUP_SYSTEM) > 0)
            return true;
    }
    return false;
}

static bool back_up(struct world *world, uint32_t nodes)
{
    const uint64_t until_us = world->now_us + probes_lag_us(world);
    backups_hold(world);
    const uint64_t epoch = backups_epoch(world, nodes);
    uint64_t read = 0;
    while (!backups_read(world, nodes, epoch, &read)) {
        if (world->now_us > until_us || world->report->failed)
            return false;
        world_wait(world, BACKOFF_US);
    }
    return true;
}

/* A snapshot that purges may overtake the backup's epoch. Like cairnctl, this then starts over. */
enum service probe_backup(struct outage *outage, struct node *node)
{
    struct world *world = outage->world;
    const uint32_t nodes =
        is_cut_off(outage, node) ? UINT32_C(1) << node->number : ~outage->victims;
    if (outage->system_lost && outage->lost == 0 && !is_cut_off(outage, node) &&
        !has_intact_system_replica(outage))
        return SERVICE_NOT_POSSIBLE;
    const bool may_repeat =
        outage->lost == 0 && !is_cut_off(outage, node) && backups_await_purge(world, nodes);
    return back_up(world, nodes) || (may_repeat && back_up(world, nodes)) ? SERVICE_WORKS
                                                                          : SERVICE_UNAVAILABLE;
}

static bool holds_lost_group(const struct outage *outage, const struct node *node)
{
    for (uint32_t range = 0; range < outage->world->settings.ranges; range++) {
        if ((is_cut_off(outage, node) || set_has(outage->lost, range)) &&
            replicas_group(node->core, range) != NULL)
            return true;
    }
    return (is_cut_off(outage, node) || outage->system_lost) &&
           cluster_voters(node->core, GROUP_SYSTEM) > 0;
}

enum service probe_ready(struct outage *outage, struct node *node)
{
    const char *reason;
    const bool ready = cluster_stays_ready(node->core, &reason);
    if (holds_lost_group(outage, node))
        return ready ? SERVICE_WORKS : SERVICE_UNREADY_REPLICA;
    return ready ? SERVICE_READY_NO_REPLICA : SERVICE_UNREADY;
}

enum service probe_ready_traffic(struct outage *outage, struct node *node)
{
    (void)outage;
    const char *reason;
    return cluster_accepts_traffic(node->core, &reason) ? SERVICE_WORKS : SERVICE_UNREADY;
}
