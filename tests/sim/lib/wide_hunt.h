/* tests/sim/lib/wide_hunt.h -- Test fixture: a hunt of about 600 kB. */
#ifndef CAIRN_TESTS_SIM_LIB_WIDE_HUNT_H
#define CAIRN_TESTS_SIM_LIB_WIDE_HUNT_H

#include <stdio.h>
#include <string.h>

#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"

/* `number` selects the hunt's id, and `version` its hints. */
static inline struct definition *wide_hunt(uint32_t number, uint32_t version)
{
    char text[HINT_BYTES_MAX];
    struct definition *definition = sample_hunt(TREASURES_MAX, 10);
    (void)snprintf(definition->hunt.text, sizeof definition->hunt.text, "wide-%u",
                   (unsigned)number);
    memset(text, 'a' + (int)(version % 26), sizeof text);
    for (int32_t i = 0; i < TREASURES_MAX; i++) {
        struct treasure *treasure = &definition->treasures[i];
        treasure->hint = definition_text(definition, text, sizeof text);
        assert_non_null(treasure->hint);
    }
    return definition;
}

#endif
