/* cluster/values/live_settings.h -- The cluster settings that can be changed while it runs, and the
 * body of RECORD_SETTINGS, which changes them (LEVEL_SETTINGS). */
#ifndef CAIRN_CLUSTER_VALUES_LIVE_SETTINGS_H
#define CAIRN_CLUSTER_VALUES_LIVE_SETTINGS_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"

struct live_settings {
    uint32_t players_max;       /* starts as in `struct settings`, and only rises */
    uint32_t replicas;          /* the replication factor; likewise, from LEVEL_MORE_REPLICAS */
    uint32_t round_trip_ms;     /* the longest between any two nodes; 0: not set */
    struct name preferred_zone; /* of the groups' leaders; "": none */
};

/* The values are stored. */
enum live_setting {
    SETTING_PLAYERS_MAX = 1,
    SETTING_ROUND_TRIP = 2,
    SETTING_PREFERRED_ZONE = 4,
    SETTING_REPLICAS = 8,
};
#define SETTINGS_ALL                                                                               \
    (SETTING_PLAYERS_MAX | SETTING_ROUND_TRIP | SETTING_PREFERRED_ZONE | SETTING_REPLICAS)

/* New values for some settings. Concurrent changes of different settings do not undo each other. */
struct settings_change {
    unsigned which; /* a set of enum live_setting; the other values are ignored */
    struct live_settings values;
};

/* Returns the set of enum live_setting that the change would alter. */
unsigned settings_change_alters(const struct settings_change *change,
                                const struct live_settings *settings);
/* Returns the first setting that may not get its new value, or 0. Neither `players_max` nor
 * `replicas` falls, and `replicas` rises only to an odd number up to that of the members. */
unsigned settings_change_refused(const struct settings_change *change,
                                 const struct live_settings *settings, uint32_t members);
/* Returns the level that the change needs. */
uint32_t settings_change_level(const struct settings_change *change);
void settings_change_apply(const struct settings_change *change, struct live_settings *settings);

/* The settings are u32 players_max, u32 round_trip_ms, the zone and, if `which` has it, u8
 * replicas. A change is u8 `which`, then the settings. Decoding returns false, leaving the output
 * unchanged, if the input is malformed or a value is above its limit. An omitted `replicas` is not
 * changed. */
#define LIVE_SETTINGS_BYTES_MAX   (4 + 4 + 1 + NAME_LENGTH_MAX + 1)
#define SETTINGS_CHANGE_BYTES_MAX (1 + LIVE_SETTINGS_BYTES_MAX)
void live_settings_encode(const struct live_settings *settings, unsigned which,
                          struct writer *writer);
bool live_settings_decode(struct live_settings *settings, unsigned which, struct reader *reader);
void settings_change_encode(const struct settings_change *change, struct writer *writer);
bool settings_change_decode(struct settings_change *change, struct reader *reader);

#endif
