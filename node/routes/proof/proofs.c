/* The stages of a list:
 *
 *        outdated            collect new           lines, root
 *        or absent           awards and voids      and signature
 *   KEPT ---------> DUE ---> GATHERING ----------> WRITING ----> ANSWERING ---> KEPT
 *    |                         |   nothing new                     ^  ^
 *    |                         +-----------------------------------+  |
 *    +----------------------------- up to date -----------------------+
 *
 * A failure is reported to all waiting requests, and the cached text stays. */
#include "node/routes/proof/proofs.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "node/base/loop.h"
#include "node/routes/proof/gather.h"
#include "node/routes/proof/signer.h"
#include "node/routes/proof/text.h"
#include "node/routes/request/body_reader.h"
#include "node/routes/request/reply.h"

/* Maximum number of lists that are updated concurrently. */
#define BUSY_MAX 4

/* Cache limits; the least recently requested list is evicted. A list of the maximum length, a
 * million lines, takes 190 MB with its compressed form. */
#define LISTS_MAX 128
#define BYTES_MAX (UINT64_C(256) << 20)

/* An unused list is dropped after 15 minutes; phones poll every ten. */
#define IDLE_US UINT64_C(900000000)
#define TIDY_US UINT64_C(60000000)

/* Waiting requests that are answered before yielding to the event loop. */
#define ANSWERS_AT_ONCE 32

enum stage { STAGE_KEPT, STAGE_DUE, STAGE_GATHERING, STAGE_WRITING, STAGE_ANSWERING };

/* A waiting request, which owns this struct. */
struct requester {
    TAILQ_ENTRY(requester) entry;
    struct list *list;
    struct http_request *request;
};

/* A job for the worker thread, which frees it. */
struct proofs_writing {
    struct body_job job;
    struct list *list;
    struct proof_news news;
    struct proof_text *text;  /* the result */
    struct proof_reach reach; /* its extent */
};

struct list {
    TAILQ_ENTRY(list) entry;
    struct proofs *proofs;
    struct proof_list_key key;
    enum stage stage;
    bool too_long; /* permanent, since a list only grows */
    TAILQ_HEAD(, requester) requesters;
    uint32_t waiting, owed;  /* the first `owed` of the `waiting` requests get the current text */
    uint64_t requested_us;   /* time of the last request */
    struct loop_event *more; /* answers the remaining requests */

    struct proof_text *text; /* the cached text, or NULL */
    struct proof_reach reach;
    struct proof_gather *gather;    /* while GATHERING */
    struct proofs_writing *writing; /* while WRITING */
};
TAILQ_HEAD(lists, list);

struct proofs {
    struct node *node;
    struct body_reader *writer;
    struct signer *signer;
    struct loop_event *tidy;
    bool keys_known;
    struct proof_keys keys;
    struct lists lists; /* least recently requested first */
    uint64_t bytes;     /* total size of their texts */
    uint32_t count;
    uint32_t busy; /* lists in GATHERING or WRITING */
};

/* --- Waiting requests */

/* Called when the request is answered or the server closes. */
static void on_released(void *context)
{
    struct requester *requester = context;
    TAILQ_REMOVE(&requester->list->requesters, requester, entry);
    requester->list->waiting--;
    free(requester);
}

/* Returns NULL once all are answered. */
static struct http_request *next_request(const struct list *list)
{
    const struct requester *requester = TAILQ_FIRST(&list->requesters);
    return requester != NULL ? requester->request : NULL;
}

static void share_text(void *context)
{
    (void)proof_text_share(context);
}

static void release_text(void *context)
{
    proof_text_release(context);
}

static size_t orphan_bytes(void *context)
{
    const struct proof_text *text = context;
    return text->dropped ? text->bytes + text->gzip_bytes : 0;
}

static void reply_text(struct http_request *request, struct proof_text *text)
{
    const struct http_shared shared = {share_text, release_text, orphan_bytes, text};
    routes_reply_body(request, &(struct routes_body){.type = "text/plain; charset=utf-8",
                                                     .cache_control = ROUTES_CACHE_CHECKED,
                                                     .data = text->data,
                                                     .bytes = text->bytes,
                                                     .tagged = true,
                                                     .digest = text->digest,
                                                     .gzip = text->gzip,
                                                     .gzip_bytes = text->gzip_bytes,
                                                     .shared = &shared});
}

/* --- Cache */

/* Replaces the list's text, taking over the reference. `text` may be NULL. */
static void keep_text(struct list *list, struct proof_text *text)
{
    uint64_t *bytes = &list->proofs->bytes;
    if (list->text != NULL) {
        *bytes -= list->text->bytes + list->text->gzip_bytes;
        list->text->dropped = true;
    }
    *bytes += text != NULL ? text->bytes + text->gzip_bytes : 0;
    proof_text_release(list->text);
    list->text = text;
}

static void free_list(struct list *list)
{
    CHECK(TAILQ_EMPTY(&list->requesters));
    keep_text(list, NULL);
    TAILQ_REMOVE(&list->proofs->lists, list, entry);
    list->proofs->count--;
    loop_event_free(list->more);
    proof_gather_free(list->gather);
    free(list);
}

/* Evicts idle lists until the cache is within its limits. */
static void ensure_capacity(struct proofs *proofs, uint32_t lists_max)
{
    struct list *list = TAILQ_FIRST(&proofs->lists);
    while (list != NULL && (proofs->count > lists_max || proofs->bytes > BYTES_MAX)) {
        struct list *next = TAILQ_NEXT(list, entry);
        if (list->stage == STAGE_KEPT)
            free_list(list);
        list = next;
    }
}

static void tidy(void *context)
{
    struct proofs *proofs = context;
    const uint64_t now_us = node_now(proofs->node).monotonic_us;
    struct list *list = TAILQ_FIRST(&proofs->lists);
    while (list != NULL && now_us - list->requested_us > IDLE_US) {
        struct list *next = TAILQ_NEXT(list, entry);
        if (list->stage == STAGE_KEPT)
            free_list(list);
        list = next;
    }
    if (proofs->count > 0)
        loop_timer_after(proofs->tidy, TIDY_US);
}

static void answer(void *context);

/* Returns NULL if out of memory or if the cache is full of busy lists. */
static struct list *new_list(struct proofs *proofs, const struct proof_list_key *key)
{
    ensure_capacity(proofs, LISTS_MAX - 1);
    struct list *list = proofs->count < LISTS_MAX ? calloc(1, sizeof *list) : NULL;
    if (list == NULL)
        return NULL;
    list->more = loop_timer_new(node_base(proofs->node), LOOP_REQUESTS, answer, list);
    if (list->more == NULL) {
        free(list);
        return NULL;
    }
    list->proofs = proofs;
    list->key = *key;
    TAILQ_INIT(&list->requesters);
    TAILQ_INSERT_TAIL(&proofs->lists, list, entry);
    if (proofs->count++ == 0)
        loop_timer_after(proofs->tidy, TIDY_US);
    return list;
}

static struct list *find_list(const struct proofs *proofs, const struct proof_list_key *key)
{
    struct list *list;
    TAILQ_FOREACH(list, &proofs->lists, entry)
    {
        if (strcmp(list->key.name.text, key->name.text) == 0 && list->key.frozen == key->frozen &&
            list->key.epoch == key->epoch)
            return list;
    }
    return NULL;
}

/* Returns true if the list is frozen or includes every epoch that has ended. */
static bool is_newest(const struct list *list)
{
    const struct proofs *proofs = list->proofs;
    const struct settings *settings = cluster_settings(node_cluster(proofs->node));
    const uint64_t now_us = node_now(proofs->node).physical_us;
    return list->text != NULL &&
           (list->key.frozen ||
            list->reach.next_epoch >= epoch_of(hlc_from_us(now_us), settings->epoch_ms));
}

/* --- Stage transitions */

static void on_gathered(void *context);

static void refuse_memory(const struct list *list)
{
    struct http_request *request;
    while ((request = next_request(list)) != NULL)
        routes_refuse_memory(request);
}

/* Starts updating due lists, up to BUSY_MAX. */
static void begin_due(struct proofs *proofs)
{
    struct list *list;
    TAILQ_FOREACH(list, &proofs->lists, entry)
    {
        if (list->stage != STAGE_DUE || proofs->busy == BUSY_MAX)
            continue;
        list->gather =
            proof_gather_new(proofs->node, list->key.hunt, &list->reach, on_gathered, list);
        if (list->gather == NULL) {
            refuse_memory(list);
            list->stage = STAGE_KEPT;
            continue;
        }
        list->stage = STAGE_GATHERING;
        proofs->busy++;
        proof_gather_begin(list->gather, list->key.frozen, list->key.epoch);
    }
}

/* Ends an update, successful or not, and lets the next one start. */
static void leave(struct list *list, enum stage stage)
{
    list->stage = stage;
    list->proofs->busy--;
    begin_due(list->proofs);
}

/* Answers the waiting requests if the list is up to date, and schedules an update otherwise. */
static void decide(struct list *list)
{
    if (list->waiting == 0) {
        list->stage = STAGE_KEPT;
    } else if (is_newest(list)) {
        list->stage = STAGE_ANSWERING;
        list->owed = list->waiting;
        loop_timer_now(list->more);
    } else {
        list->stage = STAGE_DUE;
        begin_due(list->proofs);
    }
}

/* Answers a batch of requests. Those that arrived meanwhile may need a newer list. */
static void answer(void *context)
{
    struct list *list = context;
    for (uint32_t i = 0; i < ANSWERS_AT_ONCE && list->owed > 0; i++) {
        list->owed--;
        reply_text(next_request(list), list->text);
    }
    if (list->owed > 0)
        loop_timer_now(list->more);
    else
        decide(list);
}

static void begin_answers(struct list *list)
{
    list->owed = list->waiting;
    leave(list, STAGE_ANSWERING);
    answer(list);
}

/* --- Writing ---------------------------------------------------------------------------------- */

/* These two functions run on the worker thread. */
static void write_text(void *context)
{
    struct proofs_writing *writing = context;
    writing->text = proof_text_write(&writing->news);
}

static void drop_writing(void *context)
{
    struct proofs_writing *writing = context;
    sodium_memzero(&writing->news.keys, sizeof writing->news.keys);
    proof_text_release(writing->text);
    free(writing->news.entries);
    free(writing);
}

static void on_written(void *context)
{
    struct proofs_writing *writing = context;
    struct list *list = writing->list;
    list->writing = NULL;
    if (writing->text == NULL) {
        refuse_memory(list);
        leave(list, STAGE_KEPT);
        return;
    }
    keep_text(list, writing->text);
    list->reach = writing->reach;
    list->reach.lines = (uint32_t)list->text->tree.count;
    writing->text = NULL;
    ensure_capacity(list->proofs, LISTS_MAX);
    begin_answers(list);
}

/* Returns false if out of memory. */
static bool write_news(struct list *list, struct proof_gather *gather)
{
    struct proofs_writing *writing = calloc(1, sizeof *writing);
    if (writing == NULL)
        return false;
    writing->job = (struct body_job){
        .work = write_text, .done = on_written, .drop = drop_writing, .context = writing};
    writing->list = list;
    writing->reach = gather->reach;
    writing->news = (struct proof_news){.name = list->key.name,
                                        .keys = list->proofs->keys,
                                        .before = list->text,
                                        .entries = gather->entries,
                                        .won = gather->won,
                                        .voids = gather->count - gather->won};
    gather->entries = NULL;
    list->writing = writing;
    list->stage = STAGE_WRITING;
    body_reader_run(list->proofs->writer, &writing->job);
    return true;
}

static void refuse(const struct list *list, const struct proof_gather *gather)
{
    struct http_request *request;
    while ((request = next_request(list)) != NULL)
        proof_gather_refuse(gather, request);
}

/* Called when the gather is done. Without new entries the text is reused. */
static void on_gathered(void *context)
{
    struct list *list = context;
    struct proof_gather *gather = list->gather;
    list->gather = NULL;
    list->too_long = gather->fault == GATHER_TOO_LONG;
    if (gather->fault != GATHERED) {
        refuse(list, gather);
        leave(list, STAGE_KEPT);
    } else if (list->text != NULL && gather->count == 0) {
        list->reach = gather->reach;
        begin_answers(list);
    } else if (!write_news(list, gather)) {
        refuse_memory(list);
        leave(list, STAGE_KEPT);
    }
    proof_gather_free(gather);
}

/* --- Public functions */

struct proofs *proofs_new(struct node *node)
{
    struct proofs *proofs = calloc(1, sizeof *proofs);
    if (proofs == NULL)
        return NULL;
    proofs->node = node;
    TAILQ_INIT(&proofs->lists);
    proofs->writer = body_reader_new(node_base(node));
    proofs->signer = signer_new(node_base(node));
    proofs->tidy = loop_timer_new(node_base(node), LOOP_REQUESTS, tidy, proofs);
    if (proofs->writer != NULL && proofs->signer != NULL && proofs->tidy != NULL)
        return proofs;
    proofs_free(proofs);
    return NULL;
}

void proofs_free(struct proofs *proofs)
{
    struct list *list, *next;
    if (proofs == NULL)
        return;
    for (list = TAILQ_FIRST(&proofs->lists); list != NULL; list = next) {
        next = TAILQ_NEXT(list, entry);
        if (list->writing != NULL) {
            atomic_store(&list->writing->news.cancelled, true);
            body_reader_cancel(proofs->writer, &list->writing->job);
        }
        free_list(list);
    }
    body_reader_free(proofs->writer);
    signer_free(proofs->signer);
    if (proofs->tidy != NULL)
        loop_event_free(proofs->tidy);
    sodium_memzero(&proofs->keys, sizeof proofs->keys);
    free(proofs);
}

const struct proof_keys *proofs_keys(struct proofs *proofs)
{
    const uint8_t *secret = system_state_secret(cluster_system(node_cluster(proofs->node)));
    if (secret == NULL)
        return NULL;
    if (!proofs->keys_known)
        proof_keys_derive(&proofs->keys, secret); /* the secret never changes */
    proofs->keys_known = true;
    return &proofs->keys;
}

bool proofs_name(const struct proofs *proofs, const struct hunt *hunt, struct proof_name *ret_name)
{
    const struct cluster *cluster = node_cluster(proofs->node);
    uint64_t began;
    if (cluster_settings(cluster) == NULL || !cluster_hunt_began(cluster, hunt->number, &began))
        return false;
    proof_name_make(ret_name, cluster_settings(cluster)->cluster_id, &hunt->name, began);
    return true;
}

void proofs_answer(struct proofs *proofs, const struct proof_list_key *key,
                   struct http_request *request)
{
    CHECK(proofs->keys_known);
    struct list *list = find_list(proofs, key);
    if (list == NULL)
        list = new_list(proofs, key);
    if (list != NULL && list->too_long) {
        proof_gather_refuse_too_long(request);
        return;
    }
    struct requester *requester = list != NULL ? calloc(1, sizeof *requester) : NULL;
    if (requester == NULL) {
        routes_refuse_memory(request);
        return;
    }
    *requester = (struct requester){.list = list, .request = request};
    TAILQ_INSERT_TAIL(&list->requesters, requester, entry);
    http_request_hold(request, requester, on_released);
    list->requested_us = node_now(proofs->node).monotonic_us;
    TAILQ_REMOVE(&proofs->lists, list, entry);
    TAILQ_INSERT_TAIL(&proofs->lists, list, entry);
    list->waiting++;
    if (list->stage == STAGE_KEPT)
        decide(list);
}

void proofs_certify(struct proofs *proofs, const struct proof_name *name,
                    const struct proof_entry *entry, struct http_request *request)
{
    CHECK(proofs->keys_known);
    signer_answer(proofs->signer, &proofs->keys, name, entry, request);
}

bool proofs_writing(const struct proofs *proofs)
{
    return body_reader_waiting(proofs->writer) > 0 || signer_busy(proofs->signer);
}
