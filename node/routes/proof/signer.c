#include "node/routes/proof/signer.h"

#include <stdlib.h>

#include <sodium.h>

#include "node/routes/request/body_reader.h"
#include "node/routes/request/reply.h"

/* Batch size. It bounds the time that the event loop spends on the replies of one round. */
#define ROUND_MAX 64

struct slip {
    struct slip *next;
    struct http_request *request; /* NULL once it is answered or closed */
    struct proof_name name;
    struct proof_entry entry;
    char text[PROOF_RECEIPT_BYTES];
    size_t bytes;
};

/* A batch for the worker thread, which frees it. */
struct round {
    struct body_job job;
    struct signer *signer;
    struct proof_keys keys;
    struct slip *slips;
};

struct signer {
    struct body_reader *thread;
    struct round *round; /* the batch being signed, or NULL */
    struct proof_keys keys;
    struct slip *first, **end; /* queue for the next batch */
};

static void free_slips(struct slip *slip)
{
    while (slip != NULL) {
        struct slip *next = slip->next;
        free(slip);
        slip = next;
    }
}

/* --- On the worker thread */

static void sign(void *context)
{
    struct round *round = context;
    for (struct slip *slip = round->slips; slip != NULL; slip = slip->next) {
        proof_hide_players(&slip->entry, 1, &round->keys, &slip->name);
        slip->bytes = proof_receipt_write(slip->text, &round->keys, &slip->name, &slip->entry.line);
    }
}

static void drop(void *context)
{
    struct round *round = context;
    free_slips(round->slips);
    sodium_memzero(&round->keys, sizeof round->keys);
    free(round);
}

/* --- On the event loop */

/* Called when the request is answered or the server closes. */
static void on_released(void *context)
{
    struct slip *slip = context;
    slip->request = NULL;
}

static void begin(struct signer *signer);

static void reply(void *context)
{
    struct round *round = context;
    struct signer *signer = round->signer;
    for (struct slip *slip = round->slips; slip != NULL; slip = slip->next) {
        if (slip->request != NULL)
            routes_reply_note(slip->request, slip->text, slip->bytes);
    }
    signer->round = NULL;
    if (signer->first != NULL)
        begin(signer);
}

/* Dequeues up to one batch. */
static struct slip *pop_batch(struct signer *signer)
{
    struct slip *first = signer->first, **end = &signer->first;
    for (uint32_t i = 0; i < ROUND_MAX && *end != NULL; i++)
        end = &(*end)->next;
    signer->first = *end;
    if (signer->first == NULL)
        signer->end = &signer->first;
    *end = NULL;
    return first;
}

static void refuse_all(struct signer *signer)
{
    for (struct slip *slip = signer->first; slip != NULL; slip = slip->next)
        routes_refuse_memory(slip->request);
    free_slips(signer->first);
    signer->first = NULL;
    signer->end = &signer->first;
}

static void begin(struct signer *signer)
{
    struct round *round = calloc(1, sizeof *round);
    if (round == NULL) {
        refuse_all(signer);
        return;
    }
    round->job = (struct body_job){.work = sign, .done = reply, .drop = drop, .context = round};
    round->signer = signer;
    round->keys = signer->keys;
    round->slips = pop_batch(signer);
    signer->round = round;
    body_reader_run(signer->thread, &round->job);
}

struct signer *signer_new(struct event_base *base)
{
    struct signer *signer = calloc(1, sizeof *signer);
    if (signer == NULL)
        return NULL;
    signer->end = &signer->first;
    signer->thread = body_reader_new(base);
    if (signer->thread != NULL)
        return signer;
    free(signer);
    return NULL;
}

void signer_free(struct signer *signer)
{
    if (signer == NULL)
        return;
    if (signer->round != NULL)
        body_reader_cancel(signer->thread, &signer->round->job);
    body_reader_free(signer->thread);
    free_slips(signer->first);
    sodium_memzero(&signer->keys, sizeof signer->keys);
    free(signer);
}

void signer_answer(struct signer *signer, const struct proof_keys *keys,
                   const struct proof_name *name, const struct proof_entry *entry,
                   struct http_request *request)
{
    struct slip *slip = calloc(1, sizeof *slip);
    if (slip == NULL) {
        routes_refuse_memory(request);
        return;
    }
    slip->request = request;
    slip->name = *name;
    slip->entry = *entry;
    http_request_hold(request, slip, on_released);
    signer->keys = *keys;
    *signer->end = slip;
    signer->end = &slip->next;
    if (signer->round == NULL)
        begin(signer);
}

bool signer_busy(const struct signer *signer)
{
    return signer->round != NULL;
}
