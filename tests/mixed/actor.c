/* The actor for one core. The include path selects this tree's or the first release's. */
#include "tests/mixed/actor.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/cluster.h"
#include "cluster/epochs/global_board.h"
#include "cluster/epochs/merge.h"
#include "cluster/hunt/definition.h"
#include "cluster/ranges/range_state.h"
#include "proto/peer_message.h"

#ifndef RULES_FIRST /* the first release, whose headers use other names */
#define cluster_event   event
#define peer_frame      peer_piece
#define peer_frame_next peer_piece_next
#endif

#define READS_MAX 64

struct reading {
    uint32_t group;
    uint64_t first, last;
};

struct actor {
    struct cluster *core;
    struct actor_world world;
    struct arena incoming;
    struct reading reads[READS_MAX];
    uint32_t read_count;
    bool wrote;
    struct effects effects;
};

static struct now time_of(struct actor_now now)
{
    return (struct now){
        .monotonic_us = now.monotonic_us,
        .physical_us = now.physical_us,
        .uncertainty_us = 1000,
    };
}

static void wish(struct actor *actor, const struct actor_wish *wish)
{
    actor->world.wish(actor->world.context, wish);
}

/* --- Effects ---------------------------------------------------------------------------------- */

static void send_message(struct actor *actor, const struct effect *effect)
{
    const size_t capacity = peer_message_bytes_max(effect->send.message);
    uint8_t *frame = malloc(capacity);
    CHECK(frame != NULL);
    struct writer writer;
    writer_init(&writer, frame, capacity);
    peer_message_write(effect->send.message, &writer);
    wish(actor, &(struct actor_wish){
                    .kind = ACTOR_SEND,
                    .node = effect->send.node,
                    .index = actor->effects.stamp,
                    .data = frame,
                    .bytes = (uint32_t)writer.used,
                });
    free(frame);
}

static void append(struct actor *actor, const struct effect *effect)
{
    const uint32_t count = effect->append.count;
    struct actor_entry *entries = calloc(count > 0 ? count : 1, sizeof *entries);
    CHECK(entries != NULL);
    for (uint32_t i = 0; i < count; i++) {
        const struct log_entry *entry = &effect->append.entries[i];
        entries[i] = (struct actor_entry){entry->term, entry->type, entry->bytes, entry->data};
    }
    wish(actor, &(struct actor_wish){
                    .kind = ACTOR_APPEND,
                    .group = effect->group,
                    .index = effect->append.first,
                    .entries = entries,
                    .count = count,
                });
    free(entries);
}

static void reply(struct actor *actor, const struct reply *reply)
{
    const struct result *result = &reply->result;
    struct actor_result told = {
        .token = reply->token,
        .seq = result->seq,
        .outcome = (uint32_t)result->outcome,
        .points = result->points,
        .treasure = result->treasure,
        .hlc = result->hlc,
        .epoch = result->epoch,
        .log_index = result->log_index,
        .replayed = result->replayed,
    };
    memcpy(told.player, &result->player, sizeof told.player);
    wish(actor, &(struct actor_wish){.kind = ACTOR_RESULT, .result = &told});
}

static void snapshot(struct actor *actor, const struct effect *effect, enum actor_wish_kind kind)
{
    wish(actor, &(struct actor_wish){
                    .kind = kind,
                    .group = effect->group,
                    .index = effect->snapshot.index,
                    .term = effect->snapshot.term,
                    .data = effect->snapshot.data,
                    .bytes = effect->snapshot.bytes,
                    .count = effect->snapshot.chunk,
                });
}

static void write_hard_state(struct actor *actor, const struct effect *effect)
{
    const struct hard_state *state = &effect->hard_state;
    wish(actor, &(struct actor_wish){
                    .kind = ACTOR_HARD_STATE,
                    .group = effect->group,
                    .hard_state = {state->term, state->vote, state->replica},
                });
}

/* Effect kinds that only later releases have concern the node, not the cluster. */
static void carry_out(struct actor *actor, const struct effect *effect)
{
    actor->wrote |= effect->ticket != 0;
    switch ((int)effect->kind) {
    case EFFECT_SEND:
        send_message(actor, effect);
        break;
    case EFFECT_HARD_STATE:
        write_hard_state(actor, effect);
        break;
    case EFFECT_APPEND:
        append(actor, effect);
        break;
    case EFFECT_TRUNCATE:
        wish(actor, &(struct actor_wish){.kind = ACTOR_TRUNCATE,
                                         .group = effect->group,
                                         .index = effect->truncate.from});
        break;
    case EFFECT_COMPACT:
        wish(actor, &(struct actor_wish){.kind = ACTOR_COMPACT,
                                         .group = effect->group,
                                         .index = effect->compact.index,
                                         .term = effect->compact.term,
                                         .through = effect->compact.through});
        break;
    case EFFECT_READ_LOG:
        CHECK(actor->read_count < READS_MAX);
        actor->reads[actor->read_count++] =
            (struct reading){effect->group, effect->read_log.first, effect->read_log.last};
        break;
    case EFFECT_REPLY:
        for (uint32_t i = 0; i < effect->reply.count; i++)
            reply(actor, &effect->reply.replies[i]);
        break;
    case EFFECT_DEFINED:
        wish(actor, &(struct actor_wish){.kind = ACTOR_DEFINED,
                                         .count = (uint32_t)effect->defined.status,
                                         .index = effect->defined.active_from_epoch});
        break;
    case EFFECT_PUBLISH:
        global_board_release(effect->publish.board);
        break;
    case EFFECT_SNAPSHOT_BEGIN:
        snapshot(actor, effect, ACTOR_SNAPSHOT_BEGIN);
        break;
    case EFFECT_SNAPSHOT_CHUNK:
        snapshot(actor, effect, ACTOR_SNAPSHOT_CHUNK);
        break;
    case EFFECT_SNAPSHOT_COMMIT:
        snapshot(actor, effect, ACTOR_SNAPSHOT_COMMIT);
        break;
    case EFFECT_SNAPSHOT_ABORT:
        snapshot(actor, effect, ACTOR_SNAPSHOT_ABORT);
        break;
    case EFFECT_NOTE:
        wish(actor, &(struct actor_wish){.kind = ACTOR_NOTE,
                                         .text = effect->note.text,
                                         .count = effect->note.level == NOTE_ERROR});
        break;
    default:
        break;
    }
}

/* --- Stepping --------------------------------------------------------------------------------- */

static void step_once(struct actor *actor, struct actor_now now, const struct cluster_event *event)
{
    const struct now time = time_of(now);
    const enum status status = cluster_step(actor->core, &time, event, &actor->effects);
    CHECK(status == STATUS_OK);
    for (uint32_t i = 0; i < actor->effects.count; i++)
        carry_out(actor, &actor->effects.list[i]);
}

static void end_turn(struct actor *actor)
{
    if (actor->wrote)
        wish(actor,
             &(struct actor_wish){.kind = ACTOR_TURN_ENDS, .index = cluster_ticket(actor->core)});
    actor->wrote = false;
    cluster_turn_end(actor->core);
}

static void step_through(struct actor *actor, struct actor_now now,
                         const struct cluster_event *event)
{
    step_once(actor, now, event);
    while (actor->effects.more) {
        end_turn(actor);
        step_once(actor, now, &(struct cluster_event){.kind = EVENT_CONTINUE});
    }
}

static void answer_read(struct actor *actor, struct actor_now now)
{
    const struct reading reading = actor->reads[--actor->read_count];
    uint32_t count = 0;
    const struct actor_entry *read =
        actor->world.read(actor->world.context, reading.group, reading.first, reading.last, &count);
    struct log_entry *entries = calloc(count, sizeof *entries);
    CHECK(entries != NULL);
    for (uint32_t i = 0; i < count; i++)
        entries[i] = (struct log_entry){
            .term = read[i].term,
            .type = (enum entry_type)read[i].type,
            .data = read[i].data,
            .bytes = read[i].bytes,
        };
    const struct cluster_event event = {
        .kind = EVENT_LOG_READ,
        .log_read = {.group = reading.group,
                     .first = reading.first,
                     .entries = entries,
                     .count = count},
    };
    step_through(actor, now, &event);
    free(entries);
}

/* Steps one event and its immediate follow-up events. */
static void step(struct actor *actor, struct actor_now now, const struct cluster_event *event)
{
    step_through(actor, now, event);
    if (cluster_gathered(actor->core))
        step_through(actor, now, &(struct cluster_event){.kind = EVENT_FLUSH});
    while (actor->read_count > 0)
        answer_read(actor, now);
    end_turn(actor);
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static void describe(struct member *member, uint32_t number, uint64_t boot)
{
    char name[8];
    *member = (struct member){.id = number + 1, .boot = boot};
    const int length = snprintf(name, sizeof name, "n%u", (unsigned)(number + 1));
    const enum status named = name_set(&member->name, name, (size_t)length);
    CHECK(named == STATUS_OK);
    (void)snprintf(member->http, sizeof member->http, "10.0.0.%u:80", (unsigned)(number + 1));
    (void)snprintf(member->peer, sizeof member->peer, "tcp://10.0.0.%u:90", (unsigned)(number + 1));
}

static void found(struct actor *actor, const struct actor_start *start)
{
    struct member members[ACTOR_NODES];
    for (uint32_t i = 0; i < ACTOR_NODES; i++)
        describe(&members[i], i, 1);
    const struct settings settings = {
        .cluster_id = 77,
        .first_epoch = start->first_epoch,
        .ranges = ACTOR_RANGES,
        .replicas = ACTOR_NODES,
        .epoch_ms = start->epoch_ms,
        .replace_after_ms = 30000,
        .players_max = 4000,
    };
    struct cluster_event event = {
        .kind = EVENT_FOUND,
        .found = {.settings = &settings, .members = members, .count = ACTOR_NODES},
    };
#ifdef RULES_FIRST /* the first release has only this level, and no field for it */
    event.found.level = RULES_FIRST;
#endif
    step(actor, start->now, &event);
}

static void restore_snapshot(struct actor *actor, const struct actor_start *start,
                             const struct actor_stored *stored, struct hard_state hard_state)
{
    for (uint32_t i = 0; i < stored->chunk_count; i++) {
        const struct cluster_event event = {
            .kind = EVENT_RESTORE_SNAPSHOT,
            .restore_snapshot = {.group = stored->group,
                                 .hard_state = hard_state,
                                 .index = stored->snapshot_index,
                                 .term = stored->snapshot_term,
                                 .chunk = i,
                                 .last = i + 1 == stored->chunk_count,
                                 .data = stored->chunks[i].data,
                                 .bytes = stored->chunks[i].bytes},
        };
        step_once(actor, start->now, &event);
    }
}

static void restore(struct actor *actor, const struct actor_start *start,
                    const struct actor_stored *stored)
{
    const struct hard_state hard_state = {
        .term = stored->hard_state.term,
        .vote = stored->hard_state.vote,
        .replica = stored->hard_state.replica,
    };
    restore_snapshot(actor, start, stored, hard_state);
    struct log_entry *entries = calloc(stored->count + 1, sizeof *entries);
    CHECK(entries != NULL);
    for (uint32_t i = 0; i < stored->count; i++)
        entries[i] = (struct log_entry){
            .term = stored->entries[i].term,
            .type = (enum entry_type)stored->entries[i].type,
            .data = stored->entries[i].data,
            .bytes = stored->entries[i].bytes,
        };
    const struct cluster_event event = {
        .kind = EVENT_RESTORE,
        .restore = {.group = stored->group,
                    .hard_state = hard_state,
                    .first = stored->first,
                    .entries = entries,
                    .count = stored->count},
    };
    step_once(actor, start->now, &event);
    free(entries);
}

static struct actor *start_actor(const struct actor_start *start, const struct actor_world *world)
{
    struct actor *actor = calloc(1, sizeof *actor);
    CHECK(actor != NULL);
    struct cluster_config config = {
        .node = start->number + 1,
        .seed = start->seed,
        .index_secret = start->seed * UINT64_C(0x9e3779b97f4a7c15),
        .tail_bytes_max = TAIL_BYTES_MAX,
        .snapshot_bytes = start->snapshot_bytes,
        .spread_after_ms = 1000,
    };
#ifdef RULES_FIRST /* any node may be downgraded to the first release */
    config.level_wait_ms = UINT32_MAX;
#endif
    describe(&config.self, start->number, start->boot);
    actor->world = *world;
    arena_init(&actor->incoming);
    actor->core = cluster_new(&config);
    CHECK(actor->core != NULL);
    if (start->stored_count == 0) {
        found(actor, start);
        return actor;
    }
    for (uint32_t i = 0; i < start->stored_count; i++)
        restore(actor, start, &start->stored[i]);
    step(actor, start->now, &(struct cluster_event){.kind = EVENT_START});
    return actor;
}

static void end_actor(struct actor *actor)
{
    cluster_free(actor->core);
    arena_fini(&actor->incoming);
    free(actor);
}

/* --- Events ----------------------------------------------------------------------------------- */

static void tick(struct actor *actor, struct actor_now now)
{
    step(actor, now, &(struct cluster_event){.kind = EVENT_TICK});
}

static void persisted(struct actor *actor, struct actor_now now, uint64_t ticket)
{
    step(actor, now, &(struct cluster_event){.kind = EVENT_PERSISTED, .ticket = ticket});
}

/* Unknown frames are skipped, as on a real node. */
static void receive(struct actor *actor, struct actor_now now, const struct actor_wish *letter,
                    uint64_t boot)
{
    struct reader body;
    struct peer_frame frame;
    struct message message;
    reader_init(&body, letter->data, letter->bytes);
    const bool found = peer_frame_next(&body, &frame);
    CHECK(found);
    const enum status status = peer_message_read(&message, &actor->incoming, &frame);
    CHECK(status == STATUS_OK || status == STATUS_UNSUPPORTED);
    if (status == STATUS_OK) {
        const struct cluster_event event = {
            .kind = EVENT_MESSAGE,
            .received = {.node = letter->node,
                         .boot = boot,
                         .stamp = letter->index,
                         .message = &message},
        };
        step(actor, now, &event);
    }
    arena_reset(&actor->incoming, 1 << 16);
}

static void link_changed(struct actor *actor, struct actor_now now, uint64_t node,
                         enum actor_link link)
{
    static const enum members_link links[] = {
        [ACTOR_LINK_UP] = MEMBERS_LINK_UP,
        [ACTOR_LINK_DOWN] = MEMBERS_LINK_DOWN,
        [ACTOR_LINK_REFUSED] = MEMBERS_LINK_REFUSED,
    };
    const struct cluster_event event = {.kind = EVENT_LINK,
                                        .link = {.node = node, .what = links[link]}};
    step(actor, now, &event);
}

static void act(struct actor *actor, struct actor_now now, uint64_t token, const uint8_t *bytes,
                size_t size)
{
    struct action action;
    struct reader reader;
    reader_init(&reader, bytes, size);
    const bool decoded = action_decode(&action, &reader);
    CHECK(decoded);
    const struct cluster_event event = {
        .kind = EVENT_ACTIONS,
        .actions = {.token = token, .list = &action, .count = 1},
    };
    step(actor, now, &event);
}

static void define(struct actor *actor, struct actor_now now, const uint8_t *bytes, size_t size)
{
    struct definition *definition;
    const enum status decoded = definition_decode(&definition, bytes, size);
    CHECK(decoded == STATUS_OK);
    const struct cluster_event event = {
        .kind = EVENT_DEFINE,
        .define = {.token = 1, .definition = definition},
    };
    step(actor, now, &event);
    definition_free(definition);
}

static void snapshot_moved(struct actor *actor, struct actor_now now, uint32_t group,
                           uint64_t index, uint32_t chunks)
{
    struct cluster_event event = {
        .kind = chunks > 0 ? EVENT_SNAPSHOT_WRITTEN : EVENT_SNAPSHOT_STORED,
        .snapshot = {.group = group, .index = index, .chunks = chunks, .bytes = 1000},
    };
    event.snapshot.status = STATUS_OK;
    step(actor, now, &event);
}

static void look(const struct actor *actor, struct actor_state *ret_state)
{
    *ret_state = (struct actor_state){0};
    for (uint32_t range = 0; range < ACTOR_RANGES; range++) {
        const struct range_state *state = cluster_range_state(actor->core, range);
        uint64_t term;
        if (state == NULL)
            continue;
        ret_state->applied[range] = cluster_applied(actor->core, range);
        ret_state->digest[range] = range_state_digest(state);
        ret_state->settled_next[range] = range_state_settle_next(state);
        ret_state->leads += cluster_leads(actor->core, range, &term);
    }
    struct global_board *board = cluster_newest_board(actor->core);
    if (board == NULL)
        return;
    ret_state->complete = board->complete;
    ret_state->board_epoch = board->through;
    ret_state->board_digest = board->digest;
    global_board_release(board);
}

const struct actor_program actor_program = {
    .start = start_actor,
    .end = end_actor,
    .tick = tick,
    .persisted = persisted,
    .receive = receive,
    .link = link_changed,
    .act = act,
    .define = define,
    .snapshot = snapshot_moved,
    .look = look,
};
