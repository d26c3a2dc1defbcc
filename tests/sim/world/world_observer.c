#include "tests/sim/world/world_observer.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"

/* Requests of actions that are remembered. A reply to an older one is not recorded. */
#define CLAIMS_KEPT 8192

#define LIST(type)                                                                                 \
    struct {                                                                                       \
        type *items;                                                                               \
        uint32_t count, capacity;                                                                  \
    }
#define APPEND(list)                                                                               \
    ((list).items = reserve((list).items, sizeof *(list).items, (list).count, &(list).capacity),   \
     &(list).items[(list).count++])

struct observed_supply {
    uint64_t id; /* action_name_hash() */
    uint32_t supply;
};

/* A change of a hunt, or another write. A publication names its hunt by id, which outlasts runs. */
struct observed_write {
    struct checker_change change; /* without supplies */
    bool is_change, is_grant, refused;
    struct name name; /* of a change */
    uint16_t hunt;    /* of another write, or of a change's response */
    uint64_t request_id;
    uint32_t node;
    struct observed_supply *supplies;
    uint32_t supply_count;
};

struct observed_hunt {
    LIST(struct checker_receipt) receipts;
    LIST(struct checker_board) boards;
    LIST(struct hunt_event) undecided; /* `pending` events */
    uint64_t shown[WORLD_NODES_MAX];   /* the last board that was recorded, as a digest */
};

struct world_observer {
    uint64_t next_us;
    LIST(struct observed_write) writes;
    LIST(uint32_t) open; /* positions of the unanswered ones */
    struct observed_claims {
        uint64_t request_id, sent_us;
        uint32_t node;
        uint16_t hunt;
    } claims[CLAIMS_KEPT];
    struct observed_hunt hunts[WORLD_HUNTS_MAX];
};

static void *reserve(void *items, size_t size, uint32_t count, uint32_t *capacity)
{
    items = array_reserve(items, size, count, capacity, 64);
    CHECK(items != NULL);
    return items;
}

static uint64_t now_us(const struct world *world)
{
    return WORLD_START_US + world->now_us;
}

struct world_observer *observer_new(void)
{
    struct world_observer *observer = calloc(1, sizeof *observer);
    CHECK(observer != NULL);
    return observer;
}

void observer_free(struct world_observer *observer)
{
    for (uint32_t i = 0; i < observer->writes.count; i++)
        free(observer->writes.items[i].supplies);
    for (uint32_t i = 0; i < WORLD_HUNTS_MAX; i++) {
        free(observer->hunts[i].receipts.items);
        free(observer->hunts[i].boards.items);
        free(observer->hunts[i].undecided.items);
    }
    free(observer->writes.items);
    free(observer->open.items);
    free(observer);
}

/* --- Requests --------------------------------------------------------------------------------- */

static struct observed_write *add_write(struct world *world, const struct node *node,
                                        uint64_t request_id, uint16_t hunt)
{
    struct world_observer *observer = world->observer;
    *APPEND(observer->open) = observer->writes.count;
    struct observed_write *write = APPEND(observer->writes);
    *write = (struct observed_write){
        .change.write = {now_us(world), CHECKER_NEVER, faults_clock_error_us(world)},
        .hunt = hunt,
        .request_id = request_id,
        .node = node->number,
    };
    return write;
}

static struct observed_write *add_change(struct world *world, const struct node *node,
                                         uint64_t request_id, const struct name *name)
{
    struct observed_write *write = add_write(world, node, request_id, HUNTS_MAX);
    write->is_change = true;
    write->name = *name;
    return write;
}

static void add_publication(struct world *world, const struct node *node, uint64_t request_id,
                            const struct definition *definition)
{
    struct observed_write *write = add_change(world, node, request_id, &definition->hunt);
    write->change.closes_us =
        definition->has_closes_at ? 1000 * (uint64_t)definition->closes_at_ms : CHECKER_NEVER;
    write->change.late_us = UINT64_C(1000) * definition->late_ms;
    write->supplies = calloc(definition->treasure_count + 1U, sizeof *write->supplies);
    CHECK(write->supplies != NULL);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (treasure->supply > 0)
            write->supplies[write->supply_count++] =
                (struct observed_supply){action_name_hash(&treasure->id), treasure->supply};
    }
}

/* A new run or a deletion ends a pause, as a resume does. Only the contest repeats uploads in the
 * way of the routes, which wait for the ranges instead of publishing again. */
static void observe_command(struct world *world, const struct node *node,
                            const struct hunt_command *command)
{
    const struct hunt *hunt = system_state_hunt(cluster_system(node->core), command->hunt);
    if (hunt == NULL)
        return;
    if (command->kind == HUNT_AWAIT_RANGES)
        add_publication(world, node, command->request_id, world->contest.published);
    else if (command->kind == HUNT_PAUSE)
        add_change(world, node, command->request_id, &hunt->name)->change.kind = CHECKER_PAUSE;
    else if (command->kind == HUNT_RESUME || command->kind == HUNT_RERUN ||
             command->kind == HUNT_DELETE)
        add_change(world, node, command->request_id, &hunt->name)->change.kind = CHECKER_RESUME;
}

static bool is_by_player(const struct player_command *command)
{
    return command->kind == RECORD_ENTER ? !command->by_admin : command->generation != 0;
}

static void observe_actions(struct world *world, const struct node *node,
                            const struct cluster_event *event)
{
    for (uint32_t i = 1; i < event->actions.count; i++) {
        if (event->actions.list[i].hunt != event->actions.list[0].hunt)
            return;
    }
    world->observer->claims[event->actions.request_id % CLAIMS_KEPT] = (struct observed_claims){
        event->actions.request_id, now_us(world), node->number, event->actions.list[0].hunt};
}

static void observe_request(struct world *world, const struct node *node,
                            const struct cluster_event *event)
{
    if (event->kind == EVENT_ACTIONS)
        observe_actions(world, node, event);
    else if (event->kind == EVENT_DEFINE)
        add_publication(world, node, event->define.request_id, event->define.definition);
    else if (event->kind == EVENT_HUNT)
        observe_command(world, node, &event->hunt_command);
    else if (event->kind == EVENT_CORRECT)
        add_write(world, node, event->correct.request_id, event->correct.correction->hunt)
            ->is_grant = event->correct.correction->kind == CORRECTION_GRANT;
    else if (event->kind == EVENT_PLAYER_COMMAND && !is_by_player(event->command.what))
        (void)add_write(world, node, event->command.request_id, event->command.what->hunt);
}

/* --- Responses -------------------------------------------------------------------------------- */

/* Returns the write that a response answers, or NULL. A change says if its outcome is
 * unknown. That of another write is unknown without a leader, unless it was rejected in its own
 * step: `first_new` is the first write of this one. */
static struct observed_write *answer_write(struct world *world, const struct node *node,
                                           const struct effect *effect, uint32_t first_new)
{
    struct world_observer *observer = world->observer;
    const bool is_change = effect->kind == EFFECT_DEFINED;
    const uint64_t request_id = is_change ? effect->defined.request_id : effect->queried.request_id;
    const enum status status = is_change ? effect->defined.status : effect->queried.reply->status;
    for (uint32_t i = observer->open.count; i-- > 0;) {
        const uint32_t at = observer->open.items[i];
        struct observed_write *write = &observer->writes.items[at];
        if (write->request_id != request_id || write->node != node->number ||
            write->is_change != is_change)
            continue;
        observer->open.items[i] = observer->open.items[--observer->open.count];
        const bool unknown =
            is_change ? status == STATUS_UNKNOWN : status == STATUS_NOT_LEADER && at < first_new;
        write->refused = status != STATUS_OK && !unknown;
        if (status != STATUS_OK)
            return NULL;
        write->change.write.acknowledged_us = now_us(world);
        if (faults_clock_error_us(world) > write->change.write.clock_error_us)
            write->change.write.clock_error_us = faults_clock_error_us(world);
        return write;
    }
    return NULL;
}

static void answer_change(struct world *world, const struct node *node,
                          struct observed_write *write, const struct effect *effect)
{
    struct checker_change *change = &write->change;
    write->hunt = effect->defined.hunt;
    if (effect->defined.missing_count == world->settings.ranges)
        change->write.acknowledged_us = CHECKER_NEVER;
    if (change->kind == CHECKER_PAUSE) {
        change->since_us =
            system_state_hunt(cluster_system(node->core), write->hunt)->pause.since_us;
        return;
    }
    change->confirmed = effect->defined.missing_count == 0;
    change->version = effect->defined.version;
    change->active_from_epoch = effect->defined.active_from_epoch;
}

static bool outcome_of(const struct result *result, enum checker_outcome *ret_outcome)
{
    static const enum outcome outcomes[] = {
        [CHECKER_FOUND] = OUTCOME_FOUND,       [CHECKER_PENDING] = OUTCOME_PENDING,
        [CHECKER_WON] = OUTCOME_WON,           [CHECKER_LOST] = OUTCOME_LOST,
        [CHECKER_SOLD_OUT] = OUTCOME_SOLD_OUT, [CHECKER_ENDED] = OUTCOME_ENDED};
    for (*ret_outcome = CHECKER_FOUND; *ret_outcome <= CHECKER_ENDED; (*ret_outcome)++) {
        if (outcomes[*ret_outcome] == result->outcome)
            return result->hlc != 0 && result->why == WHY_NONE;
    }
    return false;
}

static void answer_action(struct world *world, const struct node *node, const struct reply *reply)
{
    const struct observed_claims *claims =
        &world->observer->claims[reply->request_id % CLAIMS_KEPT];
    const struct result *result = &reply->result;
    enum checker_outcome outcome;
    if (claims->request_id != reply->request_id || claims->node != node->number ||
        claims->hunt >= WORLD_HUNTS_MAX || !outcome_of(result, &outcome))
        return;
    *APPEND(world->observer->hunts[claims->hunt].receipts) = (struct checker_receipt){
        .outcome = outcome,
        .treasure = result->treasure,
        .hlc = result->hlc,
        .range = result->range,
        .version = result->definition_version,
        .sent_us = result->replayed ? 0 : claims->sent_us,
        .read_us = now_us(world),
    };
}

/* A gift is judged like any claim, but for the closing time. The events must later decide it. */
static void answer_grant(struct world *world, uint16_t hunt, const struct result *receipt)
{
    if (receipt->outcome == OUTCOME_PENDING && hunt < WORLD_HUNTS_MAX)
        *APPEND(world->observer->hunts[hunt].receipts) =
            (struct checker_receipt){.outcome = CHECKER_PENDING,
                                     .treasure = receipt->treasure,
                                     .hlc = receipt->hlc,
                                     .range = receipt->range,
                                     .version = receipt->definition_version,
                                     .read_us = now_us(world)};
}

void observer_step(struct world *world, const struct node *node, const struct cluster_event *event)
{
    const uint32_t first_new = world->observer->writes.count;
    observe_request(world, node, event);
    for (uint32_t i = 0; i < world->effects.count; i++) {
        const struct effect *effect = &world->effects.list[i];
        for (uint32_t at = 0; effect->kind == EFFECT_REPLY && at < effect->reply.count; at++)
            answer_action(world, node, &effect->reply.replies[at]);
        if (effect->kind != EFFECT_DEFINED && effect->kind != EFFECT_QUERIED)
            continue;
        struct observed_write *write = answer_write(world, node, effect, first_new);
        if (write != NULL && write->is_change)
            answer_change(world, node, write, effect);
        else if (write != NULL && write->is_grant)
            answer_grant(world, write->hunt, &effect->queried.reply->corrected.receipt);
    }
}

/* --- Events ----------------------------------------------------------------------------------- */

/* Returns the stamp of the claim that an event decides. A `lost` event lacks it, and an erasure may
 * have changed the player's id between two pages. A range's claims lose in their order. */
static uint64_t decide(struct observed_hunt *hunt, const struct hunt_event *event)
{
    for (uint32_t i = 0; i < hunt->undecided.count; i++) {
        struct hunt_event *claim = &hunt->undecided.items[i];
        const uint64_t hlc = claim->hlc;
        if (claim->range != event->range || claim->seq != event->seq ||
            claim->treasure != event->treasure ||
            (event->type == HUNT_EVENT_WON && hlc != event->claim_hlc))
            continue;
        memmove(claim, claim + 1, (--hunt->undecided.count - i) * sizeof *claim);
        return hlc;
    }
    return 0;
}

void observer_event(struct world *world, uint16_t number, const struct hunt_event *event)
{
    static const enum checker_outcome outcomes[] = {[HUNT_EVENT_FOUND] = CHECKER_FOUND,
                                                    [HUNT_EVENT_PENDING] = CHECKER_PENDING,
                                                    [HUNT_EVENT_WON] = CHECKER_WON,
                                                    [HUNT_EVENT_LOST] = CHECKER_LOST,
                                                    [HUNT_EVENT_VOIDED] = CHECKER_VOIDED};
    struct observed_hunt *hunt = &world->observer->hunts[number];
    if (event->type > HUNT_EVENT_VOIDED)
        return;
    struct checker_receipt receipt = {.outcome = outcomes[event->type],
                                      .treasure = event->treasure,
                                      .hlc = event->hlc,
                                      .range = event->range,
                                      .version = event->version,
                                      .read_us = now_us(world)};
    if (event->type == HUNT_EVENT_PENDING) {
        *APPEND(hunt->undecided) = *event;
    } else if (event->type == HUNT_EVENT_VOIDED) {
        receipt.hlc = event->claim_hlc;
        receipt.voided_hlc = event->hlc;
    } else if (event->type != HUNT_EVENT_FOUND) {
        receipt.hlc = decide(hunt, event);
    }
    if (receipt.hlc == 0)
        world_fail(world, "G3: range %u decided a claim that was not pending", event->range);
    *APPEND(hunt->receipts) = receipt;
}

/* --- Boards ----------------------------------------------------------------------------------- */

/* Records the board as each hunt shows it to its organiser, and releases it. */
static void read_board(struct world *world, const struct node *node, struct global_board *board,
                       bool last)
{
    const struct system_state *system = cluster_system(node->core);
    for (uint16_t number = 0; board != NULL && number < system_state_hunts(system); number++) {
        const struct hunt *hunt = system_state_hunt(system, number);
        struct observed_hunt *observed = &world->observer->hunts[number];
        const bool final = hunt->ended_from == 0 && cluster_board_final(node->core, board, number);
        const uint64_t shown = 2 * board->through + final;
        if (hunt->ended_from != 0 || (!final && !board->complete) ||
            (!last && observed->shown[node->number] == shown))
            continue;
        const struct global_hunt *played = global_board_hunt(board, number);
        observed->shown[node->number] = shown;
        *APPEND(observed->boards) = (struct checker_board){
            .read_us = now_us(world),
            .epoch = board->through,
            .node = node->number + 1,
            .complete = board->complete,
            .final = final,
            .last = last,
            .players = played != NULL ? played->players : 0,
            .digest = played != NULL ? played->digest : 0,
        };
    }
    global_board_release(board);
}

void observer_wake(struct world *world)
{
    struct world_observer *observer = world->observer;
    if (world->now_us < observer->next_us)
        return;
    observer->next_us = world->now_us + UINT64_C(1000) * world->settings.epoch_ms / 3;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if (!node_responds(world, node) || cluster_merge(node->core) == NULL)
            continue;
        read_board(world, node, final_complete_board(node->core), false);
        read_board(world, node, cluster_newest_board(node->core), false);
    }
}

/* --- At the end ------------------------------------------------------------------------------- */

/* Returns a publication's supplies by the treasures' numbers, which stand for their ids. */
static uint32_t *number_supplies(const struct observed_write *write, const uint64_t *ids,
                                 uint32_t count)
{
    uint32_t *supplies = calloc(count + 1U, sizeof *supplies);
    CHECK(supplies != NULL);
    for (uint32_t i = 0; i < write->supply_count; i++) {
        for (uint32_t number = 0; number < count; number++) {
            if (ids[number] == write->supplies[i].id)
                supplies[number] = write->supplies[i].supply;
        }
    }
    return supplies;
}

/* A new run may have inherited a change of an earlier one, so its response says nothing here. */
static struct checker_change change_for(const struct observed_write *write, const struct hunt *hunt)
{
    struct checker_change change = write->change;
    if (write->hunt != hunt->number) {
        change.write.acknowledged_us = CHECKER_NEVER;
        change.confirmed = false;
        change.version = 0;
    }
    return change;
}

static void report(struct world *world, const struct hunt *hunt,
                   const struct checker_history *history)
{
    struct checker_verdict verdict;
    checker_check(history, &verdict);
    for (int i = 0; i < CHECKER_COUNTS; i++)
        world->report->checked[i] += verdict.counts[i];
    for (int i = 0; i < CHECKER_GUARANTEES; i++) {
        if (verdict.violations[i][0] == '\0')
            continue;
        world_trace(world, "%s: %s", hunt->name.text, verdict.violations[i]);
        world_fail(world, "%s: %s", hunt->name.text, verdict.violations[i]);
    }
}

static void check_hunt(struct world *world, const struct hunt *hunt, struct checker_history history)
{
    const struct world_observer *observer = world->observer;
    struct checker_change *changes = calloc(observer->writes.count + 1U, sizeof *changes);
    struct checker_write *writes = calloc(observer->writes.count + 1U, sizeof *writes);
    CHECK(changes != NULL && writes != NULL);
    uint64_t ids[TREASURE_NUMBERS_MAX];
    for (uint16_t i = 0; i < hunt->names.count; i++)
        ids[i] = action_name_hash(&hunt->names.names[i]);
    for (uint32_t i = 0; i < observer->writes.count; i++) {
        const struct observed_write *write = &observer->writes.items[i];
        if (!write->refused && !write->is_change && write->hunt == hunt->number)
            writes[history.write_count++] = write->change.write;
        if (write->refused || !write->is_change || !name_equal(&write->name, &hunt->name))
            continue;
        changes[history.change_count] = change_for(write, hunt);
        uint32_t *supplies = number_supplies(write, ids, hunt->names.count);
        mutation_alter_change(world, &changes[history.change_count], supplies, hunt->names.count);
        changes[history.change_count++].supplies = supplies;
    }
    history.changes = changes;
    history.writes = writes;
    report(world, hunt, &history);
    for (uint32_t i = 0; i < history.change_count; i++)
        free((void *)(uintptr_t)changes[i].supplies);
    free(changes);
    free(writes);
}

void observer_check(struct world *world, uint64_t epoch)
{
    for (uint32_t i = 0; i < world->options.nodes; i++)
        read_board(world, &world->nodes[i], final_complete_board(world->nodes[i].core), true);
    /* Without the event feed, no response shows how all claims were decided. */
    for (uint32_t i = 0; i < world->hunt_count && world->events.last; i++) {
        const struct played_hunt *played = &world->hunts[i];
        if (!played->known || played->ending)
            continue;
        const struct hunt *hunt =
            system_state_hunt(cluster_system(world_system_leader(world)->core), played->number);
        const struct observed_hunt *observed = &world->observer->hunts[played->number];
        check_hunt(world, hunt,
                   (struct checker_history){
                       .epoch_us = UINT64_C(1000) * world->settings.epoch_ms,
                       .treasures = hunt->names.count,
                       .last_epoch = epoch,
                       .receipts = observed->receipts.items,
                       .receipt_count = observed->receipts.count,
                       .boards = observed->boards.items,
                       .board_count = observed->boards.count,
                   });
    }
}
