/* node/import/angle.h -- Parser of latitudes and longitudes as people, maps and devices write them:
 *
 *   52.5163   52,5163   -13.3777   52.5163° N   N 52° 30.978'   52°30'58.7" Nord   lat: 52.5163
 *
 * Only the last of degrees, minutes and seconds may have a fraction. A comma between two digits is
 * a decimal comma. No I/O. */
#ifndef CAIRN_NODE_IMPORT_ANGLE_H
#define CAIRN_NODE_IMPORT_ANGLE_H

#include <stdint.h>

#include "cluster/base/status.h"

enum axis {
    AXIS_UNKNOWN,
    AXIS_LATITUDE,
    AXIS_LONGITUDE,
};

struct angle {
    int32_t value;     /* 1e-7 degrees, rounded, within 180 degrees; negative only after a minus */
    char sign;         /* '+', '-' or 0 */
    char letter;       /* as vocabulary_compass() returns it */
    enum axis axis;    /* from its compass letter or its label */
    bool comma;        /* it was written with a decimal comma */
    unsigned decimals; /* its precision; minutes and seconds count as two each */
};

/* Parses one angle. Returns STATUS_INVALID if it is malformed, or STATUS_TOO_LARGE if it exceeds
 * 180 degrees or has thousands separators. */
MUST_USE enum status angle_read(const char *text, struct angle *ret_angle);

/* Parses two angles, in the order written. Fails in the same ways. */
MUST_USE enum status angle_read_pair(const char *text, struct angle ret_angles[2]);

/* Returns the axis of a compass letter. */
enum axis angle_axis(char letter);

#endif
