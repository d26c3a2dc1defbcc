/* node/hunts/hunt_file_scalar.h -- Number, degree and time parsers, by the rules of hunt_file.h. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_SCALAR_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_SCALAR_H

#include <stdint.h>

#include "cluster/base/status.h"

/* Parses a decimal integer with an optional sign; "12.0" is accepted. Returns STATUS_INVALID, or
 * STATUS_TOO_LARGE for more than 18 digits. */
MUST_USE enum status scalar_whole(const char *text, int64_t *ret_value);

/* Parses degrees into units of 1e-7. Returns STATUS_INVALID, or STATUS_TOO_LARGE if the magnitude
 * exceeds `limit` (in the same units) before rounding. */
MUST_USE enum status scalar_degrees(const char *text, int32_t limit, int32_t *ret_value);

/* Likewise for a decimal number, in millionths. The limit must be below 10^17. */
MUST_USE enum status scalar_millionths(const char *text, int64_t limit, int64_t *ret_value);

/* Parses an RFC 3339 time into Unix milliseconds. Also accepts a space for the T, omitted seconds,
 * and offsets such as +0200 or +02. Returns STATUS_INVALID if it is malformed or finer than
 * milliseconds, STATUS_TRUNCATED if the zone is missing, or STATUS_TOO_LARGE outside the years 1970
 * to 9999 UTC. */
MUST_USE enum status scalar_time(const char *text, int64_t *ret_time_ms);

/* Fits "9999-12-31T23:59:59.999Z" and a NUL. */
#define SCALAR_TIME_BYTES 32

/* Formats a time in those years as UTC, omitting milliseconds if they are zero. */
void scalar_format_time(char text[SCALAR_TIME_BYTES], int64_t time_ms);

#endif
