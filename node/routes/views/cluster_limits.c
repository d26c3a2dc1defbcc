#include "node/routes/views/cluster_limits.h"

#include "cluster/system/hunt_organiser.h"

struct cluster_limits cluster_limits(const struct system_state *system)
{
    uint32_t hunts = 0;
    for (uint32_t i = 0; i < system_state_hunts(system); i++)
        hunts += system_state_hunt(system, i)->ended_from == 0;
    return (struct cluster_limits){{
        {"hunts", hunts, HUNTS_MAX},
        {"picture_bytes", system_files_bytes(system), CLUSTER_FILES_BYTES_MAX},
        {"organiser_picture_bytes", organisers_files_bytes(system), ORGANISERS_FILES_BYTES_MAX},
    }};
}
