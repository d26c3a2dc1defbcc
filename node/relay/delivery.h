/* node/relay/delivery.h -- Which webhooks are sent, which wait, and which are put aside.
 *
 * Ranges travel side by side, the events of one range one after the other. What fails is tried
 * again: the cluster keeps the events. But an event that the receiver never takes must not keep
 * back the others. So once it has failed a few times, and he took others meanwhile, those behind it
 * pass, and in the end it is put aside: soon where he refuses it, later where he does not answer or
 * says that he cannot now; and earlier where so many are in that state that nothing can pass. Those
 * behind it pass also while it waits for an answer, if he has taken a later one meanwhile: who is
 * slow with all of them gets them in their order.
 *
 * A receiver that is broken, or has another secret, fails for all of them, and none is to be lost
 * or to change its place by that. So the last failures of an event count only if he has taken
 * another one since the one before. Where nothing else travels, the next event is tried beside it;
 * one of the same range only when the one before it has just failed again, as they are to arrive in
 * their order when the receiver is mended.
 *
 * Pure: time is an argument. */
#ifndef CAIRN_NODE_RELAY_DELIVERY_H
#define CAIRN_NODE_RELAY_DELIVERY_H

#include <stdbool.h>
#include <stdint.h>

#include "node/relay/event.h"
#include "node/relay/place.h"

#define DELIVERIES_MAX 32

/* So often is tried what he does not answer, for each attempt at what he refuses. */
#define DELIVERY_PATIENCE 5

/* Who has not answered for so long may not answer at all. */
#define DELIVERY_HANGS_MS 5000

struct delivery {
    bool open; /* else the rest means nothing */
    bool sent; /* and not answered yet */
    char id[EVENT_ID_BYTES];
    uint32_t range;
    uint64_t hlc;
    uint64_t wait_ms;  /* the caller's: when it may be sent again */
    uint32_t failures; /* it was sent in vain */

    /* Private. */
    uint32_t counted; /* failures that count: DELIVERY_PATIENCE for a refusal, 1 for others */
    bool passed;      /* by those behind it */
    uint64_t taken;   /* events by the receiver, when this one began or failed last */
    uint32_t turn;    /* the failures of the one before it, when this one was sent beside it */
    uint64_t sent_ms; /* the last time */
    uint64_t number;  /* of that sending: they rise */
};

struct deliveries {
    struct delivery list[DELIVERIES_MAX];
    uint32_t attempts; /* until what is refused is put aside */

    /* Private. */
    uint64_t taken;               /* events by the receiver */
    uint64_t sendings;            /* of all events */
    uint64_t newest;              /* sending that the receiver took */
    uint64_t over[RANGES_MAX];    /* the newest event of each range that is taken or put aside */
    bool begun[BATCH_EVENTS_MAX]; /* of the batch */
    uint32_t first;               /* all before it have */
};

/* From a place on; nothing is open. */
void deliveries_begin(struct deliveries *deliveries, const struct relay_position *place);

/* Another batch follows; what is open stays open. */
void deliveries_turn(struct deliveries *deliveries);

/* Opens the next event that may travel. NULL: none may now. `ret_at`: its place in the batch. */
struct delivery *deliveries_open(struct deliveries *deliveries, const struct relay_batch *batch,
                                 uint64_t now_ms, uint32_t *ret_at);

/* When it is to be sent. DELIVERY_NOT_YET: something else has to happen before. */
#define DELIVERY_NOT_YET UINT64_MAX
uint64_t delivery_due_ms(const struct deliveries *deliveries, const struct delivery *delivery,
                         uint64_t now_ms);
void delivery_send(struct deliveries *deliveries, struct delivery *delivery, uint64_t now_ms);

void delivery_taken(struct deliveries *deliveries, struct delivery *delivery);
/* `refused`: it is the event that he does not want. True: it is to be put aside, and then
 * delivery_over. */
bool delivery_failed(struct deliveries *deliveries, struct delivery *delivery, uint64_t now_ms,
                     bool refused);
void delivery_over(struct deliveries *deliveries, struct delivery *delivery);

/* All of the batch have begun, and what is open has failed or takes long: it is time for more
 * events. */
bool deliveries_want_more(const struct deliveries *deliveries, const struct relay_batch *batch,
                          uint64_t now_ms);
bool deliveries_all_over(const struct deliveries *deliveries);

/* Where to go on if the process dies now: what is open comes again then. Unchanged as long as the
 * news of a restore has not arrived. */
void deliveries_place(const struct deliveries *deliveries, const struct relay_batch *batch,
                      struct relay_position *place);

#endif
