#include "node/photos/collector_pass.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

#define LISTED UINT64_C(1)

void collector_pass_init(struct collector_pass *pass)
{
    *pass = (struct collector_pass){.applied = UINT64_MAX};
}

void collector_pass_fini(struct collector_pass *pass)
{
    free(pass->rows);
    free(pass->wanted);
    collector_pass_init(pass);
}

/* --- Rows ------------------------------------------------------------------------------------- */

static uint64_t hash_key(uint64_t instance, const struct photo_id *id)
{
    return hash_chain(instance, id->bytes, sizeof id->bytes) & ~LISTED;
}

static int compare_rows(const void *first, const void *second)
{
    const uint64_t a = *(const uint64_t *)first | LISTED, b = *(const uint64_t *)second | LISTED;
    return (a > b) - (a < b);
}

/* Two claims can name one object, so duplicates are dropped. */
static void sort_rows(struct collector_pass *pass)
{
    size_t kept = 0;
    qsort(pass->rows, pass->count, sizeof *pass->rows, compare_rows);
    for (size_t i = 0; i < pass->count; i++) {
        if (kept == 0 || pass->rows[i] != pass->rows[kept - 1])
            pass->rows[kept++] = pass->rows[i];
    }
    pass->count = kept;
}

static uint64_t *find_row(const struct collector_pass *pass, uint64_t instance,
                          const struct photo_id *id)
{
    const uint64_t hash = hash_key(instance, id);
    return bsearch(&hash, pass->rows, pass->count, sizeof *pass->rows, compare_rows);
}

bool collector_pass_add(struct collector_pass *pass, const struct list_answer *page)
{
    if (pass->count + page->count >= pass->capacity) {
        const size_t capacity = 2 * (pass->count + page->count) + 1;
        uint64_t *rows = realloc(pass->rows, capacity * sizeof *rows);
        if (rows == NULL)
            return false;
        pass->rows = rows;
        pass->capacity = capacity;
    }
    for (uint32_t i = 0; i < page->count; i++)
        pass->rows[pass->count++] = hash_key(page->lines[i].instance, &page->lines[i].photo.id);
    if (page->applied < pass->applied)
        pass->applied = page->applied;
    pass->complete = !page->more;
    return true;
}

/* --- Objects ---------------------------------------------------------------------------------- */

struct photo_sweep {
    struct collector_pass *pass;
    struct photo_store *store;
    bool deletes;
};

static bool sweep_key(void *context, const char *key)
{
    const struct photo_sweep *sweep = context;
    struct collector_pass *pass = sweep->pass;
    struct photo_key parts;
    struct photo_error error;
    if (!photo_key_parse(&parts, key))
        return true;
    uint64_t *row = parts.temporary ? NULL : find_row(pass, parts.instance, &parts.id);
    if (row != NULL) {
        pass->unlisted -= (*row & LISTED) == 0;
        *row |= LISTED;
        return true;
    }
    if (!sweep->deletes || !photo_past_claiming(&parts.id, pass->applied))
        return true;
    if (photo_store_delete(sweep->store, key, &error) != STATUS_OK) {
        pass->error = error;
        return false;
    }
    pass->deleted++;
    return true;
}

void collector_pass_sweep(struct collector_pass *pass, struct photo_store *store, bool deletes)
{
    CHECK(pass->complete);
    struct photo_sweep sweep = {pass, store, deletes};
    struct photo_error error;
    sort_rows(pass);
    pass->unlisted = pass->count;
    if (photo_store_list(store, "", sweep_key, &sweep, &error) != STATUS_OK)
        pass->error = error;
}

/* --- Missing objects -------------------------------------------------------------------------- */

bool collector_pass_check(struct collector_pass *pass, const struct list_answer *page, bool copies)
{
    CHECK(page->count <= QUERY_LIMIT_MAX);
    if (pass->wanted == NULL)
        pass->wanted = calloc(QUERY_LIMIT_MAX, sizeof *pass->wanted);
    if (pass->wanted == NULL)
        return false;
    pass->wanted_count = 0;
    for (const struct list_line *line = page->lines; line != page->lines + page->count; line++) {
        const uint64_t *row = find_row(pass, line->instance, &line->photo.id);
        if (row == NULL || (*row & LISTED) != 0)
            continue;
        if (copies)
            pass->wanted[pass->wanted_count++] =
                (struct photo_key){.instance = line->instance, .id = line->photo.id};
        else /* The listing of a network file system can lack the newest files. */
            pass->missing += photo_past_claiming(&line->photo.id, pass->applied);
    }
    return true;
}

void collector_pass_copy(struct collector_pass *pass, struct photo_store *source,
                         struct photo_store *store, struct photo_error *ret_source_error)
{
    const uint64_t before = pass->copied;
    for (uint32_t i = 0; i < pass->wanted_count && pass->error.text[0] == '\0'; i++) {
        char key[PHOTO_KEY_BYTES];
        struct photo_content content;
        struct photo_error error;
        photo_key_format(key, pass->wanted[i].instance, &pass->wanted[i].id);
        const enum status status = photo_store_get(source, key, &content, &error);
        if (status == STATUS_NOT_FOUND || status == STATUS_CORRUPT)
            continue;
        if (status != STATUS_OK) {
            *ret_source_error = error;
            break;
        }
        if (photo_store_put(store, key, content.data, content.bytes, &error) == STATUS_OK)
            pass->copied++;
        else
            pass->error = error;
        free(content.data);
    }
    pass->missing += pass->wanted_count - (pass->copied - before);
}
