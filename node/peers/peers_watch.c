/* Connection management. Each link dials its peer's endpoints in turn until one greets it, and
 * redials when the connection is lost. A socket error is the first sign of a killed node. The
 * kernel takes minutes to notice a pulled cable, so a connection without acknowledgements is
 * replaced.
 *
 * Addresses get reassigned, so a different node at the peer's address counts as a failed attempt.
 * While the other end is unidentified (as on a link to an address), the name is
 * resolved repeatedly and the link follows it. */
#include <errno.h>
#include <stdio.h>

#include "node/peers/peers_parts.h"

/* Reconnect backoff: a restarted peer is back in about 20 ms; a dead one is tried every 200 ms. */
#define REDIAL_MS_MIN 20
#define REDIAL_MS_MAX 200

/* An address may silently drop packets. */
#define CONNECT_MS_MAX 1000

/* Interval between reports of an unreachable peer. */
#define REPORT_MS 1000

/* Upper limit of the acknowledgement timeout. */
#define ACK_TIMEOUT_MS_MAX 4000

/* Round trips until a new connection has carried ENVELOPE_BODY_MAX and the acknowledgement, with
 * one retransmission. */
#define ACK_TRIPS 12

static void hang_up_main(struct link *link)
{
    peer_conn_close(link->conn);
    link->conn = NULL;
    link->up = false;
    link->since_ms = 0;
}

void peers_hang_up(struct link *link)
{
    hang_up_main(link);
    bulk_hang_up(link->apart);
    link->apart = NULL;
    link->probe_due = true; /* the last one may be lost with the connection */
}

static void report(struct peers *peers, const struct link *link, enum peer_news news)
{
    if (link->until_ms == 0)
        peers->settings.news(peers->settings.context, link->peer, news);
}

static void report_lost(struct peers *peers, struct link *link)
{
    if (!link->works)
        return;
    link->works = false;
    report(peers, link, PEER_LOST);
}

/* The callback may remove the link. */
static void report_down(struct peers *peers, struct link *link)
{
    report_lost(peers, link);
    if (link->in_use)
        report(peers, link, PEER_DOWN);
}

static void on_changed(void *context)
{
    struct link *link = context;
    struct peers *peers = link->peers;
    peers_watch(peers, link);
    if (link->in_use) /* a callback may have removed it */
        peers_send_link(peers, link);
}

static void dial(struct peers *peers, struct link *link, uint64_t now_ms)
{
    const char *endpoint = where_current(&link->where);
    if (endpoint == NULL)
        return; /* retried at the next tick */
    (void)snprintf(link->dialled, sizeof link->dialled, "%s", endpoint);
    link->dialled_ms = now_ms;
    link->conn = peer_conn_dial(peers->base, endpoint, on_changed, link);
    link->dial_ms = now_ms + REDIAL_MS_MAX; /* retry if out of memory */
}

/* A message is acknowledged only as a whole. Replacing a connection that is still in TCP's slow
 * start would restart that, so a large message would never arrive. */
static uint64_t ack_timeout_ms(const struct link *link)
{
    return link->patience_ms + timeouts_extend(&link->peers->timeouts, 0, ACK_TRIPS);
}

static void extend_ack_timeout(struct link *link)
{
    link->patience_ms =
        2 * link->patience_ms < ACK_TIMEOUT_MS_MAX ? 2 * link->patience_ms : ACK_TIMEOUT_MS_MAX;
}

/* A dying process may accept and reset one more connection. The refusal that follows is reported
 * however soon it comes. */
bool peers_may_report(struct link *link, enum peer_news news, uint64_t now_ms)
{
    const bool more = news == PEER_REFUSED && !link->reported_refused;
    if (link->reported_ms != 0 && !more && now_ms - link->reported_ms < REPORT_MS)
        return false;
    link->reported_ms = now_ms;
    link->reported_refused = news == PEER_REFUSED;
    return true;
}

/* Handles an attempt that failed with `error`. */
static void miss(struct peers *peers, struct link *link, int error, uint64_t now_ms)
{
    peers_hang_up(link);
    if (where_missed(&link->where, error)) {
        dial(peers, link, now_ms);
        return;
    }
    link->redial_ms = link->redial_ms == 0 ? REDIAL_MS_MIN : 2 * link->redial_ms;
    if (link->redial_ms > REDIAL_MS_MAX)
        link->redial_ms = REDIAL_MS_MAX;
    link->dial_ms = now_ms + link->redial_ms;
    const bool refused = link->where.refused && !link->where.unheard;
    if (!peers_may_report(link, refused ? PEER_REFUSED : PEER_DOWN, now_ms))
        return;
    if (refused)
        report(peers, link, PEER_REFUSED);
    else
        report_down(peers, link);
}

static void come_up(struct peers *peers, struct link *link, uint64_t now_ms)
{
    link->up = true;
    link->redial_ms = 0;
    link->reported_ms = 0;
    link->reported_refused = false;
    link->logged_other = false;
    link->owes_ms = now_ms; /* announces our boot, in case of a restart */
    where_found(&link->where);
    report(peers, link, PEER_UP);
}

/* Redials at once, unless the last dial was very recent. */
static void lose(struct peers *peers, struct link *link, uint64_t now_ms)
{
    peers_hang_up(link);
    link->dial_ms = link->dialled_ms + REDIAL_MS_MIN;
    if (now_ms >= link->dial_ms)
        dial(peers, link, now_ms);
    report_down(peers, link);
}

/* The peer may have moved, be partitioned or paused, or another node may have its address.
 * Reconnecting does not help then, so the timeout grows each time. A probed bulk connection stays
 * unless the dial fails too, because on a lossy link it would take requests in flight with it. */
static void replace(struct peers *peers, struct link *link, uint64_t now_ms)
{
    peers->measures.replaced++;
    if (peer_conn_node(link->conn) == 0) /* possibly a different, unidentified node */
        (void)where_missed(&link->where, ETIMEDOUT);
    if (peers_accepts_probes(link))
        hang_up_main(link);
    else
        peers_hang_up(link);
    extend_ack_timeout(link);
    dial(peers, link, now_ms);
    report_lost(peers, link);
}

static void watch_greeting(struct peers *peers, struct link *link, uint64_t now_ms)
{
    if (now_ms - link->dialled_ms < ack_timeout_ms(link))
        return;
    extend_ack_timeout(link); /* it may still be starting */
    miss(peers, link, ETIMEDOUT, now_ms);
}

static bool reaches_other_node(const struct link *link)
{
    const uint64_t node = peer_conn_node(link->conn);
    return !link->is_address && node != 0 && node != link->peer;
}

/* The other node gets one message first: an empty node must hear that a cluster knows its address
 * before it founds one, and a recovered cluster answers the nodes of its former one. */
static void leave_other_node(struct peers *peers, struct link *link, uint64_t now_ms)
{
    const uint64_t found = peer_conn_node(link->conn);
    if (!link->logged_other)
        log_write(LOG_LEVEL_INFO, "a different node listens at a peer's address",
                  LOG_FIELDS(log_text("address", link->address), log_text("dialled", link->dialled),
                             log_id("expected", link->peer), log_id("found", found)));
    link->logged_other = true;
    if (found != peers->settings.node)
        peers_send_once(peers, link);
    miss(peers, link, WHERE_OTHER_NODE, now_ms);
}

static void watch_open_conn(struct peers *peers, struct link *link, uint64_t now_ms)
{
    const bool identified = link->works || peer_conn_node(link->conn) == link->peer;
    if (reaches_other_node(link))
        leave_other_node(peers, link, now_ms);
    else if (!link->up)
        come_up(peers, link, now_ms);
    else if (link->since_ms != 0 && now_ms - link->since_ms >= ack_timeout_ms(link))
        replace(peers, link, now_ms);
    else if (!identified && where_has_moved(&link->where, link->dialled))
        lose(peers, link, now_ms);
}

void peers_watch(struct peers *peers, struct link *link)
{
    const uint64_t now_ms = peers_now_ms();
    if (link->conn == NULL) {
        if (now_ms >= link->dial_ms)
            dial(peers, link, now_ms);
        return;
    }
    switch (peer_conn_state(link->conn)) {
    case PEER_CONN_CONNECTING:
        if (now_ms - link->dialled_ms >= timeouts_extend(&peers->timeouts, CONNECT_MS_MAX, 1))
            miss(peers, link, ETIMEDOUT, now_ms);
        return;
    case PEER_CONN_GREETING:
        watch_greeting(peers, link, now_ms);
        return;
    case PEER_CONN_UP:
        watch_open_conn(peers, link, now_ms);
        return;
    case PEER_CONN_ENDED:
        if (link->up)
            lose(peers, link, now_ms);
        else
            miss(peers, link, peer_conn_error(link->conn), now_ms);
        return;
    }
}
