/* node/relay/delivery.h -- Webhook delivery policy: ordering, retries and dead-lettering.
 *
 * Ranges are delivered concurrently, and the events of one range in order. A failed delivery is
 * retried, since the cluster keeps the events. A poison event must not block its range, though.
 * Once an event has failed a few times while the receiver accepted others, later events may
 * overtake it, and it is eventually dead-lettered: soon if the receiver rejects it, later if it
 * times out or reports that it is busy, and earlier if such events fill the whole window. An event
 * that hangs is also overtaken once the receiver has accepted one that was sent later; a receiver
 * that is uniformly slow still gets them in order.
 *
 * A receiver that is down or has the wrong secret fails every event, and that must not lose or
 * reorder any. An event's last failures therefore count only if the receiver has accepted another
 * event since its previous failure. When nothing else is in flight, the next event is sent as a
 * probe. A probe from the same range is sent only immediately after its predecessor has failed
 * again, so that the order holds when the receiver recovers.
 *
 * No I/O: time is an argument. */
#ifndef CAIRN_NODE_RELAY_DELIVERY_H
#define CAIRN_NODE_RELAY_DELIVERY_H

#include <stdint.h>

#include "node/relay/event.h"
#include "node/relay/position.h"

#define DELIVERIES_MAX 32

/* A timeout or busy response is retried this many times as often as a rejection. */
#define DELIVERY_PATIENCE 5

/* A request without a response after this long is considered to hang. */
#define DELIVERY_HANGS_MS 5000

struct delivery {
    bool open; /* started and not finished; if false, the other fields are meaningless */
    bool sent; /* in flight */
    char id[EVENT_ID_BYTES];
    uint32_t range;
    uint64_t hlc;
    uint64_t wait_ms;  /* set by the caller: earliest time of the next attempt */
    uint32_t failures; /* failed attempts */

    /* Private. */
    uint32_t counted;  /* failure score: DELIVERY_PATIENCE per rejection, otherwise 1 */
    bool passed;       /* later events may overtake it */
    uint64_t accepted; /* deliveries.accepted when it was opened or last failed */
    uint32_t turn;     /* the predecessor's `failures` when this one was last sent */
    uint64_t sent_ms;  /* time of the last attempt */
    uint64_t number;   /* sequence number of that attempt */
};

struct deliveries {
    struct delivery list[DELIVERIES_MAX];
    uint32_t attempts; /* rejections before an event is dead-lettered */

    /* Private. */
    uint64_t accepted;            /* events accepted by the receiver */
    uint64_t sendings;            /* attempts, over all events */
    uint64_t newest;              /* number of the latest accepted attempt */
    uint64_t over[RANGES_MAX];    /* per range: last stamp accepted or dead-lettered */
    bool begun[BATCH_EVENTS_MAX]; /* per event of the batch */
    uint32_t first;               /* all earlier events have begun */
};

/* Resets to a position in the event feed, with no open deliveries. */
void deliveries_begin(struct deliveries *deliveries, const struct relay_position *position);

/* Starts the next batch; unrelated to the event loop's turn. Open deliveries stay open. */
void deliveries_next_batch(struct deliveries *deliveries);

/* Opens the next event that may be sent, or returns NULL. *ret_at is its index in the batch. */
struct delivery *deliveries_open(struct deliveries *deliveries, const struct relay_batch *batch,
                                 uint64_t now_ms, uint32_t *ret_at);

/* Returns when the delivery is due, or DELIVERY_NOT_YET if it waits for something else. */
#define DELIVERY_NOT_YET UINT64_MAX
uint64_t delivery_due_ms(const struct deliveries *deliveries, const struct delivery *delivery,
                         uint64_t now_ms);
/* Record that an attempt has started, and that the receiver has accepted the event. */
void delivery_send(struct deliveries *deliveries, struct delivery *delivery, uint64_t now_ms);

void delivery_mark_accepted(struct deliveries *deliveries, struct delivery *delivery);
/* Records a failed attempt; `refused` means that the receiver rejected this event. Returns true if
 * the caller must dead-letter it and then call delivery_close. */
bool delivery_failed(struct deliveries *deliveries, struct delivery *delivery, uint64_t now_ms,
                     bool refused);
void delivery_close(struct deliveries *deliveries, struct delivery *delivery);

/* Returns true if more events should be fetched: the whole batch has begun, and every open delivery
 * has failed or is slow. */
bool deliveries_want_more(const struct deliveries *deliveries, const struct relay_batch *batch,
                          uint64_t now_ms);
bool deliveries_all_closed(const struct deliveries *deliveries); /* true if none is open */

/* Updates the feed position to resume from after a crash, which redelivers the open events. Leaves
 * it unchanged while a `restored` event (sink.h) is undelivered. */
void deliveries_update_position(const struct deliveries *deliveries,
                                const struct relay_batch *batch, struct relay_position *position);

#endif
