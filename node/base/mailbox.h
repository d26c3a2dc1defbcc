/* node/base/mailbox.h -- Batched message passing between threads that run event loops (loop.h).
 *
 *    outbox_send -> (sender's loop) one batch -> mailbox -> (receiver's loop) mail->open
 *
 * Waking another core costs as much as handling several requests, so an outbox collects messages
 * until its loop has run the events that are pending, and the receiver is woken only if its mailbox
 * was empty. Nothing spins. Messages of one outbox arrive in order. They are intrusive, so sending
 * cannot fail; the users bound their number. */
#ifndef CAIRN_NODE_BASE_MAILBOX_H
#define CAIRN_NODE_BASE_MAILBOX_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

struct event_base;
struct mailbox;
struct outbox;

/* A message, embedded in what it carries. The sender must not touch either until it is opened. */
struct mail {
    STAILQ_ENTRY(mail) entry;
    void (*open)(struct mail *mail); /* runs on the receiver's thread, and may reuse or free it */
};
STAILQ_HEAD(mail_list, mail);

/* Creates a mailbox whose messages are opened at this priority of `base`. Returns NULL if out of
 * memory or descriptors. */
struct mailbox *mailbox_new(struct event_base *base, int priority);
/* The mailbox must be empty. Accepts NULL. */
void mailbox_free(struct mailbox *mailbox);
/* Posts one message immediately. Any thread. */
void mailbox_post(struct mailbox *mailbox, struct mail *mail);
/* Opens the messages without waiting for the loop. Returns false if there were none. */
bool mailbox_open_all(struct mailbox *mailbox);
/* Returns the number of batches posted so far. Any thread. */
uint64_t mailbox_batches(struct mailbox *mailbox);

/* Creates an outbox for the thread that runs `base`, which posts its batches at this priority.
 * Returns NULL if out of memory. */
struct outbox *outbox_new(struct event_base *base, int priority, struct mailbox *to);
/* The outbox must be empty. Accepts NULL. */
void outbox_free(struct outbox *outbox);
void outbox_send(struct outbox *outbox, struct mail *mail);
/* Posts the collected messages without waiting for the loop. */
void outbox_flush(struct outbox *outbox);

#endif
