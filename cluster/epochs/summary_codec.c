#include "cluster/epochs/summary_codec.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/epochs/summary_internal.h"

#define SAME_BYTES (2 + 1)

/* --- Encoding --------------------------------------------------------------------------------- */

/* An encoding as a list of pieces. They point into the summary, or into `glue` for the bytes
 * between its head and sections. */
struct summary_pieces {
    struct hash_piece list[3 + 3 * HUNTS_MAX];
    uint32_t count;
    size_t size;
    struct writer writer; /* into `glue` */
    size_t listed;        /* bytes of `glue` that are in the list */
    uint8_t glue[SUMMARY_DELTA_BYTES + SUMMARY_ENDINGS_BYTES_MAX + 1 +
                 HUNTS_MAX * (SUMMARY_FREEZE_BYTES + 2 * SAME_BYTES)];
};

static void append(struct summary_pieces *pieces, const uint8_t *data, size_t size)
{
    if (size == 0)
        return;
    CHECK(pieces->count < sizeof pieces->list / sizeof pieces->list[0]);
    pieces->list[pieces->count++] = (struct hash_piece){.data = data, .size = size};
    pieces->size += size;
}

static void append_glue(struct summary_pieces *pieces)
{
    CHECK(writer_ok(&pieces->writer));
    append(pieces, pieces->glue + pieces->listed, pieces->writer.used - pieces->listed);
    pieces->listed = pieces->writer.used;
}

static void list_section(struct summary_pieces *pieces, const struct summary_section *section,
                         const struct summary_section *in_base)
{
    if (summary_section_equal(section, in_base)) {
        put_u16(&pieces->writer, section->hunt);
        put_u8(&pieces->writer, SUMMARY_SAME);
        return;
    }
    append_glue(pieces);
    append(pieces, section->bytes, section->size);
}

static void list_boards(struct summary_pieces *pieces, const struct summary_boards *boards,
                        const struct summary *base)
{
    summary_put_endings(boards, &pieces->writer);
    for (uint32_t i = 0; i < boards->hunt_count; i++)
        list_section(pieces, boards->hunts[i], summary_hunt(base, boards->hunts[i]->hunt));
    if (boards->freeze_count > 0)
        put_u8(&pieces->writer, (uint8_t)boards->freeze_count);
    for (uint32_t i = 0; i < boards->freeze_count; i++) {
        const struct summary_freeze *freeze = &boards->freezes[i];
        put_u16(&pieces->writer, freeze->hunt);
        put_u32(&pieces->writer, freeze->version);
        put_u64(&pieces->writer, freeze->last);
        if (freeze->board != NULL)
            list_section(pieces, freeze->board, summary_frozen_hunt(base, freeze->hunt));
    }
    append_glue(pieces);
}

static void list_pieces(struct summary_pieces *pieces, const struct summary *summary,
                        const struct summary *base)
{
    pieces->count = 0;
    pieces->size = 0;
    pieces->listed = 0;
    writer_init(&pieces->writer, pieces->glue, sizeof pieces->glue);
    const bool same = base != NULL && summary_boards_equal(summary->boards, base->boards);
    if (base != NULL) {
        CHECK(base->range == summary->range);
        put_u16(&pieces->writer, SUMMARY_DELTA);
        put_u64(&pieces->writer, base->through);
        put_u64(&pieces->writer, base->boards->digest);
        put_u64(&pieces->writer, summary->digest);
        put_u8(&pieces->writer, same);
        append_glue(pieces);
    }
    append(pieces, summary->head, SUMMARY_HEADER_BYTES + (size_t)summary->ledger_bytes);
    if (!same)
        list_boards(pieces, summary->boards, base);
}

size_t summary_encoded_size(const struct summary *summary, const struct summary *base)
{
    struct summary_pieces pieces;
    list_pieces(&pieces, summary, base);
    return pieces.size;
}

void summary_encode(const struct summary *summary, const struct summary *base, size_t offset,
                    uint8_t *ret_bytes, size_t size)
{
    struct summary_pieces pieces;
    list_pieces(&pieces, summary, base);
    CHECK(offset <= pieces.size && size <= pieces.size - offset);
    for (uint32_t i = 0; i < pieces.count && size > 0; i++) {
        const struct hash_piece *piece = &pieces.list[i];
        if (offset >= piece->size) {
            offset -= piece->size;
            continue;
        }
        const size_t copied = piece->size - offset < size ? piece->size - offset : size;
        memcpy(ret_bytes, piece->data + offset, copied);
        ret_bytes += copied;
        size -= copied;
        offset = 0;
    }
}

uint64_t summary_canonical_digest(struct summary *summary)
{
    uint64_t digest = atomic_load_explicit(&summary->canonical_digest, memory_order_relaxed);
    if (digest != 0)
        return digest;
    struct summary_pieces pieces;
    list_pieces(&pieces, summary, NULL);
    digest = hash_pieces(pieces.list, pieces.count);
    atomic_store_explicit(&summary->canonical_digest, digest, memory_order_relaxed);
    return digest;
}

uint64_t summary_hunts_digest(const struct summary *summary)
{
    const struct summary_boards *boards = summary->boards;
    struct hash_piece list[HUNTS_MAX];
    for (uint32_t i = 0; i < boards->hunt_count; i++)
        list[i] = (struct hash_piece){boards->hunts[i]->bytes, boards->hunts[i]->size};
    return hash_pieces(list, boards->hunt_count);
}

/* --- Decoding --------------------------------------------------------------------------------- */

bool summary_preview(struct summary_preview *ret_preview, const void *data, size_t size)
{
    struct reader reader;
    reader_init(&reader, data, size);
    *ret_preview = (struct summary_preview){.delta = take_u16(&reader) == SUMMARY_DELTA};
    if (ret_preview->delta) {
        ret_preview->base_epoch = take_u64(&reader);
        ret_preview->base_digest = take_u64(&reader);
        ret_preview->digest = take_u64(&reader);
        const uint8_t same = take_u8(&reader);
        if (same > 1)
            return false;
        ret_preview->same_boards = same == 1;
        (void)take_u16(&reader); /* the header's version */
    }
    (void)take_u16(&reader); /* the count of hunts */
    ret_preview->range = take_u32(&reader);
    ret_preview->from = take_u64(&reader);
    ret_preview->through = take_u64(&reader);
    return reader_ok(&reader);
}

bool summary_is_base(const struct summary *summary, uint64_t epoch, uint64_t boards_digest)
{
    return summary != NULL && summary->through == epoch && summary->boards->digest == boards_digest;
}

struct summary_decoder {
    struct reader reader;
    const struct summary *base; /* NULL: none */
    bool delta, same_boards;
    struct summary_draft draft;
};

/* Returns the length of the bytes ahead that stand for the base's section, or 0. A section is
 * self-delimiting, so bytes that start with a valid one are that section. */
static size_t match_base(const struct summary_decoder *decoder,
                         const struct summary_section *in_base, uint8_t ties)
{
    const struct reader *reader = &decoder->reader;
    if (in_base == NULL || in_base->named != decoder->draft.boards.named)
        return 0;
    if (decoder->delta)
        return ties == SUMMARY_SAME ? SAME_BYTES : 0;
    const bool same = reader_left(reader) >= in_base->size &&
                      memcmp(reader->data + reader->at, in_base->bytes, in_base->size) == 0;
    return same ? in_base->size : 0;
}

static enum status read_section(struct summary_decoder *decoder, bool frozen,
                                struct summary_section **ret_section)
{
    struct reader ahead = decoder->reader;
    const uint16_t hunt = take_u16(&ahead);
    const uint8_t ties = take_u8(&ahead);
    if (!reader_ok(&ahead))
        return STATUS_INVALID;
    *ret_section =
        frozen ? summary_frozen_hunt(decoder->base, hunt) : summary_hunt(decoder->base, hunt);
    const size_t matched = match_base(decoder, *ret_section, ties);
    decoder->reader.at += matched;
    if (matched > 0)
        return STATUS_OK;
    struct summary_draft *draft = &decoder->draft;
    const enum status status =
        summary_section_read(ret_section, &decoder->reader, draft->boards.named, frozen);
    if (status == STATUS_OK)
        draft->fresh[draft->fresh_count++] = *ret_section;
    return status;
}

static enum status read_hunts(struct summary_decoder *decoder, uint32_t count)
{
    struct summary_section **hunts = decoder->draft.hunts;
    for (uint32_t i = 0; i < count; i++) {
        const enum status status = read_section(decoder, false, &hunts[i]);
        if (status != STATUS_OK)
            return status;
        if (i > 0 && hunts[i]->hunt <= hunts[i - 1]->hunt)
            return STATUS_INVALID;
    }
    decoder->draft.boards.hunt_count = count;
    return STATUS_OK;
}

static enum status read_freezes(struct summary_decoder *decoder, uint64_t through)
{
    struct reader *reader = &decoder->reader;
    const uint32_t count = take_u8(reader);
    if (count == 0 || count > HUNTS_MAX)
        return STATUS_INVALID;
    for (uint32_t i = 0; i < count; i++) {
        struct summary_freeze *freeze = &decoder->draft.freezes[i];
        *freeze = (struct summary_freeze){.hunt = take_u16(reader)};
        freeze->version = take_u32(reader);
        freeze->last = take_u64(reader);
        if (!reader_ok(reader) || freeze->hunt >= HUNTS_MAX ||
            (i > 0 && freeze->hunt <= freeze[-1].hunt) || freeze->last > (uint64_t)MOMENT_MS_MAX)
            return STATUS_INVALID;
        if (freeze->last > through)
            continue;
        const enum status status = read_section(decoder, true, &freeze->board);
        if (status != STATUS_OK)
            return status;
        if (freeze->board->hunt != freeze->hunt)
            return STATUS_INVALID;
    }
    decoder->draft.boards.freeze_count = count;
    return STATUS_OK;
}

static bool read_endings(struct reader *reader, struct summary_draft *draft)
{
    const uint32_t count = take_u8(reader);
    if (count > HUNTS_MAX)
        return false;
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t hunt = take_u8(reader);
        const uint64_t version = take_varint(reader);
        if (hunt >= HUNTS_MAX || (i > 0 && hunt <= draft->endings[i - 1].hunt) || version == 0 ||
            version > UINT32_MAX)
            return false;
        draft->endings[i] = (struct summary_ending){hunt, (uint32_t)version};
    }
    draft->boards.has_endings = true;
    draft->boards.ending_count = count;
    return reader_ok(reader);
}

static enum status read_boards(struct summary_decoder *decoder,
                               const struct summary_boards *announced, uint64_t through)
{
    if (announced->has_endings && !read_endings(&decoder->reader, &decoder->draft))
        return STATUS_INVALID;
    enum status status = read_hunts(decoder, announced->hunt_count);
    if (status == STATUS_OK && !reader_done(&decoder->reader))
        status = read_freezes(decoder, through);
    return status == STATUS_OK && !reader_done(&decoder->reader) ? STATUS_INVALID : status;
}

/* Returns true if a summary with this header can have all the boards of its base. */
static bool boards_fit(const struct summary_boards *boards, const struct summary_boards *announced,
                       uint64_t through)
{
    bool fit = boards->named == announced->named && boards->has_endings == announced->has_endings &&
               boards->hunt_count == announced->hunt_count;
    for (uint32_t i = 0; fit && i < boards->freeze_count; i++)
        fit = (boards->freezes[i].board != NULL) == (boards->freezes[i].last <= through);
    return fit;
}

static enum status read_summary(struct summary_decoder *decoder, struct summary **ret_summary)
{
    const uint8_t *head = decoder->reader.data + decoder->reader.at;
    struct summary outline = {.range = 0};
    struct summary_boards announced;
    if (!summary_read_head(&decoder->reader, &outline, &announced))
        return STATUS_INVALID;
    struct summary_boards *shared = decoder->base != NULL ? decoder->base->boards : NULL;
    const bool same = shared != NULL && decoder->same_boards;
    if (same && !(reader_done(&decoder->reader) && boards_fit(shared, &announced, outline.through)))
        return STATUS_INVALID;
    summary_draft_init(&decoder->draft, announced.named);
    enum status status = same ? STATUS_OK : read_boards(decoder, &announced, outline.through);
    if (status == STATUS_OK) {
        *ret_summary =
            summary_assemble(&outline, head, same ? shared : &decoder->draft.boards, shared);
        status = *ret_summary != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    }
    summary_draft_fini(&decoder->draft);
    return status;
}

enum status summary_decode(struct summary **ret_summary, const struct summary *base,
                           const void *data, size_t size)
{
    struct summary_preview preview;
    if (!summary_preview(&preview, data, size))
        return STATUS_INVALID;
    if (preview.delta && (!summary_is_base(base, preview.base_epoch, preview.base_digest) ||
                          base->range != preview.range))
        return STATUS_INVALID;
    struct summary_decoder decoder = {
        .base = base, .delta = preview.delta, .same_boards = preview.same_boards};
    reader_init(&decoder.reader, data, size);
    decoder.reader.at = preview.delta ? SUMMARY_DELTA_BYTES : 0;
    struct summary *summary;
    const enum status status = read_summary(&decoder, &summary);
    if (status != STATUS_OK)
        return status;
    if (preview.delta && summary->digest != preview.digest) {
        summary_release(summary);
        return STATUS_INVALID;
    }
    *ret_summary = summary;
    return STATUS_OK;
}
