#include "node/replay/against_texts.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/hash.h"

enum status against_texts_init(struct against_texts *texts)
{
    *texts = (struct against_texts){0};
    return table_init(&texts->numbers, AGAINST_TEXTS_MAX);
}

void against_texts_fini(struct against_texts *texts)
{
    for (uint32_t i = 0; i < texts->count; i++)
        free(texts->list[i]);
    free(texts->list);
    table_fini(&texts->numbers);
    *texts = (struct against_texts){0};
}

static enum status ensure_capacity(struct against_texts *texts)
{
    if (texts->count == AGAINST_TEXTS_MAX)
        return STATUS_FULL;
    if (texts->count < texts->capacity)
        return STATUS_OK;
    const uint32_t capacity = 2 * texts->capacity + 64;
    char **more = reallocarray(texts->list, capacity, sizeof *more);
    if (more == NULL)
        return STATUS_NO_MEMORY;
    texts->list = more;
    texts->capacity = capacity;
    return STATUS_OK;
}

enum status against_texts_add(struct against_texts *texts, const char *text, uint32_t *ret_number)
{
    const uint64_t hash = hash_bytes(text, strlen(text));
    struct table_probe probe = table_probe(&texts->numbers, hash);
    uint32_t number;
    while ((number = table_next(&texts->numbers, &probe)) != TABLE_NONE) {
        if (strcmp(texts->list[number], text) == 0) {
            *ret_number = number;
            return STATUS_OK;
        }
    }
    const enum status status = ensure_capacity(texts);
    if (status != STATUS_OK)
        return status;
    char *copy = strdup(text);
    if (copy == NULL)
        return STATUS_NO_MEMORY;
    texts->list[texts->count] = copy;
    table_insert(&texts->numbers, hash, texts->count);
    *ret_number = texts->count++;
    return STATUS_OK;
}
