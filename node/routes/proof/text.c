#include "node/routes/proof/text.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "node/http/gzip.h"

/* Lines between checks for cancellation: a few milliseconds of work. */
#define LINES_AT_ONCE 4096

struct proof_text *proof_text_share(struct proof_text *text)
{
    if (text != NULL)
        text->users++;
    return text;
}

static void destroy(struct proof_text *text)
{
    free(text->data);
    free(text->gzip);
    free(text);
}

void proof_text_release(struct proof_text *text)
{
    if (text == NULL)
        return;
    CHECK(text->users > 0);
    if (--text->users == 0)
        destroy(text);
}

static size_t portion(size_t at, size_t count)
{
    return count - at < LINES_AT_ONCE ? count - at : LINES_AT_ONCE;
}

/* Tags and sorts the entries. Returns how many to write, or 0 if cancelled. */
static size_t prepare(struct proof_news *news)
{
    if (news->entries == NULL)
        return 0;
    const struct proof_text *before = news->before;
    struct proof_entry *voids = news->entries + news->won;
    for (size_t at = 0; at < news->won && !atomic_load(&news->cancelled); at += LINES_AT_ONCE)
        proof_hide_players(news->entries + at, portion(at, news->won), &news->keys, &news->name);
    if (atomic_load(&news->cancelled))
        return 0;
    const size_t count = news->won + proof_find_awards(voids, news->voids, news->entries, news->won,
                                                       before != NULL ? before->data : NULL,
                                                       before != NULL ? before->lines_bytes : 0);
    proof_sort_entries(news->entries, count);
    return count;
}

/* Returns false if out of memory. */
static bool write_text(struct proof_text *text, struct proof_news *news)
{
    const struct proof_text *before = news->before;
    const size_t count = prepare(news), known = before != NULL ? before->lines_bytes : 0;
    text->data = malloc(known + count * PROOF_LINE_BYTES + PROOF_END_BYTES);
    if (text->data == NULL)
        return false;
    if (before != NULL) {
        memcpy(text->data, before->data, known);
        text->tree = before->tree;
    }
    text->lines_bytes = known;
    for (size_t at = 0; at < count && !atomic_load(&news->cancelled); at += LINES_AT_ONCE)
        text->lines_bytes += proof_lines_write(text->data + text->lines_bytes, &text->tree,
                                               news->entries + at, portion(at, count));
    text->bytes = text->lines_bytes + proof_end_write(text->data + text->lines_bytes, &news->keys,
                                                      &news->name, &text->tree);
    /* Lines are about half their maximum length, so shrink the allocation. */
    char *fitted = realloc(text->data, text->bytes);
    if (fitted != NULL)
        text->data = fitted;
    return true;
}

struct proof_text *proof_text_write(struct proof_news *news)
{
    struct proof_text *text = calloc(1, sizeof *text);
    if (text == NULL)
        return NULL;
    text->users = 1;
    if (write_text(text, news) && !atomic_load(&news->cancelled) &&
        gzip_encode(&text->gzip, &text->gzip_bytes, text->data, text->bytes) == STATUS_OK) {
        text->digest = hash_bytes(text->data, text->bytes);
        return text;
    }
    destroy(text);
    return NULL;
}
