#include "cluster/hunt/solutions.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

bool hunt_releases_solutions(const struct definition *definition)
{
    char member[48];
    (void)snprintf(member, sizeof member, "\"solutions\":\"%016" PRIx64 "\"", definition->instance);
    return definition->instance != 0 && definition->display != NULL &&
           strstr(definition->display, member) != NULL;
}
