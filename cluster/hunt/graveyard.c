#include "cluster/hunt/graveyard.h"

#include <stdlib.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"

void graveyard_open(struct graveyard *graveyard)
{
    CHECK(!graveyard->open);
    graveyard->open = true;
}

void graveyard_close(struct graveyard *graveyard)
{
    for (uint32_t i = 0; i < graveyard->count; i++)
        definition_free(graveyard->list[i]);
    free(graveyard->list);
    *graveyard = (struct graveyard){0};
}

void graveyard_add(struct graveyard *graveyard, struct definition *definition)
{
    if (!graveyard->open || definition == NULL) {
        definition_free(definition);
        return;
    }
    graveyard->list = array_reserve(graveyard->list, sizeof(struct definition *), graveyard->count,
                                    &graveyard->capacity, 4);
    CHECK(graveyard->list != NULL);
    graveyard->list[graveyard->count++] = definition;
}
