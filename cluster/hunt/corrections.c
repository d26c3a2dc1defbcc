#include "cluster/hunt/corrections.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/hunt/list.h"

_Static_assert(sizeof(struct corrected) == 32, "a correction is small and has no hidden padding");

/* The capacity is two corrections per player, plus a reserve for small ranges. */
#define FOR_EACH_PLAYER 2
#define AT_LEAST        1024
#define CORRECTIONS_MAX (UINT32_C(1) << 29)
#define TEXT_EACH       64 /* bytes on average; most texts are short */
#define TEXTS_MAX       (UINT32_C(1) << 30)

#define ERASURE_TEXT_BYTES (3 + ERASURE_KEY_LENGTH)
#define RESERVED_MAX       (TEXTS_MAX / ERASURE_TEXT_BYTES)

static void set_capacity(struct corrections *corrections, uint32_t players)
{
    const uint64_t wanted = (uint64_t)players * FOR_EACH_PLAYER + AT_LEAST;
    const uint32_t capacity = wanted < CORRECTIONS_MAX ? (uint32_t)wanted : CORRECTIONS_MAX;
    const uint64_t texts = (uint64_t)capacity * TEXT_EACH;
    const uint32_t reserved = players < RESERVED_MAX ? players : RESERVED_MAX;
    corrections->capacity = capacity + reserved;
    corrections->text_capacity =
        (texts < TEXTS_MAX ? (uint32_t)texts : TEXTS_MAX) + reserved * ERASURE_TEXT_BYTES;
    corrections->reserved = reserved;
}

enum status corrections_init(struct corrections *corrections, uint32_t players)
{
    *corrections = (struct corrections){0};
    set_capacity(corrections, players);
    const enum status status = table_init(&corrections->erasures, corrections->capacity);
    return status == STATUS_OK ? table_init(&corrections->index, corrections->capacity) : status;
}

void corrections_raise_capacity(struct corrections *corrections, uint32_t players)
{
    set_capacity(corrections, players);
    table_raise_capacity(&corrections->erasures, corrections->capacity);
    table_raise_capacity(&corrections->index, corrections->capacity);
}

void corrections_fini(struct corrections *corrections)
{
    cut_end(&corrections->cut);
    cut_end(&corrections->text_cut);
    table_fini(&corrections->index);
    table_fini(&corrections->erasures);
    free(corrections->texts);
    free(corrections->list);
    *corrections = (struct corrections){0};
}

static size_t text_bytes(const struct correction *correction)
{
    return 3 + strlen(correction->key.text) + correction->reason.text_bytes +
           correction->reason.by_bytes;
}

static uint32_t reserve_left(const struct corrections *corrections)
{
    const uint32_t erasures = corrections->erasures.count;
    return erasures < corrections->reserved ? corrections->reserved - erasures : 0;
}

/* Returns true if one more entry fits, and leaves space for `erasures` erasures. */
static bool has_space(const struct corrections *corrections, size_t bytes, uint32_t erasures)
{
    return corrections->count + erasures < corrections->capacity &&
           corrections->text_bytes + bytes + (size_t)erasures * ERASURE_TEXT_BYTES <=
               corrections->text_capacity;
}

bool corrections_fit(const struct corrections *corrections, const struct correction *correction)
{
    return has_space(corrections, text_bytes(correction), reserve_left(corrections));
}

bool corrections_fit_erasure(const struct corrections *corrections)
{
    return has_space(corrections, ERASURE_TEXT_BYTES, 0);
}

uint32_t corrections_adjustments_max(const struct corrections *corrections)
{
    return (corrections->capacity - corrections->reserved) / 4 * 3;
}

uint32_t corrections_used(const struct corrections *corrections)
{
    const uint32_t reserved = corrections->reserved;
    const uint32_t erasures = reserved - reserve_left(corrections);
    const uint32_t bytes = corrections->text_bytes - erasures * ERASURE_TEXT_BYTES;
    const uint32_t bytes_max = (corrections->text_capacity - reserved * ERASURE_TEXT_BYTES) / 4 * 3;
    const uint32_t by_count = corrections->count - erasures;
    const uint32_t by_bytes =
        (uint32_t)((uint64_t)bytes * corrections_adjustments_max(corrections) / bytes_max);
    return by_count > by_bytes ? by_count : by_bytes;
}

bool corrections_nearly_full(const struct corrections *corrections)
{
    return corrections_used(corrections) >= corrections_adjustments_max(corrections);
}

/* Fibonacci hashing spreads consecutive slots over the index. */
static uint64_t index_hash(uint32_t player)
{
    return (player + UINT64_C(1)) * UINT64_C(0x9e3779b97f4a7c15) >> 32;
}

static uint64_t key_hash(const struct name *key)
{
    return hash_bytes(key->text, strlen(key->text));
}

static void add_to_indexes(struct corrections *corrections, uint32_t at, const struct name *key)
{
    table_insert(&corrections->index, index_hash(corrections->list[at].player), at);
    if (corrections->list[at].kind == CORRECTED_ERASURE)
        table_insert(&corrections->erasures, key_hash(key), at);
}

struct table_probe corrections_probe_erasures(const struct corrections *corrections,
                                              const struct name *key)
{
    return table_probe(&corrections->erasures, key_hash(key));
}

void corrections_append(struct corrections *corrections, const struct corrected *corrected)
{
    CHECK(corrections->count < corrections->capacity);
    corrections->list =
        list_reserve(corrections->list, sizeof corrections->list[0], corrections->count + 1,
                     &corrections->allocated, &corrections->cut);
    corrections->list[corrections->count++] = *corrected;
}

uint8_t *corrections_extend_texts(struct corrections *corrections, uint32_t bytes)
{
    CHECK(bytes <= corrections->text_capacity - corrections->text_bytes);
    corrections->text_bytes += bytes;
    corrections->texts = list_reserve(corrections->texts, 1, corrections->text_bytes,
                                      &corrections->text_allocated, &corrections->text_cut);
    return corrections->texts + corrections->text_bytes - bytes;
}

uint32_t corrections_add(struct corrections *corrections, const struct corrected *corrected,
                         const struct correction *request)
{
    const uint32_t bytes = (uint32_t)text_bytes(request);
    struct corrected added = *corrected;
    added.text = corrections->text_bytes;
    added.role = request->reason.role;
    corrections_append(corrections, &added);
    struct writer writer;
    writer_init(&writer, corrections_extend_texts(corrections, bytes), bytes);
    put_string(&writer, request->key.text);
    put_counted(&writer, request->reason.text, request->reason.text_bytes);
    put_counted(&writer, request->reason.by, request->reason.by_bytes);
    CHECK(writer_ok(&writer));
    add_to_indexes(corrections, corrections->count - 1, &request->key);
    return corrections->count;
}

const struct corrected *corrections_at(const struct corrections *corrections, uint32_t reference)
{
    CHECK(reference <= corrections->count);
    return reference > 0 ? &corrections->list[reference - 1] : NULL;
}

void corrections_undo(struct corrections *corrections, uint32_t reference, uint32_t by)
{
    CHECK(reference > 0);
    CHECK(reference <= corrections->count);
    cut_touch(&corrections->cut, reference - 1);
    corrections->list[reference - 1].undone = by;
}

struct corrections_walk corrections_of(const struct corrections *corrections, uint32_t player)
{
    return (struct corrections_walk){
        .corrections = corrections,
        .probe = table_probe(&corrections->index, index_hash(player)),
        .player = player,
    };
}

const struct corrected *corrections_next(struct corrections_walk *walk)
{
    for (;;) {
        const uint32_t number = table_next(&walk->corrections->index, &walk->probe);
        if (number == TABLE_NONE)
            return NULL;
        const struct corrected *corrected = &walk->corrections->list[number];
        if (corrected->player != walk->player)
            continue;
        walk->reference = number + 1;
        return corrected;
    }
}

static bool take_texts(const struct corrections *corrections, const struct corrected *corrected,
                       struct name *ret_key, struct reason *ret_reason)
{
    struct reader reader;
    if (corrected->text >= corrections->text_bytes)
        return false;
    reader_init(&reader, corrections->texts + corrected->text,
                corrections->text_bytes - corrected->text);
    (void)take_string(&reader, ret_key->text, NAME_LENGTH_MAX);
    ret_reason->role = corrected->role;
    return reason_decode(ret_reason, &reader);
}

void corrections_texts(const struct corrections *corrections, const struct corrected *corrected,
                       struct name *ret_key, struct reason *ret_reason)
{
    const bool taken = take_texts(corrections, corrected, ret_key, ret_reason);
    CHECK(taken); /* they were written here, or validated on restore */
}

/* Returns the offset after the texts of a valid correction. */
static uint32_t text_end(const struct corrections *corrections, const struct corrected *corrected)
{
    uint32_t at = corrected->text;
    for (int i = 0; i < 3; i++)
        at += 1U + corrections->texts[at];
    return at;
}

enum status corrections_restore(struct corrections *corrections, uint32_t reference)
{
    const struct corrected *corrected = corrections_at(corrections, reference);
    struct name key;
    struct reason reason;
    CHECK(corrected != NULL);
    const uint32_t begin =
        reference > 1 ? text_end(corrections, &corrections->list[reference - 2]) : 0;
    if (corrected->text != begin || !take_texts(corrections, corrected, &key, &reason) ||
        (corrected->kind == CORRECTED_ERASURE && strlen(key.text) != ERASURE_KEY_LENGTH))
        return STATUS_CORRUPT;
    add_to_indexes(corrections, reference - 1, &key);
    return STATUS_OK;
}
