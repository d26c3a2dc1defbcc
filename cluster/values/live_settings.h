/* cluster/values/live_settings.h -- The cluster settings that can be changed while it runs, and the
 * body of RECORD_SETTINGS, which changes them (LEVEL_SETTINGS). */
#ifndef CAIRN_CLUSTER_VALUES_LIVE_SETTINGS_H
#define CAIRN_CLUSTER_VALUES_LIVE_SETTINGS_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"

struct live_settings {
    uint32_t players_max;       /* starts as in `struct settings`, and only rises */
    uint32_t round_trip_ms;     /* the longest between any two nodes; 0: not set */
    struct name preferred_zone; /* of the groups' leaders; "": none */
};

/* The values are stored. */
enum live_setting {
    SETTING_PLAYERS_MAX = 1,
    SETTING_ROUND_TRIP = 2,
    SETTING_PREFERRED_ZONE = 4,
};
#define SETTINGS_ALL (SETTING_PLAYERS_MAX | SETTING_ROUND_TRIP | SETTING_PREFERRED_ZONE)

/* New values for some settings. Concurrent changes of different settings do not undo each other. */
struct settings_change {
    unsigned which; /* a set of enum live_setting; the other values are ignored */
    struct live_settings values;
};

/* Returns the set of enum live_setting that the change would alter. */
unsigned settings_change_alters(const struct settings_change *change,
                                const struct live_settings *settings);
/* Returns false if the change would lower `players_max`. */
bool settings_change_allowed(const struct settings_change *change,
                             const struct live_settings *settings);
void settings_change_apply(const struct settings_change *change, struct live_settings *settings);

/* The encodings are the structs' fields in order; `which` is a u8. Decoding returns false, leaving
 * the output unchanged, if the input is malformed or a value is above its limit. */
#define LIVE_SETTINGS_BYTES_MAX   (4 + 4 + 1 + NAME_LENGTH_MAX)
#define SETTINGS_CHANGE_BYTES_MAX (1 + LIVE_SETTINGS_BYTES_MAX)
void live_settings_encode(const struct live_settings *settings, struct writer *writer);
bool live_settings_decode(struct live_settings *settings, struct reader *reader);
void settings_change_encode(const struct settings_change *change, struct writer *writer);
bool settings_change_decode(struct settings_change *change, struct reader *reader);

#endif
