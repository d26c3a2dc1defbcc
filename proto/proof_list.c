#include "proto/proof_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/proof_read.h"

static int compare(uint64_t a, uint64_t b)
{
    return a == b ? 0 : a < b ? -1 : 1;
}

/* --- Entries ---------------------------------------------------------------------------------- */

void proof_hide_players(struct proof_entry *entries, size_t count, const struct proof_keys *keys,
                        const struct proof_name *name)
{
    for (size_t i = 0; i < count; i++) {
        struct player_id player;
        if (!entries[i].open)
            continue;
        memcpy(player.bytes, entries[i].line.tag, sizeof player.bytes);
        proof_tag(entries[i].line.tag, keys, name, &player);
        entries[i].open = false;
    }
}

/* A stamp and a range identify a claim. */
static int compare_claims(const void *first, const void *second)
{
    const struct proof_entry *a = first, *b = second;
    const int order = compare(a->claim_hlc, b->claim_hlc);
    return order != 0 ? order : compare(a->line.range, b->line.range);
}

static void complete_void(struct proof_entry *voids, size_t count, const struct proof_line *award)
{
    const struct proof_entry key = {.claim_hlc = award->hlc, .line.range = award->range};
    struct proof_entry *found = bsearch(&key, voids, count, sizeof *voids, compare_claims);
    if (award->word != PROOF_WON || found == NULL)
        return;
    found->line.treasure = award->treasure;
    found->line.rank = award->rank;
    found->line.seq = award->seq;
    memcpy(found->line.tag, award->tag, sizeof found->line.tag);
}

size_t proof_find_awards(struct proof_entry *voids, size_t count, const struct proof_entry *won,
                         size_t won_count, const char *lines, size_t lines_bytes)
{
    struct proof_span left = {lines, lines_bytes}, text;
    struct proof_line line;
    if (count == 0)
        return 0;
    qsort(voids, count, sizeof *voids, compare_claims);
    for (size_t i = 0; i < won_count; i++)
        complete_void(voids, count, &won[i].line);
    while (proof_next_line(&left, &text)) {
        if (proof_line_read(&line, text.text, text.bytes) == STATUS_OK)
            complete_void(voids, count, &line);
    }
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        if (voids[i].line.rank > 0)
            voids[kept++] = voids[i];
    }
    return kept;
}

static int compare_entries(const void *first, const void *second)
{
    const struct proof_entry *a = first, *b = second;
    int order = compare(a->line.epoch, b->line.epoch);
    if (order == 0)
        order = compare(a->line.word, b->line.word);
    if (order == 0)
        order = compare(a->treasure, b->treasure);
    return order != 0 ? order : compare(a->line.rank, b->line.rank);
}

void proof_sort_entries(struct proof_entry *entries, size_t count)
{
    if (count > 0)
        qsort(entries, count, sizeof *entries, compare_entries);
}

/* --- Text ------------------------------------------------------------------------------------- */

size_t proof_lines_write(char *text, struct proof_tree *tree, const struct proof_entry *entries,
                         size_t count)
{
    size_t used = 0;
    for (size_t i = 0; i < count; i++) {
        const size_t length = proof_line_write(text + used, &entries[i].line);
        proof_tree_add(tree, text + used, length);
        used += length;
        text[used++] = '\n';
    }
    return used;
}

/* Appends a blank line and the signature of the text from `at` on. */
static size_t end_note(char *text, size_t at, size_t used, const struct proof_keys *keys,
                       const struct proof_name *name)
{
    text[used] = '\n';
    return used + 1 + proof_sign(text + used + 1, keys, name, text + at, used - at);
}

size_t proof_end_write(char text[PROOF_END_BYTES], const struct proof_keys *keys,
                       const struct proof_name *name, const struct proof_tree *tree)
{
    text[0] = '\n';
    return end_note(text, 1, 1 + proof_checkpoint_write(text + 1, name, tree), keys, name);
}

size_t proof_receipt_write(char text[PROOF_RECEIPT_BYTES], const struct proof_keys *keys,
                           const struct proof_name *name, const struct proof_line *line)
{
    size_t used =
        (size_t)snprintf(text, PROOF_RECEIPT_BYTES, "%s\n%s\n", PROOF_RECEIPT_HEAD, name->text);
    used += proof_line_write(text + used, line);
    text[used++] = '\n';
    return end_note(text, 0, used, keys, name);
}
