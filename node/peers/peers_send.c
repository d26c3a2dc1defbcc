/* Outgoing messages. A link's queued frames are sent as one message once the previous is written.
 * Bulk uses its own connection once the peer's boot is known, or else follows the other frames. */
#include "cluster/base/check.h"
#include "node/peers/peers_parts.h"

/* A bulk connection that is not probed is replaced once a send has stalled for this long. */
#define BULK_STALL_MS 2000

/* Minimum interval between its dials. */
#define BULK_REDIAL_MS 20

static struct envelope address_to(struct peers *peers, const struct link *link)
{
    struct envelope envelope = {
        .cluster = link->former ? peers->settings.former : peers->settings.cluster,
        .node = peers->speaks_as,
        .boot = peers->settings.boot,
        .number = ++peers->number,
        .stamp = peers->stamp,
    };
    if (link->is_address)
        return envelope;
    envelope.to_node = link->peer;
    const struct sender *sender = peers_sender(peers, link->peer);
    /* A peer that has restarted would reject everything that names its earlier start, and may have
     * no link of its own over which to announce the new one. */
    if (sender != NULL && (link->conn == NULL || peer_conn_boot(link->conn) <= sender->boot)) {
        envelope.to_boot = sender->boot;
        envelope.heard = sender->number;
    }
    return envelope;
}

static void count_sent(struct peers *peers, size_t bytes)
{
    peers->measures.sent++;
    peers->measures.sent_bytes += bytes;
}

/* Sends the queue's first `bytes`; 0 only acknowledges. Returns false if out of memory. */
static bool send_envelope(struct peers *peers, struct link *link, size_t bytes, uint64_t now_ms)
{
    uint8_t *buffer = peer_conn_reserve(link->conn, envelope_bytes_max(bytes));
    if (buffer == NULL)
        return false;
    const struct envelope envelope = address_to(peers, link);
    const size_t size =
        envelope_close(&envelope, &peers->settings.ring, link->queue.data, bytes, buffer);
    peer_conn_send(link->conn, size);
    count_sent(peers, size);
    link->owes_ms = 0;
    if (bytes == 0)
        return true;
    peers_queue_consume(&link->queue, bytes);
    link->sent = envelope.number;
    /* Messages sent under another id are not acknowledged. */
    if (link->since_ms == 0 && !link->is_address && peers->speaks_as == peers->settings.node)
        link->since_ms = now_ms;
    return true;
}

void peers_send_once(struct peers *peers, struct link *link)
{
    if (peer_conn_idle(link->conn))
        (void)send_envelope(peers, link, peers_queue_first(&link->queue, PEERS_BULK_BYTES),
                            peers_now_ms());
}

static void drop_stale(const struct link *link, struct frame_queue *queue, uint64_t stale_ms,
                       uint64_t now_ms)
{
    if (queue->count == 0 || now_ms <= stale_ms)
        return;
    const uint32_t dropped = peers_queue_drop_before(queue, now_ms - stale_ms);
    link->peers->measures.dropped_stale += dropped;
    if (dropped > 0)
        peers_log_drop(link, DROP_STALE, dropped);
}

/* --- Bulk on its own connection --------------------------------------------------------------- */

/* Returns true if the known boot of the peer offered a bulk connection. Its messages must name
 * that boot. */
static bool has_bulk_conn(struct peers *peers, const struct link *link)
{
    const uint64_t boot = link->up ? peer_conn_boot(link->conn) : 0;
    const struct sender *sender = peers_sender(peers, link->peer);
    return boot != 0 && !link->is_address && sender != NULL && sender->boot == boot;
}

bool peers_accepts_probes(const struct link *link)
{
    return link->up && link->probed_boot != 0 && link->probed_boot == peer_conn_boot(link->conn);
}

/* Returns false if out of memory. */
static bool send_on_bulk_conn(struct peers *peers, struct link *link, uint64_t flags,
                              const void *body, size_t bytes)
{
    struct bulk_message message;
    if (bulk_message_new(&message, envelope_bytes_max(bytes)) != STATUS_OK)
        return false;
    struct envelope envelope = address_to(peers, link);
    CHECK(envelope.to_boot != 0);
    envelope.number |= flags;
    const size_t size = envelope_close(&envelope, &peers->settings.ring, body, bytes, message.data);
    bulk_send(link->apart, &message, size);
    count_sent(peers, size);
    return true;
}

static bool send_probe(struct peers *peers, struct link *link)
{
    if (!send_on_bulk_conn(peers, link, NUMBER_BULK | NUMBER_PROBE, peers->padding,
                           link->probed ? PEERS_PROBE_BYTES : PEERS_FIRST_PROBE_BYTES))
        return false;
    link->probed = true;
    link->probe_due = false;
    return true;
}

static bool send_queued_bulk(struct peers *peers, struct link *link)
{
    const size_t bytes = peers_queue_first(&link->bulk, PEERS_BULK_BYTES);
    if (!send_on_bulk_conn(peers, link, NUMBER_BULK, link->bulk.data, bytes))
        return false;
    peers_queue_consume(&link->bulk, bytes);
    return true;
}

void peers_replace_bulk(struct peers *peers, struct link *link)
{
    if (link->apart == NULL)
        return;
    bulk_hang_up(link->apart);
    link->apart = NULL;
    peers->measures.replaced++;
    peers_log_drop(link, DROP_BULK_STALLED, 1);
}

/* Returns true if the bulk connection can accept a message. */
static bool is_bulk_conn_idle(struct peers *peers, struct link *link, uint64_t now_ms)
{
    const uint64_t passed_ms = now_ms - link->bulk_conn_ms;
    if (link->apart != NULL) {
        const enum bulk_state state = bulk_state(link->apart);
        const uint32_t stall_ms = timeouts_extend(&peers->timeouts, BULK_STALL_MS, BULK_TRIPS);
        if (state == BULK_IDLE ||
            (state == BULK_BUSY && (peers_accepts_probes(link) || passed_ms < stall_ms)))
            return state == BULK_IDLE;
        peers_replace_bulk(peers, link);
    }
    if (passed_ms < BULK_REDIAL_MS)
        return false;
    link->bulk_conn_ms = now_ms;
    link->probed = false;
    link->apart = bulk_dial(peers->bulk, link->dialled);
    return link->apart != NULL && bulk_state(link->apart) == BULK_IDLE;
}

static bool has_bulk_to_send(const struct link *link)
{
    return link->bulk.count > 0 || (link->probe_due && peers_accepts_probes(link));
}

static void send_bulk(struct peers *peers, struct link *link, uint64_t now_ms)
{
    while (has_bulk_to_send(link) && is_bulk_conn_idle(peers, link, now_ms)) {
        const bool probes = peers_accepts_probes(link) && (link->probe_due || !link->probed);
        if (!(probes ? send_probe : send_queued_bulk)(peers, link))
            return;
        link->bulk_conn_ms = now_ms;
    }
}

/* --- Bulk on the main connection -------------------------------------------------------------- */

/* At most two messages with bulk are in flight; one that is unacknowledged for a second counts as
 * lost. A joining node cannot acknowledge yet, and needs the cluster's state. */
static bool may_send_bulk(const struct link *link, uint64_t now_ms)
{
    return link->bulk.count > 0 && (!link->works || link->confirmed >= link->bulk_sent[1] ||
                                    now_ms - link->bulk_ms >= PEERS_SILENT_MS);
}

/* Appends bulk to the queued frames if everything fits into one message. */
static bool add_bulk(struct link *link, uint64_t now_ms)
{
    const size_t bytes = peers_queue_first(&link->bulk, PEERS_BULK_BYTES);
    if (link->queue.used + bytes > ENVELOPE_BODY_MAX ||
        !peers_queue_add(&link->queue, link->bulk.data, bytes, now_ms))
        return false;
    peers_queue_consume(&link->bulk, bytes);
    return true;
}

static bool owes_now(const struct link *link, uint64_t now_ms)
{
    return link->owes_ms != 0 && now_ms >= link->owes_ms;
}

/* With `behind`, bulk is included. */
static bool send_next(struct peers *peers, struct link *link, bool behind, uint64_t now_ms)
{
    const bool bulk = behind && may_send_bulk(link, now_ms) && add_bulk(link, now_ms);
    const size_t bytes = peers_queue_first(&link->queue, ENVELOPE_BODY_MAX);
    if ((bytes == 0 && !owes_now(link, now_ms)) || !send_envelope(peers, link, bytes, now_ms))
        return false;
    if (bulk) {
        link->bulk_sent[1] = link->bulk_sent[0];
        link->bulk_sent[0] = link->sent;
        link->bulk_ms = now_ms;
    }
    return true;
}

/* A seed address may be this node's own. Only an overhearing node accepts its own messages; any
 * other would log a warning. */
static bool talks_to_itself(const struct peers *peers, const struct link *link)
{
    return link->is_address && link->up && !peers->overhears &&
           peer_conn_node(link->conn) == peers->settings.node;
}

void peers_send_link(struct peers *peers, struct link *link)
{
    if (talks_to_itself(peers, link)) {
        peers_queue_consume(&link->queue, link->queue.used);
        return;
    }
    const uint64_t now_ms = peers_now_ms();
    drop_stale(link, &link->queue, timeouts_extend(&peers->timeouts, PEERS_STALE_MS, CONNECT_TRIPS),
               now_ms);
    drop_stale(link, &link->bulk,
               timeouts_extend(&peers->timeouts, PEERS_BULK_STALE_MS, BULK_TRIPS), now_ms);
    const bool behind = link->bulk.count > 0 && !has_bulk_conn(peers, link);
    while (link->up && peer_conn_idle(link->conn)) {
        if (link->queue.count == 0 && !(behind && may_send_bulk(link, now_ms)) &&
            !owes_now(link, now_ms))
            break;
        if (!send_next(peers, link, behind, now_ms))
            break;
    }
    if (has_bulk_to_send(link) && has_bulk_conn(peers, link))
        send_bulk(peers, link, now_ms);
}
