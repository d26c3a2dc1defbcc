#include "cluster/hunt/corrections.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/hunt/list.h"
#include "cluster/values/levels.h"

static_assert(sizeof(struct corrected) == 40, "a correction is small and has no hidden padding");

/* The capacity is two corrections per player, plus a reserve for small ranges. */
#define FOR_EACH_PLAYER 2
#define AT_LEAST        1024
#define CORRECTIONS_MAX (UINT32_C(1) << 29)
#define TEXT_EACH       64 /* bytes on average; most texts are short */
#define TEXTS_MAX       (UINT32_C(1) << 30)

#define ERASURE_TEXT_BYTES (3 + ERASURE_KEY_LENGTH)
#define RESERVED_MAX       (TEXTS_MAX / ERASURE_TEXT_BYTES)

void corrections_raise_capacity(struct corrections *corrections, uint32_t players)
{
    const uint64_t wanted = (uint64_t)players * FOR_EACH_PLAYER + AT_LEAST;
    corrections->capacity = wanted < CORRECTIONS_MAX ? (uint32_t)wanted : CORRECTIONS_MAX;
    const uint64_t texts = (uint64_t)corrections->capacity * TEXT_EACH;
    corrections->text_capacity = texts < TEXTS_MAX ? (uint32_t)texts : TEXTS_MAX;
    corrections->reserved = players < RESERVED_MAX ? players : RESERVED_MAX;
}

enum status corrections_init(struct corrections *corrections, uint32_t players)
{
    *corrections = (struct corrections){0};
    corrections_raise_capacity(corrections, players);
    enum status status = table_init(&corrections->erasures, CORRECTIONS_STORED_MAX);
    if (status == STATUS_OK)
        status = table_init(&corrections->by_receipt, CORRECTIONS_STORED_MAX);
    return status == STATUS_OK ? table_init(&corrections->index, CORRECTIONS_STORED_MAX) : status;
}

void corrections_fini(struct corrections *corrections)
{
    cut_end(&corrections->cut);
    cut_end(&corrections->text_cut);
    table_fini(&corrections->index);
    table_fini(&corrections->erasures);
    table_fini(&corrections->by_receipt);
    free(corrections->texts);
    free(corrections->list);
    *corrections = (struct corrections){0};
}

static size_t text_bytes(const struct correction *correction)
{
    return 3 + strlen(correction->key.text) + correction->reason.text_bytes +
           correction->reason.by_bytes;
}

/* Returns the size of a valid correction's texts. */
static uint32_t stored_bytes(const struct corrections *corrections,
                             const struct corrected *corrected)
{
    uint32_t at = corrected->text;
    for (int i = 0; i < 3; i++)
        at += 1U + corrections->texts[at];
    return at - corrected->text;
}

static uint32_t cost_of(size_t bytes)
{
    return 1 + (uint32_t)(bytes / TEXT_EACH);
}

uint32_t corrections_cost(const struct correction *correction)
{
    return cost_of(text_bytes(correction));
}

/* The entries, and the bytes of their texts, that count towards the capacities. */
struct corrections_load {
    uint32_t count, bytes;
};

static struct corrections_load load_of(const struct corrections *corrections, uint32_t level)
{
    const uint32_t erasures = corrections->erasures.count < corrections->reserved
                                  ? corrections->erasures.count
                                  : corrections->reserved;
    struct corrections_load load = {corrections->count - erasures,
                                    corrections->text_bytes - erasures * ERASURE_TEXT_BYTES};
    if (level >= LEVEL_HUNT_SHARES) {
        load.count -= corrections->bans;
        load.bytes -= corrections->ban_bytes;
    }
    return load;
}

static bool can_store(const struct corrections *corrections, size_t bytes)
{
    return corrections->count < CORRECTIONS_STORED_MAX &&
           corrections->text_bytes + bytes <= CORRECTIONS_TEXTS_MAX;
}

static bool has_space(const struct corrections *corrections, size_t bytes, uint32_t level)
{
    const struct corrections_load load = load_of(corrections, level);
    return load.count < corrections->capacity && load.bytes + bytes <= corrections->text_capacity;
}

/* A ban may exceed the capacity, but lifting it needs space, so the excess is at most one ban for
 * each player. */
bool corrections_fit(const struct corrections *corrections, const struct correction *correction,
                     uint32_t level)
{
    const size_t bytes = text_bytes(correction) * correction_stamps(correction);
    const bool reserved = correction->kind == CORRECTION_BAN && level >= LEVEL_HUNT_SHARES;
    return can_store(corrections, bytes) && (reserved || has_space(corrections, bytes, level));
}

/* Earlier programs erased a player more than once, which may have used up the reserve. Below
 * LEVEL_HUNT_SHARES, an erasure then needs ordinary space. */
bool corrections_fit_erasure(const struct corrections *corrections, uint32_t level)
{
    const bool reserved =
        corrections->erasures.count < corrections->reserved || level >= LEVEL_HUNT_SHARES;
    return can_store(corrections, ERASURE_TEXT_BYTES) &&
           (reserved || has_space(corrections, ERASURE_TEXT_BYTES, level));
}

uint32_t corrections_adjustments_max(const struct corrections *corrections)
{
    return corrections->capacity / 4 * 3;
}

uint32_t corrections_used(const struct corrections *corrections, uint32_t level)
{
    const struct corrections_load load = load_of(corrections, level);
    const uint32_t bytes_max = corrections->text_capacity / 4 * 3;
    const uint32_t by_bytes =
        (uint32_t)((uint64_t)load.bytes * corrections_adjustments_max(corrections) / bytes_max);
    return load.count > by_bytes ? load.count : by_bytes;
}

bool corrections_nearly_full(const struct corrections *corrections, uint32_t level)
{
    return corrections_used(corrections, level) >= corrections_adjustments_max(corrections);
}

/* Fibonacci hashing spreads consecutive slots or references over an index. */
static uint64_t index_hash(uint32_t number)
{
    return (number + UINT64_C(1)) * UINT64_C(0x9e3779b97f4a7c15) >> 32;
}

static uint64_t key_hash(const struct name *key)
{
    return hash_bytes(key->text, strlen(key->text));
}

static void count_use(struct corrections *corrections, const struct corrected *corrected,
                      uint16_t hunt)
{
    const uint32_t bytes = stored_bytes(corrections, corrected);
    if (corrected->kind != CORRECTED_ERASURE)
        share_add(&corrections->by_hunt, hunt, cost_of(bytes));
    if (corrected->kind == CORRECTION_BAN) {
        corrections->bans++;
        corrections->ban_bytes += bytes;
    } else if (corrected->kind == CORRECTION_UNBAN) {
        corrections->bans--;
        corrections->ban_bytes -=
            stored_bytes(corrections, corrections_last_ban(corrections, corrected->player));
    }
}

static void add_to_indexes(struct corrections *corrections, uint32_t at, const struct name *key)
{
    const struct corrected *corrected = &corrections->list[at];
    table_insert(&corrections->index, index_hash(corrected->player), at);
    if (corrected->kind == CORRECTED_ERASURE)
        table_insert(&corrections->erasures, key_hash(key), at);
    else if (corrected->kind == CORRECTION_VOID || corrected->kind == CORRECTION_GRANT)
        table_insert(&corrections->by_receipt, index_hash(corrected->of), at);
}

const struct corrected *corrections_of_receipt(const struct corrections *corrections,
                                               uint32_t receipt, enum correction_kind kind)
{
    struct table_probe probe = table_probe(&corrections->by_receipt, index_hash(receipt));
    for (uint32_t at; (at = table_next(&corrections->by_receipt, &probe)) != TABLE_NONE;) {
        if (corrections->list[at].of == receipt && corrections->list[at].kind == kind)
            return &corrections->list[at];
    }
    return NULL;
}

struct table_probe corrections_probe_erasures(const struct corrections *corrections,
                                              const struct name *key)
{
    return table_probe(&corrections->erasures, key_hash(key));
}

void corrections_append(struct corrections *corrections, const struct corrected *corrected)
{
    CHECK(corrections->count < CORRECTIONS_STORED_MAX);
    corrections->list =
        list_reserve(corrections->list, sizeof corrections->list[0], corrections->count + 1,
                     &corrections->allocated, &corrections->cut);
    corrections->list[corrections->count++] = *corrected;
}

uint8_t *corrections_extend_texts(struct corrections *corrections, uint32_t bytes)
{
    CHECK(bytes <= CORRECTIONS_TEXTS_MAX - corrections->text_bytes);
    corrections->text_bytes += bytes;
    corrections->texts = list_reserve(corrections->texts, 1, corrections->text_bytes,
                                      &corrections->text_allocated, &corrections->text_cut);
    return corrections->texts + corrections->text_bytes - bytes;
}

uint32_t corrections_add(struct corrections *corrections, const struct corrected *corrected,
                         const struct correction *request, uint16_t hunt)
{
    const uint32_t bytes = (uint32_t)text_bytes(request);
    struct corrected added = *corrected;
    added.text = corrections->text_bytes;
    added.role = request->reason.role;
    added.shown = request->reason.shown;
    corrections_append(corrections, &added);
    struct writer writer;
    writer_init(&writer, corrections_extend_texts(corrections, bytes), bytes);
    put_string(&writer, request->key.text);
    put_counted(&writer, request->reason.text, request->reason.text_bytes);
    put_counted(&writer, request->reason.by, request->reason.by_bytes);
    CHECK(writer_ok(&writer));
    count_use(corrections, &added, hunt);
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

const struct corrected *corrections_last_ban(const struct corrections *corrections, uint32_t player)
{
    uint32_t last = 0;
    struct corrections_walk walk = corrections_of(corrections, player);
    for (const struct corrected *corrected; (corrected = corrections_next(&walk)) != NULL;) {
        if (corrected->kind == CORRECTION_BAN && walk.reference > last)
            last = walk.reference;
    }
    CHECK(last != 0);
    return corrections_at(corrections, last);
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
    ret_reason->shown = corrected->shown;
    return reason_decode(ret_reason, &reader);
}

void corrections_texts(const struct corrections *corrections, const struct corrected *corrected,
                       struct name *ret_key, struct reason *ret_reason)
{
    const bool valid = take_texts(corrections, corrected, ret_key, ret_reason);
    CHECK(valid); /* they were written here, or validated on restore */
}

enum status corrections_restore(struct corrections *corrections, uint32_t reference, uint16_t hunt)
{
    const struct corrected *corrected = corrections_at(corrections, reference);
    struct name key;
    struct reason reason;
    CHECK(corrected != NULL);
    const struct corrected *before = corrections_at(corrections, reference - 1);
    const uint32_t begin = before != NULL ? before->text + stored_bytes(corrections, before) : 0;
    if (corrected->text != begin || !take_texts(corrections, corrected, &key, &reason) ||
        (corrected->kind == CORRECTED_ERASURE && strlen(key.text) != ERASURE_KEY_LENGTH))
        return STATUS_CORRUPT;
    count_use(corrections, corrected, hunt);
    add_to_indexes(corrections, reference - 1, &key);
    return STATUS_OK;
}
