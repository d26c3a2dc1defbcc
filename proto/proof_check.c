#include "proto/proof_check.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

bool proof_is_signed(const struct proof_document *document,
                     const uint8_t public[PROOF_PUBLIC_BYTES])
{
    struct proof_span left = document->signatures, line;
    while (proof_next_line(&left, &line)) {
        if (proof_signed(line.text, line.bytes, public, &document->name, document->note.text,
                         document->note.bytes))
            return true;
    }
    return false;
}

/* Claim order: by stamp, then range, then log index. */
static int compare_claims(const struct proof_line *a, const struct proof_line *b)
{
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    if (a->range != b->range)
        return a->range < b->range ? -1 : 1;
    return a->log_index == b->log_index ? 0 : a->log_index < b->log_index ? -1 : 1;
}

/* A cache of each treasure's latest winner, by hash of its name. A list may have a million lines,
 * and a rare treasure's previous winner may be far back. */
#define LATEST_MAX 4096

struct latest {
    const struct proof_line *lines[LATEST_MAX];
};

/* Returns the earlier line that won the previous rank, or NULL. */
static const struct proof_line *before(const struct proof_line *lines,
                                       const struct proof_line *line,
                                       const struct proof_line *latest)
{
    for (const struct proof_line *at = latest; at != NULL; at = at > lines ? at - 1 : NULL) {
        if (at->word == PROOF_WON && name_equal(&at->treasure, &line->treasure))
            return at;
    }
    return NULL;
}

static bool has_next_rank(const struct proof_line *lines, const struct proof_line *line,
                          struct latest *latest)
{
    const uint64_t hash = hash_bytes(line->treasure.text, strlen(line->treasure.text));
    const struct proof_line **newest = &latest->lines[hash % LATEST_MAX];
    const struct proof_line *last = before(lines, line, *newest);
    *newest = line;
    return last == NULL ? line->rank == 1
                        : line->rank == last->rank + 1 && compare_claims(last, line) < 0;
}

/* The last line with this rank must be its award. Voids are manual, and so rare. */
static bool voids_an_award(const struct proof_line *lines, const struct proof_line *line)
{
    for (const struct proof_line *at = line; at-- != lines;) {
        if (at->rank == line->rank && name_equal(&at->treasure, &line->treasure))
            return at->word == PROOF_WON && at->range == line->range && at->seq == line->seq &&
                   memcmp(at->tag, line->tag, sizeof at->tag) == 0;
    }
    return false;
}

static enum proof_fault read_lines(struct proof_span left, uint64_t count, struct proof_line *lines,
                                   struct proof_tree *tree, uint64_t *ret_at)
{
    struct proof_span text;
    while (proof_next_line(&left, &text)) {
        *ret_at = tree->count + 1;
        if (tree->count == count)
            return PROOF_OTHER_COUNT;
        struct proof_line *line = &lines[tree->count];
        if (proof_line_read(line, text.text, text.bytes) != STATUS_OK || line->word > PROOF_VOID)
            return PROOF_BAD_LINE;
        proof_tree_add(tree, text.text, text.bytes);
    }
    return tree->count == count ? PROOF_SOUND : PROOF_OTHER_COUNT;
}

enum proof_fault proof_check_list(const struct proof_document *document, struct proof_line *lines,
                                  uint64_t *ret_at)
{
    struct proof_tree tree = {0};
    uint8_t root[PROOF_HASH_BYTES];
    const enum proof_fault fault =
        read_lines(document->lines, document->count, lines, &tree, ret_at);
    if (fault != PROOF_SOUND)
        return fault;
    struct latest latest = {{NULL}};
    proof_tree_root(&tree, root);
    if (memcmp(root, document->root, sizeof root) != 0)
        return PROOF_OTHER_ROOT;
    for (uint64_t i = 0; i < document->count; i++) {
        *ret_at = i + 1;
        if (lines[i].word == PROOF_WON && !has_next_rank(lines, &lines[i], &latest))
            return PROOF_BAD_RANK;
        if (lines[i].word == PROOF_VOID && !voids_an_award(lines, &lines[i]))
            return PROOF_BAD_VOID;
    }
    return PROOF_SOUND;
}

enum proof_fault proof_check_older(const struct proof_line *lines, uint64_t count,
                                   const struct proof_document *older)
{
    struct proof_tree tree = {0};
    uint8_t root[PROOF_HASH_BYTES];
    char text[PROOF_LINE_BYTES];
    CHECK(older->count <= count);
    for (uint64_t i = 0; i < older->count; i++)
        proof_tree_add(&tree, text, proof_line_write(text, &lines[i]));
    proof_tree_root(&tree, root);
    return memcmp(root, older->root, sizeof root) == 0 ? PROOF_SOUND : PROOF_REWRITTEN;
}

uint64_t proof_agree(const struct proof_line *a, uint64_t a_count, const struct proof_line *b,
                     uint64_t b_count)
{
    char first[PROOF_LINE_BYTES], second[PROOF_LINE_BYTES];
    uint64_t i = 0;
    while (i < a_count && i < b_count) {
        (void)proof_line_write(first, &a[i]);
        (void)proof_line_write(second, &b[i]);
        if (strcmp(first, second) != 0)
            break;
        i++;
    }
    return i;
}

/* A stamp and a range identify a claim uniquely. */
static bool has_its_stamp(const struct proof_line *line, const struct proof_line *receipt)
{
    return line->word == PROOF_WON && line->hlc == receipt->hlc && line->range == receipt->range;
}

static bool is_same_claim(const struct proof_line *line, const struct proof_line *receipt)
{
    return name_equal(&line->treasure, &receipt->treasure) &&
           line->log_index == receipt->log_index && line->seq == receipt->seq &&
           memcmp(line->tag, receipt->tag, sizeof line->tag) == 0;
}

/* A voided award is given to a later claim, so only winners before the first void after the
 * receipt's claim count. A claim that lost cannot have been first. A line from its epoch or later
 * shows that it was settled when the list was made. */
static enum proof_fault check_order(const struct proof_line *lines, uint64_t count,
                                    const struct proof_line *receipt, uint64_t *ret_at)
{
    bool beaten = false, settled = false;
    for (uint64_t i = 0; i < count; i++) {
        settled = settled || lines[i].epoch >= receipt->epoch;
        if (!name_equal(&lines[i].treasure, &receipt->treasure))
            continue;
        if (lines[i].word == PROOF_VOID && lines[i].epoch >= receipt->epoch)
            return PROOF_SOUND;
        *ret_at = i + 1;
        if (lines[i].word == PROOF_WON && compare_claims(receipt, &lines[i]) < 0)
            return PROOF_PASSED_OVER;
        beaten = true;
    }
    return beaten || !settled ? PROOF_SOUND : PROOF_NOBODY;
}

enum proof_fault proof_check_receipt(const struct proof_line *lines, uint64_t count,
                                     const struct proof_line *receipt, uint64_t *ret_at)
{
    for (uint64_t i = 0; i < count; i++) {
        *ret_at = i + 1;
        if (has_its_stamp(&lines[i], receipt))
            return is_same_claim(&lines[i], receipt) ? PROOF_SOUND : PROOF_EXCHANGED;
    }
    if (receipt->word == PROOF_FOUND || receipt->word == PROOF_VOID)
        return PROOF_SOUND; /* the treasure was unlimited */
    return receipt->word == PROOF_WON ? PROOF_LEFT_OUT : check_order(lines, count, receipt, ret_at);
}
