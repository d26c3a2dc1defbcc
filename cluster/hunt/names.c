#include "cluster/hunt/names.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

static_assert(sizeof(struct name_cell) == 32, "two names share a cache line");

void names_fini(struct names *names)
{
    names_cut_end(names);
    free(names->first);
    free(names->cells);
    *names = (struct names){0};
}

static struct name_cell *open_cell(struct names *names, uint32_t reference)
{
    CHECK(reference > 0);
    CHECK(reference <= names->count);
    cut_touch(&names->cells_cut, reference - 1);
    return &names->cells[reference - 1];
}

static void release_cells(struct names *names, uint32_t reference)
{
    while (reference != 0) {
        struct name_cell *cell = open_cell(names, reference);
        const uint32_t next = cell->next;
        cell->next = names->free_list;
        names->free_list = reference;
        reference = next;
    }
}

static uint32_t alloc_cell(struct names *names)
{
    const uint32_t reference = names->free_list;
    if (reference == 0) {
        names->cells = list_reserve(names->cells, sizeof names->cells[0], names->count + 1,
                                    &names->cells_allocated, &names->cells_cut);
        return ++names->count;
    }
    names->free_list = open_cell(names, reference)->next;
    return reference;
}

/* Writes the last cell first, so that each can link to the next. Returns the first cell. */
static uint32_t write_cells(struct names *names, const char *text, size_t bytes)
{
    uint32_t next = 0;
    for (size_t at = (bytes + NAME_CELL_BYTES - 1) / NAME_CELL_BYTES; at > 0; at--) {
        const size_t from = (at - 1) * NAME_CELL_BYTES;
        const size_t part = bytes - from < NAME_CELL_BYTES ? bytes - from : NAME_CELL_BYTES;
        const uint32_t reference = alloc_cell(names);
        struct name_cell *cell = open_cell(names, reference);
        *cell = (struct name_cell){.next = next};
        memcpy(cell->text, text + from, part);
        next = reference;
    }
    return next;
}

static uint32_t first_cell(const struct names *names, uint32_t slot)
{
    return slot < names->slots ? names->first[slot] : 0;
}

static void add_slots_through(struct names *names, uint32_t slot)
{
    if (slot < names->slots)
        return;
    names->first = list_reserve(names->first, sizeof names->first[0], slot + 1,
                                &names->first_allocated, &names->first_cut);
    memset(&names->first[names->slots], 0, (slot + 1 - names->slots) * sizeof names->first[0]);
    names->slots = slot + 1;
}

void names_set(struct names *names, uint32_t slot, const struct player_name *name)
{
    const size_t bytes = strlen(name->text);
    if (first_cell(names, slot) == 0 && bytes == 0)
        return;
    add_slots_through(names, slot);
    cut_touch(&names->first_cut, slot);
    names->named -= names->first[slot] != 0;
    names->named += bytes > 0;
    release_cells(names, names->first[slot]);
    names->first[slot] = write_cells(names, name->text, bytes);
}

/* Reads from either the live `cells` or the `cut`; the other is NULL. */
static bool read_cells(const struct name_cell *cells, const struct cut *cut, uint32_t reference,
                       struct player_name *ret_name)
{
    *ret_name = (struct player_name){{0}};
    const bool any = reference != 0;
    for (size_t at = 0; reference != 0; at += NAME_CELL_BYTES) {
        const struct name_cell *cell =
            cells != NULL ? &cells[reference - 1] : cut_at(cut, reference - 1);
        CHECK(at < PLAYER_NAME_BYTES_MAX);
        const size_t left = PLAYER_NAME_BYTES_MAX - at;
        memcpy(ret_name->text + at, cell->text, left < NAME_CELL_BYTES ? left : NAME_CELL_BYTES);
        reference = cell->next;
    }
    return any;
}

bool names_get(const struct names *names, uint32_t slot, struct player_name *ret_name)
{
    return read_cells(names->cells, NULL, first_cell(names, slot), ret_name);
}

enum status names_cut(struct names *names)
{
    /* Cells allocated later are never read through the cut. */
    const enum status status =
        cut_begin(&names->first_cut, names->first, sizeof names->first[0], 0, names->slots);
    return status == STATUS_OK
               ? cut_begin(&names->cells_cut, names->cells, sizeof names->cells[0], 0, names->count)
               : status;
}

void names_cut_end(struct names *names)
{
    cut_end(&names->first_cut);
    cut_end(&names->cells_cut);
}

bool names_cut_failed(const struct names *names)
{
    return names->first_cut.failed || names->cells_cut.failed;
}

bool names_get_cut(const struct names *names, uint32_t slot, struct player_name *ret_name)
{
    const uint32_t *first = slot < names->first_cut.left ? cut_at(&names->first_cut, slot) : NULL;
    return read_cells(NULL, &names->cells_cut, first != NULL ? *first : 0, ret_name);
}
