/* Detection of cycles in `requires`. */
#include "cluster/hunt/definition_check.h"

#include "cluster/base/check.h"
#include "cluster/hunt/fault_table.h"

enum colour {
    COLOUR_NEW = 0,
    COLOUR_OPEN, /* on the current path */
    COLOUR_DONE,
};

struct definition_check_walk {
    const struct definition *definition;
    struct definition_faults *faults;
    uint8_t colour[TREASURES_MAX];
    uint8_t next[TREASURES_MAX]; /* the next requirement to follow */
    uint16_t path[TREASURES_MAX];
    uint16_t depth;
};

static void walk_enter(struct definition_check_walk *walk, uint16_t at)
{
    CHECK(walk->depth < TREASURES_MAX);
    walk->colour[at] = COLOUR_OPEN;
    walk->path[walk->depth++] = at;
}

/* Follows one requirement of the last treasure on the path, or backtracks if none is left. A
 * requirement that leads back onto the path closes a cycle. */
static void walk_step(struct definition_check_walk *walk)
{
    CHECK(walk->depth > 0);
    const uint16_t at = walk->path[walk->depth - 1];
    const struct treasure *treasure = &walk->definition->treasures[at];
    if (walk->next[at] >= treasure->requires_count || walk->next[at] >= REQUIRES_MAX) {
        walk->colour[at] = COLOUR_DONE;
        walk->depth--;
        return;
    }
    const uint8_t which = walk->next[at]++;
    const uint16_t to = treasure->requires[which];
    if (to >= walk->definition->treasure_count || to == at)
        return;
    if (walk->colour[to] == COLOUR_NEW) {
        walk_enter(walk, to);
    } else if (walk->colour[to] == COLOUR_OPEN) {
        definition_fault(walk->faults, fault_field("treasures[%u].requires[%u]", at, which).text,
                         fault_cycle(walk->definition->treasures[to].id.text, treasure->id.text));
    }
}

/* Treasures that require each other could never be found. Iterative depth-first search. */
void check_cycles(const struct definition *definition, struct definition_faults *faults)
{
    CHECK(definition->treasure_count <= TREASURES_MAX);
    struct definition_check_walk walk = {.definition = definition, .faults = faults};
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (walk.colour[i] != COLOUR_NEW)
            continue;
        walk_enter(&walk, i);
        while (walk.depth > 0)
            walk_step(&walk);
    }
}
