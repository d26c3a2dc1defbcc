#include "cluster/epochs/summary.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/epochs/summary_internal.h"
#include "cluster/hunt/engine.h"

/* --- Boards ----------------------------------------------------------------------------------- */

static void fold(struct summary_boards *boards, uint64_t first, uint64_t second)
{
    uint8_t bytes[16];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    put_u64(&writer, first);
    put_u64(&writer, second);
    boards->digest = hash_16(boards->digest, bytes);
}

static struct summary_section *add_section(struct summary_boards *boards,
                                           struct summary_section *section)
{
    fold(boards, section->digest, section->size);
    boards->size += section->size;
    if (section->players > boards->players_max)
        boards->players_max = section->players;
    return summary_section_hold(section);
}

static size_t boards_memory(const struct summary_boards *boards)
{
    return sizeof *boards + boards->hunt_count * sizeof(struct summary_section *) +
           boards->freeze_count * sizeof *boards->freezes +
           boards->ending_count * sizeof *boards->endings;
}

void summary_put_endings(const struct summary_boards *boards, struct writer *writer)
{
    if (boards->has_endings)
        put_u8(writer, (uint8_t)boards->ending_count);
    for (uint32_t i = 0; i < boards->ending_count; i++) {
        put_u8(writer, (uint8_t)boards->endings[i].hunt);
        put_varint(writer, boards->endings[i].version);
    }
}

static void add_endings(struct summary_boards *boards, const struct summary_boards *given)
{
    struct summary_ending *endings = (struct summary_ending *)(boards->hunts + boards->hunt_count);
    for (uint32_t i = 0; i < given->ending_count; i++)
        endings[i] = given->endings[i];
    boards->has_endings = true;
    boards->ending_count = given->ending_count;
    boards->endings = endings;
    uint8_t bytes[SUMMARY_ENDINGS_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, bytes, sizeof bytes);
    summary_put_endings(boards, &writer);
    fold(boards, hash_bytes(bytes, writer.used), writer.used);
    boards->size += writer.used;
}

/* Returns a copy with one reference and its lists in the same block, or NULL. */
static struct summary_boards *boards_copy(const struct summary_boards *given)
{
    struct summary_boards *boards = calloc(1, boards_memory(given));
    if (boards == NULL)
        return NULL;
    atomic_init(&boards->references, 1);
    boards->named = given->named;
    boards->hunt_count = given->hunt_count;
    boards->freeze_count = given->freeze_count;
    boards->freezes = (struct summary_freeze *)(boards + 1);
    boards->hunts = (struct summary_section **)(boards->freezes + boards->freeze_count);
    boards->size = boards->freeze_count > 0 ? 1 + boards->freeze_count * SUMMARY_FREEZE_BYTES : 0;
    fold(boards, boards->named, boards->hunt_count);
    if (given->has_endings)
        add_endings(boards, given);
    for (uint32_t i = 0; i < boards->hunt_count; i++)
        boards->hunts[i] = add_section(boards, given->hunts[i]);
    for (uint32_t i = 0; i < boards->freeze_count; i++) {
        struct summary_freeze *freeze = &boards->freezes[i];
        *freeze = given->freezes[i];
        fold(boards, (uint64_t)freeze->hunt << 32 | freeze->version, freeze->last);
        if (freeze->board != NULL)
            freeze->board = add_section(boards, freeze->board);
    }
    return boards;
}

static struct summary_boards *boards_hold(struct summary_boards *boards)
{
    const unsigned before = atomic_fetch_add_explicit(&boards->references, 1, memory_order_relaxed);
    CHECK(before > 0);
    return boards;
}

static void boards_release(struct summary_boards *boards)
{
    const unsigned before = atomic_fetch_sub_explicit(&boards->references, 1, memory_order_acq_rel);
    CHECK(before > 0);
    if (before > 1)
        return;
    for (uint32_t i = 0; i < boards->hunt_count; i++)
        summary_section_release(boards->hunts[i]);
    for (uint32_t i = 0; i < boards->freeze_count; i++)
        summary_section_release(boards->freezes[i].board);
    free(boards);
}

static bool freezes_equal(const struct summary_freeze *a, const struct summary_freeze *b)
{
    return a->hunt == b->hunt && a->version == b->version && a->last == b->last &&
           summary_section_equal(a->board, b->board);
}

bool summary_boards_equal(const struct summary_boards *a, const struct summary_boards *b)
{
    if (a == b)
        return true;
    bool equal = a->named == b->named && a->hunt_count == b->hunt_count &&
                 a->freeze_count == b->freeze_count && a->has_endings == b->has_endings &&
                 a->ending_count == b->ending_count;
    for (uint32_t i = 0; equal && i < a->ending_count; i++)
        equal = a->endings[i].hunt == b->endings[i].hunt &&
                a->endings[i].version == b->endings[i].version;
    for (uint32_t i = 0; equal && i < a->hunt_count; i++)
        equal = summary_section_equal(a->hunts[i], b->hunts[i]);
    for (uint32_t i = 0; equal && i < a->freeze_count; i++)
        equal = freezes_equal(&a->freezes[i], &b->freezes[i]);
    return equal;
}

/* --- Assembly --------------------------------------------------------------------------------- */

void summary_draft_init(struct summary_draft *draft, bool named)
{
    draft->boards = (struct summary_boards){.named = named,
                                            .hunts = draft->hunts,
                                            .freezes = draft->freezes,
                                            .endings = draft->endings};
    draft->fresh_count = 0;
}

void summary_draft_fini(struct summary_draft *draft)
{
    while (draft->fresh_count > 0)
        summary_section_release(draft->fresh[--draft->fresh_count]);
}

static bool read_ledger(struct reader *reader, struct summary *summary)
{
    struct ledger_outline outline = {.hunts = 0};
    const uint8_t *bytes = take_bytes(reader, summary->ledger_bytes);
    if (bytes == NULL)
        return false;
    if (summary->ledger_bytes > 0) {
        if (ledger_check(&outline, bytes, summary->ledger_bytes) != STATUS_OK)
            return false;
        if (outline.hunts == 0 && !outline.settled_any)
            return false;
        /* An epoch is settled only after it is closed, and this summary closes the run's epochs. */
        if (outline.settled_any && outline.settled_through >= summary->from)
            return false;
    }
    summary->settled_any = outline.settled_any;
    summary->settled_through = outline.settled_through;
    summary->settled_digest = outline.settled_digest;
    summary->ledger_hunts = outline.hunts;
    summary->ledger_memory = ledger_memory(&outline);
    return true;
}

bool summary_read_head(struct reader *reader, struct summary *summary,
                       struct summary_boards *ret_boards)
{
    const uint16_t flagged = take_u16(reader), version = flagged & (uint16_t)~SUMMARY_ENDINGS;
    const uint16_t hunts = take_u16(reader);
    summary->range = take_u32(reader);
    summary->from = take_u64(reader);
    summary->through = take_u64(reader);
    summary->last_hlc = take_u64(reader);
    summary->ledger_bytes = take_u32(reader);
    *ret_boards = (struct summary_boards){
        .named = version == SUMMARY_NAMED, .has_endings = flagged != version, .hunt_count = hunts};
    return reader_ok(reader) && (version == SUMMARY_VERSION || version == SUMMARY_NAMED) &&
           hunts <= HUNTS_MAX && summary->range < RANGES_MAX && summary->from <= summary->through &&
           summary->through < UINT64_MAX && read_ledger(reader, summary);
}

static size_t head_bytes(const struct summary *summary)
{
    return SUMMARY_HEADER_BYTES + (size_t)summary->ledger_bytes;
}

struct summary *summary_assemble(const struct summary *outline, const uint8_t *head,
                                 const struct summary_boards *boards, struct summary_boards *shared)
{
    struct summary *summary = malloc(sizeof *summary + head_bytes(outline));
    if (summary == NULL)
        return NULL;
    *summary = *outline;
    summary->boards = shared != NULL && summary_boards_equal(boards, shared) ? boards_hold(shared)
                                                                             : boards_copy(boards);
    if (summary->boards == NULL) {
        free(summary);
        return NULL;
    }
    summary->head = memcpy(summary + 1, head, head_bytes(outline));
    summary->size = head_bytes(outline) + summary->boards->size;
    summary->digest = hash_chain(summary->boards->digest, head, head_bytes(outline));
    atomic_init(&summary->canonical_digest, 0);
    atomic_init(&summary->references, 1);
    return summary;
}

/* --- Building --------------------------------------------------------------------------------- */

struct summary_builder {
    const struct summary_input *input;
    const struct engine *names; /* NULL: no player of the range has a name or a division */
    size_t encoded_bytes;
    struct summary_draft draft;
};

/* Returns the source's section, which is `before` (optional) if that has the same bytes. Returns
 * NULL if out of memory. */
static struct summary_section *section_of(struct summary_builder *builder,
                                          const struct summary_source *source,
                                          struct summary_section *before)
{
    if (source->unchanged && before != NULL && before->ties == source->ties &&
        before->named == (builder->names != NULL))
        return before;
    struct summary_section *section = summary_section_build(source, builder->names);
    if (section == NULL)
        return NULL;
    builder->encoded_bytes += section->size;
    builder->draft.fresh[builder->draft.fresh_count++] = section;
    return summary_section_equal(section, before) ? before : section;
}

static bool draft_hunts(struct summary_builder *builder)
{
    const struct summary_input *input = builder->input;
    for (uint32_t i = 0; i < input->count; i++) {
        const struct summary_source *source = &input->sources[i];
        CHECK(i == 0 || source->hunt > source[-1].hunt);
        CHECK(source->awards == NULL);
        builder->draft.hunts[i] =
            section_of(builder, source, summary_hunt(input->previous, source->hunt));
        if (builder->draft.hunts[i] == NULL)
            return false;
    }
    builder->draft.boards.hunt_count = input->count;
    return true;
}

static bool draft_freezes(struct summary_builder *builder)
{
    const struct summary_input *input = builder->input;
    for (uint32_t i = 0; i < input->freeze_count; i++) {
        const struct summary_freeze_source *given = &input->freezes[i];
        struct summary_freeze *freeze = &builder->draft.freezes[i];
        *freeze = (struct summary_freeze){
            .hunt = given->source.hunt, .version = given->version, .last = given->last};
        CHECK(i == 0 || freeze->hunt > freeze[-1].hunt);
        CHECK((given->last <= input->through) == (given->source.board != NULL));
        if (given->source.board == NULL)
            continue;
        CHECK(given->source.awards != NULL);
        freeze->board =
            section_of(builder, &given->source, summary_frozen_hunt(input->previous, freeze->hunt));
        if (freeze->board == NULL)
            return false;
    }
    builder->draft.boards.freeze_count = input->freeze_count;
    return true;
}

/* A missing ledger and an empty one with nothing settled are both encoded as zero bytes. */
static size_t size_of_ledger(const struct ledger *ledger)
{
    const bool silent = ledger == NULL || (ledger_empty(ledger) && !ledger->settled_any);
    return silent ? 0 : ledger_bytes(ledger);
}

static void put_head(struct writer *writer, const struct summary_input *input, bool named)
{
    put_u16(writer, (uint16_t)((named ? SUMMARY_NAMED : SUMMARY_VERSION) |
                               (input->endings != NULL ? SUMMARY_ENDINGS : 0)));
    put_u16(writer, (uint16_t)input->count);
    put_u32(writer, input->range);
    put_u64(writer, input->from);
    put_u64(writer, input->through);
    put_u64(writer, input->last_hlc);
    const size_t ledger_size = size_of_ledger(input->ledger);
    CHECK(ledger_size <= UINT32_MAX);
    put_u32(writer, (uint32_t)ledger_size);
    if (ledger_size > 0)
        ledger_encode(input->ledger, writer);
}

static struct summary *finish(const struct summary_builder *builder)
{
    const struct summary_input *input = builder->input;
    const size_t size = SUMMARY_HEADER_BYTES + size_of_ledger(input->ledger);
    uint8_t *head = malloc(size);
    if (head == NULL)
        return NULL;
    struct writer writer;
    writer_init(&writer, head, size);
    put_head(&writer, input, builder->names != NULL);
    struct reader reader;
    reader_init(&reader, head, size);
    struct summary outline = {.encoded_bytes = builder->encoded_bytes};
    struct summary_boards announced;
    const bool valid = writer_ok(&writer) && summary_read_head(&reader, &outline, &announced);
    CHECK(valid);
    struct summary *summary =
        summary_assemble(&outline, head, &builder->draft.boards,
                         input->previous != NULL ? input->previous->boards : NULL);
    free(head);
    return summary;
}

struct summary *summary_build(const struct summary_input *input)
{
    CHECK(input->range < RANGES_MAX);
    CHECK(input->from <= input->through);
    CHECK(input->count <= HUNTS_MAX);
    CHECK(input->freeze_count <= HUNTS_MAX);
    const bool named = input->engine != NULL &&
                       (engine_named(input->engine) > 0 || engine_has_divisions(input->engine));
    struct summary_builder builder = {.input = input, .names = named ? input->engine : NULL};
    summary_draft_init(&builder.draft, named);
    if (input->endings != NULL) {
        builder.draft.boards.has_endings = true;
        builder.draft.boards.ending_count = input->endings->count;
        builder.draft.boards.endings = input->endings->list;
    }
    struct summary *summary =
        draft_hunts(&builder) && draft_freezes(&builder) ? finish(&builder) : NULL;
    summary_draft_fini(&builder.draft);
    return summary;
}

/* --- Using ------------------------------------------------------------------------------------ */

struct summary *summary_hold(struct summary *summary)
{
    const unsigned before =
        atomic_fetch_add_explicit(&summary->references, 1, memory_order_relaxed);
    CHECK(before > 0);
    return summary;
}

void summary_release(struct summary *summary)
{
    if (summary == NULL)
        return;
    const unsigned before =
        atomic_fetch_sub_explicit(&summary->references, 1, memory_order_acq_rel);
    CHECK(before > 0);
    if (before > 1)
        return;
    boards_release(summary->boards);
    free(summary);
}

bool summary_equal(const struct summary *a, const struct summary *b)
{
    return a == b || (a->digest == b->digest && a->ledger_bytes == b->ledger_bytes &&
                      memcmp(a->head, b->head, head_bytes(a)) == 0 &&
                      summary_boards_equal(a->boards, b->boards));
}

static size_t section_memory(const struct summary_section *section,
                             const struct summary_section *before)
{
    return section != NULL && section != before ? sizeof *section + section->size : 0;
}

size_t summary_memory(const struct summary *summary, const struct summary *previous)
{
    const struct summary_boards *boards = summary->boards;
    size_t bytes = sizeof *summary + head_bytes(summary);
    if (previous != NULL && previous->boards == boards)
        return bytes;
    for (uint32_t i = 0; i < boards->hunt_count; i++)
        bytes += section_memory(boards->hunts[i], summary_hunt(previous, boards->hunts[i]->hunt));
    for (uint32_t i = 0; i < boards->freeze_count; i++)
        bytes += section_memory(boards->freezes[i].board,
                                summary_frozen_hunt(previous, boards->freezes[i].hunt));
    return bytes + boards_memory(boards);
}

enum status summary_ledger(const struct summary *summary, struct ledger **ret_ledger)
{
    if (summary->ledger_bytes > 0) {
        const enum status status =
            ledger_decode(ret_ledger, summary->head + SUMMARY_HEADER_BYTES, summary->ledger_bytes);
        CHECK(status == STATUS_OK || status == STATUS_NO_MEMORY);
        return status;
    }
    struct ledger *ledger = calloc(1, sizeof *ledger);
    if (ledger == NULL)
        return STATUS_NO_MEMORY;
    *ret_ledger = ledger;
    return STATUS_OK;
}

/* Hunt numbers are usually consecutive from 0, so these searches start at the highest position that
 * a number can have. */
const struct summary_freeze *summary_freeze(const struct summary *summary, uint16_t hunt)
{
    const struct summary_boards *boards = summary->boards;
    uint32_t end = hunt < boards->freeze_count ? hunt + 1U : boards->freeze_count;
    while (end > 0 && boards->freezes[end - 1].hunt > hunt)
        end--;
    return end > 0 && boards->freezes[end - 1].hunt == hunt ? &boards->freezes[end - 1] : NULL;
}

struct summary_section *summary_hunt(const struct summary *summary, uint16_t hunt)
{
    if (summary == NULL)
        return NULL;
    const struct summary_boards *boards = summary->boards;
    uint32_t end = hunt < boards->hunt_count ? hunt + 1U : boards->hunt_count;
    while (end > 0 && boards->hunts[end - 1]->hunt > hunt)
        end--;
    return end > 0 && boards->hunts[end - 1]->hunt == hunt ? boards->hunts[end - 1] : NULL;
}

struct summary_section *summary_frozen_hunt(const struct summary *summary, uint16_t hunt)
{
    const struct summary_freeze *freeze = summary != NULL ? summary_freeze(summary, hunt) : NULL;
    return freeze != NULL ? freeze->board : NULL;
}
