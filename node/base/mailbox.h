/* node/base/mailbox.h -- Batched message passing between threads that run event loops (loop.h).
 *
 *    mail_send -> (sender's loop) one batch -> mailbox -> (receiver's loop) mail->open
 *
 * Waking another core costs as much as handling several requests, so a sender collects messages
 * until its loop has run the events that are pending, and the receiver is woken only if its mailbox
 * was empty. Nothing spins. Messages of one sender arrive in order. They are intrusive, so sending
 * cannot fail; the users bound their number. */
#ifndef CAIRN_NODE_BASE_MAILBOX_H
#define CAIRN_NODE_BASE_MAILBOX_H

#include <stdint.h>
#include <sys/queue.h>

struct event_base;
struct mailbox;
struct mail_sender;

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

/* Creates a sender for the thread that runs `base`, which posts its batches at this priority.
 * Returns NULL if out of memory. */
struct mail_sender *mail_sender_new(struct event_base *base, int priority, struct mailbox *to);
/* The sender must be empty. Accepts NULL. */
void mail_sender_free(struct mail_sender *sender);
void mail_send(struct mail_sender *sender, struct mail *mail);
/* Posts the collected messages without waiting for the loop. */
void mail_sender_flush(struct mail_sender *sender);

#endif
