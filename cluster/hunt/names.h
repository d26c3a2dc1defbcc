/* cluster/hunt/names.h -- The display names of a range's players.
 *
 * Most players may have no name, so names are not part of the player record. An array indexed by
 * player slot (players.h) refers to them, and grows (list.h) up to the last slot with a name. A
 * name is stored in a chain of cells, usually just one. The names are replicated state; the
 * references and cells are not. Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_NAMES_H
#define CAIRN_CLUSTER_HUNT_NAMES_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"

#define NAME_CELL_BYTES 28

struct name_cell {
    uint32_t next;                 /* reference; 0: none */
    uint8_t text[NAME_CELL_BYTES]; /* zero-padded */
};

struct names {
    uint32_t *first; /* by slot: reference to the first cell; 0: no name */
    struct name_cell *cells;
    uint32_t first_allocated, cells_allocated;
    uint32_t slots;                  /* the length of `first` */
    uint32_t count;                  /* high-water mark of allocated cells */
    uint32_t free_list;              /* head of the free list, linked by `next` */
    uint32_t named;                  /* players with a name */
    struct cut first_cut, cells_cut; /* while a snapshot is being taken */
};

/* A zeroed struct is empty. */
void names_fini(struct names *names);

/* "" removes the name. */
void names_set(struct names *names, uint32_t slot, const struct player_name *name);

/* Returns false, and sets *ret_name to "", if the player has no name. */
bool names_get(const struct names *names, uint32_t slot, struct player_name *ret_name);

/* Takes a copy-on-write view. May return STATUS_NO_MEMORY. */
MUST_USE enum status names_cut(struct names *names);
void names_cut_end(struct names *names);
bool names_cut_failed(const struct names *names);
/* Like names_get, as of the cut. */
bool names_get_cut(const struct names *names, uint32_t slot, struct player_name *ret_name);

#endif
