#include "node/base/mailbox.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/loop.h"

struct mailbox {
    pthread_mutex_t mutex;
    struct mail_list list; /* guarded by the mutex, like `batches` */
    uint64_t batches;
    int wake; /* an eventfd */
    struct loop_event *woken;
};

struct mail_sender {
    struct mailbox *to;
    struct mail_list list;
    struct loop_event *flush;
};

bool mailbox_open_all(struct mailbox *mailbox)
{
    struct mail_list list = STAILQ_HEAD_INITIALIZER(list);
    (void)pthread_mutex_lock(&mailbox->mutex);
    STAILQ_CONCAT(&list, &mailbox->list);
    (void)pthread_mutex_unlock(&mailbox->mutex);
    struct mail *mail = STAILQ_FIRST(&list);
    const bool any = mail != NULL;
    while (mail != NULL) {
        struct mail *next = STAILQ_NEXT(mail, entry);
        __builtin_prefetch(next); /* another core has written it */
        mail->open(mail);
        mail = next;
    }
    return any;
}

/* The eventfd is reset before the list is drained, so no wake-up is lost. */
static void on_woken(void *context)
{
    struct mailbox *mailbox = context;
    eventfd_t count;
    (void)eventfd_read(mailbox->wake, &count);
    (void)mailbox_open_all(mailbox);
}

struct mailbox *mailbox_new(struct event_base *base, int priority)
{
    struct mailbox *mailbox = calloc(1, sizeof *mailbox);
    if (mailbox == NULL)
        return NULL;
    (void)pthread_mutex_init(&mailbox->mutex, NULL);
    STAILQ_INIT(&mailbox->list);
    mailbox->wake = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (mailbox->wake >= 0)
        mailbox->woken = loop_reader_new(base, mailbox->wake, priority, on_woken, mailbox);
    if (mailbox->woken != NULL)
        return mailbox;
    mailbox_free(mailbox);
    return NULL;
}

void mailbox_free(struct mailbox *mailbox)
{
    if (mailbox == NULL)
        return;
    CHECK(STAILQ_EMPTY(&mailbox->list));
    loop_event_free(mailbox->woken);
    if (mailbox->wake >= 0)
        (void)close(mailbox->wake);
    (void)pthread_mutex_destroy(&mailbox->mutex);
    free(mailbox);
}

/* Empties `batch`. */
static void post(struct mailbox *mailbox, struct mail_list *batch)
{
    (void)pthread_mutex_lock(&mailbox->mutex);
    const bool first = STAILQ_EMPTY(&mailbox->list);
    STAILQ_CONCAT(&mailbox->list, batch);
    mailbox->batches++;
    (void)pthread_mutex_unlock(&mailbox->mutex);
    if (first)
        (void)eventfd_write(mailbox->wake, 1);
}

void mailbox_post(struct mailbox *mailbox, struct mail *mail)
{
    struct mail_list batch = STAILQ_HEAD_INITIALIZER(batch);
    STAILQ_INSERT_TAIL(&batch, mail, entry);
    post(mailbox, &batch);
}

uint64_t mailbox_batches(struct mailbox *mailbox)
{
    (void)pthread_mutex_lock(&mailbox->mutex);
    const uint64_t batches = mailbox->batches;
    (void)pthread_mutex_unlock(&mailbox->mutex);
    return batches;
}

void mail_sender_flush(struct mail_sender *sender)
{
    if (!STAILQ_EMPTY(&sender->list))
        post(sender->to, &sender->list);
}

static void on_flush(void *context)
{
    mail_sender_flush(context);
}

struct mail_sender *mail_sender_new(struct event_base *base, int priority, struct mailbox *to)
{
    struct mail_sender *sender = calloc(1, sizeof *sender);
    if (sender == NULL)
        return NULL;
    sender->to = to;
    STAILQ_INIT(&sender->list);
    sender->flush = loop_timer_new(base, priority, on_flush, sender);
    if (sender->flush != NULL)
        return sender;
    free(sender);
    return NULL;
}

void mail_sender_free(struct mail_sender *sender)
{
    if (sender == NULL)
        return;
    CHECK(STAILQ_EMPTY(&sender->list));
    loop_event_free(sender->flush);
    free(sender);
}

void mail_send(struct mail_sender *sender, struct mail *mail)
{
    if (STAILQ_EMPTY(&sender->list))
        loop_timer_now(sender->flush);
    STAILQ_INSERT_TAIL(&sender->list, mail, entry);
}
