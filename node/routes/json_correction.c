#include "node/routes/json_correction.h"

#include <math.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/bounds.h"

/* Rejects unknown members. */
static bool check_members(const struct request_reading *reading, json_t *root, bool points)
{
    const char *key;
    json_t *value;
    json_object_foreach(root, key, value)
    {
        if (strcmp(key, "reason") != 0 && strcmp(key, "by") != 0 &&
            !(points && strcmp(key, "points") == 0))
            return request_refuse(reading, 400, "unknown_field", key,
                                  "unknown field; expected one of: %sreason, by",
                                  points ? "points, " : "");
    }
    return true;
}

/* Returns "" if the member is absent. Records a fault and returns NULL if it is not a string. */
static const char *take_text(const struct request_reading *reading, const json_t *root,
                             const char *member)
{
    const json_t *value = json_object_get(root, member);
    if (value == NULL)
        return "";
    if (!json_is_string(value))
        (void)request_refuse_type(reading, member, "a string");
    return json_string_value(value);
}

/* Counts UTF-8 code points: each has exactly one byte that is not a continuation byte. */
static size_t count_points(const char *text)
{
    size_t count = 0;
    for (; *text != '\0'; text++)
        count += ((unsigned char)*text & 0xc0) != 0x80;
    return count;
}

static bool take_reason(const struct request_reading *reading, const json_t *root,
                        struct reason *ret_reason)
{
    const char *text = take_text(reading, root, "reason");
    const char *by = text != NULL ? take_text(reading, root, "by") : NULL;
    if (by == NULL)
        return false;
    if (strlen(text) > REASON_BYTES_MAX)
        return request_refuse_range(reading, "reason", "at most 200 bytes of UTF-8");
    if (count_points(by) > REASON_BY_POINTS_MAX || reason_set(ret_reason, text, by) != STATUS_OK)
        return request_refuse_range(reading, "by", "at most 40 characters");
    return true;
}

static bool take_points(const struct request_reading *reading, const json_t *root,
                        int32_t *ret_points)
{
    const json_t *value = json_object_get(root, "points");
    if (value == NULL)
        return request_refuse_missing(reading, "points");
    const double points = json_number_value(value);
    if (!json_is_number(value) || points != floor(points))
        return request_refuse_type(reading, "points", "an integer");
    if (points < -ADJUSTMENT_MAX || points > ADJUSTMENT_MAX)
        return request_refuse_range(reading, "points", "-1000000 to 1000000");
    *ret_points = (int32_t)points;
    return true;
}

static bool read_root(const struct request_reading *reading, json_t *root,
                      struct correction *correction)
{
    const bool points = correction->kind == CORRECTION_ADJUST;
    if (!json_is_object(root))
        return request_refuse_type(reading, "", "an object");
    return check_members(reading, root, points) &&
           take_reason(reading, root, &correction->reason) &&
           (!points || take_points(reading, root, &correction->points));
}

enum status json_correction_read(struct correction *correction, const void *body, size_t bytes,
                                 struct request_fault *ret_fault)
{
    const struct request_reading reading = {.fault = ret_fault};
    json_error_t error;
    json_t *root = bytes > 0
                       ? json_loadb(body, bytes, JSON_REJECT_DUPLICATES | JSON_DECODE_ANY, &error)
                       : json_object();
    if (root == NULL && (bytes == 0 || json_error_code(&error) == json_error_out_of_memory))
        return STATUS_NO_MEMORY;
    if (root == NULL) {
        (void)request_refuse(&reading, 400, "malformed", "", "line %d, column %d: %s", error.line,
                             error.column, error.text);
        return STATUS_INVALID;
    }
    const bool read = read_root(&reading, root, correction);
    json_decref(root);
    return read ? STATUS_OK : STATUS_INVALID;
}
