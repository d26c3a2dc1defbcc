#include "node/peers/peers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/base/address.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/peers/peers_parts.h"

/* Delay before an acknowledgement is sent on its own. */
#define CONFIRM_MS 200

/* Interval between link checks. */
#define TICK_US 50000

/* Minimum interval between log lines about rejected messages. */
#define REFUSED_AGAIN_MS 60000

/* Lifetime of a temporary link. */
#define TEMPORARY_LINK_MS 5000

/* With more blocked closes than this, nng is considered broken. */
#define STUCK_MAX 3

uint64_t peers_now_ms(void)
{
    return clock_monotonic_ms();
}

static struct link *peers_find(struct peers *peers, uint64_t peer)
{
    for (uint32_t i = 0; i < peers->links_end; i++) {
        if (peers->links[i].in_use && peers->links[i].peer == peer)
            return &peers->links[i];
    }
    return NULL;
}

struct sender *peers_sender(struct peers *peers, uint64_t node)
{
    for (uint32_t i = 0; i < peers->sender_count; i++) {
        if (peers->senders[i].node == node)
            return &peers->senders[i];
    }
    return NULL;
}

void peers_log_drop(const struct link *link, enum drop_reason reason, uint64_t count)
{
    drop_log_note(&link->peers->drops, reason, log_text("to", link->address), count,
                  peers_now_ms());
}

/* --- Receiving -------------------------------------------------------------------------------- */

/* Evicts the least recently heard sender if the table is full. */
static struct sender *add_sender(struct peers *peers, uint64_t node)
{
    struct sender *sender = &peers->senders[0];
    if (peers->sender_count < PEERS_MAX) {
        sender = &peers->senders[peers->sender_count++];
    } else {
        for (uint32_t i = 1; i < PEERS_MAX; i++) {
            if (peers->senders[i].at_ms < sender->at_ms)
                sender = &peers->senders[i];
        }
    }
    *sender = (struct sender){.node = node};
    return sender;
}

/* Replay protection: boots and numbers must increase. Separate bulk has its own sequence, since it
 * is reordered relative to the rest. */
static bool is_fresh(struct peers *peers, const struct envelope *envelope, uint64_t now_ms)
{
    struct sender *sender = peers_sender(peers, envelope->node);
    if (sender == NULL)
        sender = add_sender(peers, envelope->node);
    if (envelope->boot < sender->boot)
        return false;
    if (envelope->boot > sender->boot)
        *sender = (struct sender){.node = envelope->node, .boot = envelope->boot};
    uint64_t *newest =
        (envelope->number & NUMBER_BULK) != 0 ? &sender->bulk_number : &sender->number;
    const uint64_t number = envelope->number & ~NUMBER_PROBE;
    if (number <= *newest)
        return false;
    *newest = number;
    sender->at_ms = now_ms;
    return true;
}

static void note_confirmed(struct link *link, uint64_t heard, uint64_t now_ms)
{
    if (heard <= link->confirmed)
        return;
    link->confirmed = heard;
    link->since_ms = heard >= link->sent ? 0 : now_ms;
    link->patience_ms = PEERS_SILENT_MS;
    if (link->bulk.count > 0) /* bulk may be waiting for this acknowledgement */
        loop_timer_now(link->peers->soon);
    if (link->works || !link->up)
        return;
    link->works = true;
    link->peers->settings.news(link->peers->settings.context, link->peer, PEER_WORKS);
}

/* Logs once a minute while the fault lasts. Messages for a node's previous boot are harmless, and
 * logged only once. */
static void note_refused(struct peers *peers, const char *from, enum envelope_fault fault,
                         uint64_t now_ms)
{
    peers->measures.refused[fault]++;
    const uint64_t reported_ms = peers->refused_ms[fault];
    if (reported_ms != 0 &&
        (fault == ENVELOPE_OTHER_NODE || now_ms - reported_ms < REFUSED_AGAIN_MS))
        return;
    peers->refused_ms[fault] = now_ms;
    log_write(LOG_LEVEL_WARNING, "a peer's message was refused; more of the kind are only counted",
              LOG_FIELDS(log_text("why", envelope_fault_name(fault)), log_text("from", from),
                         log_number("refused", peers->measures.refused[fault])));
}

static void deliver(struct peers *peers, const struct envelope *envelope, size_t body_bytes,
                    uint64_t now_ms)
{
    const bool to_us =
        envelope->to_node == peers->settings.node && envelope->to_boot == peers->settings.boot;
    struct link *link = peers_find(peers, envelope->node);
    if (link != NULL && to_us)
        note_confirmed(link, envelope->heard, now_ms);
    if (body_bytes == 0)
        return;
    const bool apart = (envelope->number & NUMBER_BULK) != 0; /* never acknowledged */
    if (link != NULL && !apart && link->owes_ms == 0)
        link->owes_ms = now_ms + CONFIRM_MS;
    const struct peer_delivery message = {
        .node = envelope->node,
        .boot = envelope->boot,
        .stamp = envelope->stamp,
        .to_us = to_us,
        .body = peers->buffer,
        .body_bytes = body_bytes,
    };
    peers->settings.received(peers->settings.context, &message);
}

/* Receiving our own message shows that a seed address is this node's. */
static bool is_own(const struct peers *peers, const struct envelope *envelope)
{
    return envelope->node == peers->settings.node || envelope->node == peers->speaks_as;
}

/* Returns false if the message is not for this boot. Every restarting node overhears messages to
 * its earlier one: that is no warning. */
static bool overhear(struct peers *peers, const struct raw_message *raw_message,
                     const struct envelope *envelope, size_t body_bytes, bool missed)
{
    char source[RAW_MESSAGE_SOURCE_BYTES];
    raw_message_source(raw_message, source);
    if (is_own(peers, envelope))
        missed = envelope->boot != peers->settings.boot;
    else if (envelope->cluster != 0)
        peers->settings.overheard(
            peers->settings.context,
            &(struct peer_outsider){missed ? ENVELOPE_OTHER_NODE : ENVELOPE_OK, source, envelope,
                                    peers->buffer, body_bytes});
    if (missed) {
        peers->measures.refused[ENVELOPE_OTHER_NODE]++;
        drop_log_note(&peers->drops, DROP_MISADDRESSED, log_text("from", source), 1,
                      peers_now_ms());
    }
    return !missed;
}

/* Returns true if the message is from the former cluster, and so is not rejected after all. */
static bool reject(struct peers *peers, const struct raw_message *raw_message,
                   enum envelope_fault fault, uint64_t now_ms)
{
    const struct envelope_reader reader = {.ring = &peers->settings.ring, .overhears = true};
    char source[RAW_MESSAGE_SOURCE_BYTES];
    struct envelope envelope;
    struct peer_outsider from = {.fault = fault, .source = source, .body = peers->buffer};
    raw_message_source(raw_message, source);
    if (fault == ENVELOPE_OTHER_CLUSTER &&
        envelope_open(&envelope, &reader, raw_message->data, raw_message->bytes, peers->buffer,
                      &from.body_bytes) == ENVELOPE_OK)
        from.envelope = &envelope;
    if (from.envelope != NULL && from.envelope->cluster == peers->settings.former) {
        peers->settings.heard_former(peers->settings.context, &from);
        return true;
    }
    note_refused(peers, source, fault, now_ms);
    if (peers->settings.rejected != NULL)
        peers->settings.rejected(peers->settings.context, &from);
    return false;
}

static bool receive(void *context, const struct raw_message *raw_message)
{
    struct peers *peers = context;
    const uint64_t now_ms = peers_now_ms();
    const struct envelope_reader reader = {
        .cluster = peers->settings.cluster,
        .node = peers->settings.node,
        .boot = peers->settings.boot,
        .ring = &peers->settings.ring,
        .overhears = peers->overhears,
    };
    struct envelope envelope;
    size_t body_bytes;
    const enum envelope_fault fault = envelope_open(&envelope, &reader, raw_message->data,
                                                    raw_message->bytes, peers->buffer, &body_bytes);
    if (fault != ENVELOPE_OK)
        return reject(peers, raw_message, fault, now_ms);
    const enum envelope_fault missed =
        peers->overhears ? envelope_misses(&envelope, &reader) : ENVELOPE_OK;
    if (missed == ENVELOPE_OTHER_CLUSTER && !is_own(peers, &envelope))
        return reject(peers, raw_message, missed, now_ms);
    if (peers->overhears &&
        !overhear(peers, raw_message, &envelope, body_bytes, missed != ENVELOPE_OK))
        return true;
    if (!is_fresh(peers, &envelope, now_ms)) {
        peers->measures.replayed++;
        drop_log_note(&peers->drops, DROP_REPLAYED, log_id("node", envelope.node), 1, now_ms);
        return false; /* a replay proves nothing about its sender */
    }
    peers->measures.received++;
    peers->measures.received_bytes += raw_message->bytes;
    const bool is_probe = (envelope.number & NUMBER_PROBE) != 0;
    if (is_probe)
        peer_listener_follow(raw_message, envelope.node);
    deliver(peers, &envelope, is_probe ? 0 : body_bytes, now_ms);
    return true;
}

static void on_progress(void *context, uint64_t node)
{
    const struct peers *peers = context;
    peers->settings.progressed(peers->settings.context, node);
}

static void on_connection_dropped(void *context, const char *from)
{
    struct peers *peers = context;
    peers->measures.connections_dropped++;
    drop_log_note(&peers->drops, DROP_CONNECTION, log_text("from", from), 1, peers_now_ms());
}

static bool is_ready(void *context)
{
    const struct peers *peers = context;
    return peers->settings.ready == NULL || peers->settings.ready(peers->settings.context);
}

static void send_all(struct peers *peers)
{
    for (uint32_t i = 0; i < peers->links_end; i++) {
        if (peers->links[i].in_use)
            peers_send_link(peers, &peers->links[i]);
    }
}

static void on_soon(void *context)
{
    send_all(context);
}

static void on_woken(void *context)
{
    struct peers *peers = context;
    eventfd_t count;
    (void)eventfd_read(peers->wake, &count);
    send_all(peers);
}

static void close_link(struct link *link)
{
    peers_hang_up(link);
    where_end(&link->where);
    peers_queue_fini(&link->queue);
    peers_queue_fini(&link->bulk);
    *link = (struct link){0};
}

static void drop_link(struct link *link)
{
    const uint32_t queued = link->queue.count + link->bulk.count;
    link->peers->measures.dropped_unlinked += queued;
    peers_log_drop(link, DROP_NO_LINK, queued);
    close_link(link);
}

static void on_timer(void *context)
{
    struct peers *peers = context;
    const uint64_t now_ms = peers_now_ms();
    peer_listener_watch(peers->listener, now_ms);
    for (uint32_t i = 0; i < peers->links_end; i++) {
        struct link *link = &peers->links[i];
        if (link->in_use && link->until_ms != 0 && now_ms >= link->until_ms)
            drop_link(link);
        if (link->in_use)
            peers_watch(peers, link);
        if (link->in_use)
            peers_send_link(peers, link);
    }
    if (bulk_stuck(peers->bulk) >= STUCK_MAX && !peers->reported_stuck) {
        peers->reported_stuck = true;
        peers->settings.stuck(peers->settings.context);
    }
    loop_timer_aligned(peers->timer, TICK_US);
}

/* Runs on nng's threads. */
static void wake_loop(void *context)
{
    const struct peers *peers = context;
    (void)eventfd_write(peers->wake, 1);
}

/* --- Links ------------------------------------------------------------------------------------ */

static struct link *free_link(struct peers *peers)
{
    uint32_t at = 0;
    while (at < PEERS_MAX && peers->links[at].in_use)
        at++;
    if (at == PEERS_MAX)
        return NULL;
    if (at == peers->links_end)
        peers->links_end++;
    return &peers->links[at];
}

static enum status make_link(struct peers *peers, uint64_t peer, const char *address,
                             struct link **ret_link)
{
    struct link made = {.peers = peers, .in_use = true, .peer = peer};
    if (strlen(address) > ADDRESS_LENGTH_MAX || where_begin(&made.where, address) != STATUS_OK)
        return STATUS_INVALID;
    struct link *link = free_link(peers);
    if (link == NULL)
        return STATUS_FULL;
    (void)snprintf(made.address, sizeof made.address, "%s", address);
    made.patience_ms = PEERS_SILENT_MS;
    *link = made;
    peers_watch(peers, link); /* dials, without callbacks */
    *ret_link = link;
    return STATUS_OK;
}

enum status peers_link(struct peers *peers, uint64_t node, const char *address)
{
    CHECK(node != 0);
    CHECK(node != peers->settings.node);
    struct link *link = peers_find(peers, node);
    if (link != NULL && strcmp(link->address, address) == 0)
        return STATUS_OK;
    struct link *made;
    const enum status status = make_link(peers, node, address, &made);
    /* Frames queued for the old address are dropped; retries go to the new one. */
    if (status == STATUS_OK && link != NULL)
        drop_link(link);
    return status;
}

/* Finds the link to the address, or creates one that expires at `until_ms`. */
static enum status link_address(struct peers *peers, const char *address, bool former,
                                uint64_t until_ms, struct link **ret_link)
{
    uint32_t passing = 0;
    for (uint32_t i = 0; i < peers->links_end; i++) {
        struct link *link = &peers->links[i];
        passing += link->in_use && link->until_ms != 0;
        if (link->in_use && link->is_address && link->former == former &&
            strcmp(link->address, address) == 0) {
            if (link->until_ms != 0)
                link->until_ms = until_ms;
            *ret_link = link;
            return STATUS_OK;
        }
    }
    if (until_ms != 0 && passing == PEERS_TEMPORARY_MAX)
        return STATUS_FULL; /* leave space for links to members */
    struct link *link;
    const enum status status = make_link(peers, 0, address, &link);
    if (status != STATUS_OK)
        return status;
    link->is_address = true;
    link->former = former;
    link->until_ms = until_ms;
    /* Node ids are random, and never this small. */
    link->peer = (uint64_t)(link - peers->links) + 1;
    *ret_link = link;
    return STATUS_OK;
}

enum status peers_link_address(struct peers *peers, const char *address, uint64_t *ret_peer)
{
    struct link *link;
    const enum status status = link_address(peers, address, false, 0, &link);
    if (status == STATUS_OK)
        *ret_peer = link->peer;
    return status;
}

void peers_unlink(struct peers *peers, uint64_t peer)
{
    struct link *link = peers_find(peers, peer);
    if (link != NULL)
        drop_link(link);
}

const char *peers_address(struct peers *peers, uint64_t peer)
{
    const struct link *link = peers_find(peers, peer);
    return link != NULL ? link->address : "";
}

const char *peers_problem(struct peers *peers, uint64_t peer)
{
    const struct link *link = peers_find(peers, peer);
    return link != NULL && !link->up ? link->where.problem : NULL;
}

static void drop_unlinked(struct peers *peers, struct log_field to)
{
    peers->measures.dropped_unlinked++;
    drop_log_note(&peers->drops, DROP_NO_LINK, to, 1, peers_now_ms());
}

/* Returns the link that queued the frame, or NULL if it was dropped. */
static const struct link *enqueue(struct peers *peers, uint64_t peer, bool bulk, const void *frame,
                                  size_t bytes)
{
    struct link *link = peers_find(peers, peer);
    if (link == NULL) {
        drop_unlinked(peers, log_id("node", peer));
        return NULL;
    }
    if (peers_queue_add(bulk ? &link->bulk : &link->queue, frame, bytes, peers_now_ms()))
        return link;
    peers->measures.dropped_full++;
    peers_log_drop(link, DROP_QUEUE_FULL, 1);
    return NULL;
}

bool peers_send(struct peers *peers, uint64_t peer, const void *frame, size_t bytes)
{
    return enqueue(peers, peer, false, frame, bytes) != NULL;
}

bool peers_send_bulk(struct peers *peers, uint64_t peer, const void *frame, size_t bytes)
{
    const struct link *link = enqueue(peers, peer, true, frame, bytes);
    if (link == NULL)
        return false;
    if (link->bulk.count == 1) /* otherwise a send is already pending */
        loop_timer_now(peers->soon);
    return true;
}

void peers_probe(struct peers *peers, uint64_t peer, uint64_t boot, bool redial)
{
    struct link *link = peers_find(peers, peer);
    if (link == NULL)
        return;
    if (redial)
        peers_replace_bulk(peers, link);
    link->probed_boot = boot;
    link->probe_due = true;
    loop_timer_now(peers->soon);
}

bool peers_send_to(struct peers *peers, const char *address, bool former, const void *frame,
                   size_t bytes)
{
    struct link *link;
    if (link_address(peers, address, former, peers_now_ms() + TEMPORARY_LINK_MS, &link) ==
        STATUS_OK)
        return peers_send(peers, link->peer, frame, bytes);
    drop_unlinked(peers, log_text("to", address));
    return false;
}

void peers_flush(struct peers *peers, uint64_t stamp)
{
    peers->stamp = stamp;
    for (uint32_t i = 0; i < peers->links_end; i++) {
        struct link *link = &peers->links[i];
        if (link->in_use && link->queue.count > 0)
            peers_send_link(peers, link);
    }
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static enum status begin(struct peers *peers)
{
    const struct peer_listener_settings settings = {
        .listen = peers->settings.listen,
        .message_bytes_max = ENVELOPE_MESSAGE_MAX,
        .node = peers->settings.node,
        .boot = peers->settings.boot,
        .ready = is_ready,
        .receive = receive,
        .progressed = on_progress,
        .dropped = on_connection_dropped,
        .context = peers,
    };
    randombytes_buf(peers->padding, sizeof peers->padding);
    peers->buffer = malloc(ENVELOPE_SCRATCH_BYTES);
    peers->wake = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (peers->buffer == NULL || peers->wake < 0)
        return STATUS_NO_MEMORY;
    peers->woken = loop_reader_new(peers->base, peers->wake, LOOP_URGENT, on_woken, peers);
    peers->timer = loop_timer_new(peers->base, LOOP_URGENT, on_timer, peers);
    /* After the round's requests, so that their frames to one peer share a message. */
    peers->soon = loop_timer_new(peers->base, LOOP_REQUESTS, on_soon, peers);
    if (peers->woken == NULL || peers->timer == NULL || peers->soon == NULL)
        return STATUS_NO_MEMORY;
    enum status status = bulk_open(&peers->bulk, wake_loop, peers);
    if (status == STATUS_OK)
        status = peer_listener_open(&peers->listener, &settings, peers->base);
    if (status == STATUS_OK)
        loop_timer_aligned(peers->timer, TICK_US);
    return status;
}

enum status peers_open(struct peers **ret_peers, const struct peers_settings *settings,
                       struct event_base *base)
{
    CHECK(settings->node != 0);
    CHECK(settings->boot != 0);
    struct peers *peers = calloc(1, sizeof *peers);
    if (peers == NULL)
        return STATUS_NO_MEMORY;
    peers->settings = *settings;
    peers->base = base;
    peers->wake = -1;
    peers->speaks_as = settings->node;
    const enum status status = begin(peers);
    if (status != STATUS_OK) {
        peers_close(peers);
        return status;
    }
    peers->settings.listen = NULL; /* not owned */
    *ret_peers = peers;
    return STATUS_OK;
}

void peers_close(struct peers *peers)
{
    if (peers == NULL)
        return;
    for (uint32_t i = 0; i < PEERS_MAX; i++) {
        if (peers->links[i].in_use)
            close_link(&peers->links[i]);
    }
    peer_listener_close(peers->listener);
    const bool closed = bulk_close(peers->bulk);
    loop_event_free(peers->woken);
    loop_event_free(peers->timer);
    loop_event_free(peers->soon);
    if (!closed) {
        log_write(LOG_LEVEL_WARNING, "links could not be closed: they end with the process", NULL);
        return; /* nng's threads may still wake the loop */
    }
    if (peers->wake >= 0)
        (void)close(peers->wake);
    free(peers->buffer);
    free(peers);
}

uint16_t peers_port(const struct peers *peers)
{
    return peer_listener_port(peers->listener);
}

void peers_set_cluster(struct peers *peers, uint64_t cluster)
{
    peers->settings.cluster = cluster;
}

void peers_set_timeouts(struct peers *peers, const struct timeouts *timeouts)
{
    peers->timeouts = *timeouts;
}

void peers_speak_as(struct peers *peers, uint64_t node)
{
    CHECK(node != 0);
    peers->speaks_as = node;
}

void peers_overhear(struct peers *peers, bool overhear)
{
    peers->overhears = overhear;
}

void peers_measure(const struct peers *peers, struct peers_measures *ret_measures)
{
    *ret_measures = peers->measures;
    for (uint32_t i = 0; i < peers->links_end; i++) {
        const struct link *link = &peers->links[i];
        if (!link->in_use)
            continue;
        ret_measures->links++;
        ret_measures->links_up += link->up;
        ret_measures->queued_bytes += link->queue.used + link->bulk.used;
    }
}
