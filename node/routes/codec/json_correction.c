#include "node/routes/codec/json_correction.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/bounds.h"
#include "cluster/hunt/definition.h"
#include "node/routes/codec/json_body.h"

/* Counts UTF-8 code points: each has exactly one byte that is not a continuation byte. */
static size_t count_points(const char *text)
{
    size_t count = 0;
    for (; *text != '\0'; text++)
        count += ((unsigned char)*text & 0xc0) != 0x80;
    return count;
}

static bool take_flag(const struct request_reading *reading, const json_t *root, const char *name,
                      bool *ret_flag)
{
    const json_t *value = json_member_optional(root, name);
    *ret_flag = json_is_true(value);
    return value == NULL || json_is_boolean(value) ||
           request_refuse_type(reading, name, "true or false");
}

static bool take_reason(const struct request_reading *reading, const json_t *root,
                        struct reason *ret_reason)
{
    const char *text = json_member_text(reading, root, "reason", "");
    const char *by = text != NULL ? json_member_text(reading, root, "by", "") : NULL;
    if (by == NULL)
        return false;
    if (strlen(text) > REASON_BYTES_MAX)
        return request_refuse_range(reading, "reason", "at most 200 bytes of UTF-8");
    if (count_points(by) > REASON_BY_POINTS_MAX || reason_set(ret_reason, text, by) != STATUS_OK)
        return request_refuse_range(reading, "by", "at most 40 characters");
    return take_flag(reading, root, "show_reason", &ret_reason->shown);
}

struct integer_member {
    const char *name;
    int64_t min, max;
    const char *range; /* for the error */
};

static bool take_integer(const struct request_reading *reading, const json_t *root,
                         const struct integer_member *member, int64_t *ret_value)
{
    const json_t *value = json_object_get(root, member->name);
    if (value == NULL)
        return request_refuse_missing(reading, member->name);
    const double number = json_number_value(value);
    if (!json_is_whole(value))
        return request_refuse_type(reading, member->name, "an integer");
    if (number < (double)member->min || number > (double)member->max)
        return request_refuse_range(reading, member->name, member->range);
    *ret_value = (int64_t)number;
    return true;
}

static bool take_points(const struct request_reading *reading, const json_t *root,
                        int32_t *ret_points)
{
    const struct integer_member member = {"points", -ADJUSTMENT_MAX, ADJUSTMENT_MAX,
                                          "-1000000 to 1000000"};
    int64_t points = 0;
    const bool valid = take_integer(reading, root, &member, &points);
    *ret_points = (int32_t)points;
    return valid;
}

/* A stamp is quoted, because it is too large for a JSON number. */
static bool take_as_of(const struct request_reading *reading, const json_t *root,
                       struct correction *grant)
{
    const json_t *value = json_member_optional(root, "as_of");
    if (value == NULL)
        return true;
    const char *text = json_string_value(value);
    if (text == NULL || text[0] == '\0' || strspn(text, "0123456789") != json_string_length(value))
        return request_refuse_type(reading, "as_of", "an `hlc`, as a quoted decimal string");
    grant->as_of = strtoull(text, NULL, 10);
    if (grant->as_of == 0 || grant->as_of == UINT64_MAX)
        return request_refuse_range(reading, "as_of", "the `hlc` of a claim or a wrong answer");
    return !grant->skip || request_refuse_range(reading, "as_of", "absent with `skip`");
}

static bool take_award(const struct request_reading *reading, const json_t *root,
                       struct correction *grant)
{
    if (!take_flag(reading, root, "award", &grant->award))
        return false;
    return !grant->award || (!grant->skip && grant->as_of == 0) ||
           request_refuse_range(reading, "award", "absent with `skip` or `as_of`");
}

static bool take_period(const struct request_reading *reading, const json_t *root,
                        struct joined_period *ret_period)
{
    const struct integer_member from = {"joined_from_ms", 0, MOMENT_MS_MAX,
                                        "a time in milliseconds since 1970"};
    if (!take_integer(reading, root, &from, &ret_period->from_ms))
        return false;
    const struct integer_member to = {"joined_to_ms", ret_period->from_ms + 1, MOMENT_MS_MAX,
                                      "a time in milliseconds since 1970, after joined_from_ms"};
    return take_integer(reading, root, &to, &ret_period->to_ms);
}

static bool take_times(const struct request_reading *reading, const json_t *root,
                       struct correction *repair)
{
    const char *range = "a time in milliseconds since 1970";
    const struct integer_member start = {"start_ms", 1, MOMENT_MS_MAX, range};
    const struct integer_member finish = {"finish_ms", 1, MOMENT_MS_MAX, range};
    const bool has_start = json_member_optional(root, start.name) != NULL;
    return (!has_start || take_integer(reading, root, &start, &repair->start_ms)) &&
           ((has_start && json_member_optional(root, finish.name) == NULL) ||
            take_integer(reading, root, &finish, &repair->finish_ms));
}

static bool read_root(const struct request_reading *reading, json_t *root,
                      struct correction *correction, struct joined_period *ret_period)
{
    static const char *const plain[] = {"reason", "by"};
    static const char *const adjustment[] = {"points", "reason", "by", "show_reason"};
    static const char *const voiding[] = {"reason", "by", "show_reason"};
    static const char *const period[] = {"joined_from_ms", "joined_to_ms", "reason", "by"};
    static const char *const grant[] = {"skip", "award", "as_of", "reason", "by", "show_reason"};
    static const char *const repair[] = {"start_ms", "finish_ms", "reason", "by", "show_reason"};
    struct reason *reason = &correction->reason;
    if (ret_period != NULL)
        return json_object_check(reading, root, period, 4) && take_reason(reading, root, reason) &&
               take_period(reading, root, ret_period);
    if (correction->kind == CORRECTION_ADJUST)
        return json_object_check(reading, root, adjustment, 4) &&
               take_reason(reading, root, reason) &&
               take_points(reading, root, &correction->points);
    if (correction->kind == CORRECTION_GRANT)
        return json_object_check(reading, root, grant, 6) && take_reason(reading, root, reason) &&
               take_flag(reading, root, "skip", &correction->skip) &&
               take_as_of(reading, root, correction) && take_award(reading, root, correction);
    if (correction->kind == CORRECTION_TIME)
        return json_object_check(reading, root, repair, 5) && take_reason(reading, root, reason) &&
               take_times(reading, root, correction);
    if (correction->kind == CORRECTION_VOID)
        return json_object_check(reading, root, voiding, 3) && take_reason(reading, root, reason);
    return json_object_check(reading, root, plain, 2) && take_reason(reading, root, reason);
}

enum status json_correction_read(struct correction *correction, struct joined_period *ret_period,
                                 const void *body, size_t bytes, struct request_fault *ret_fault)
{
    const struct request_reading reading = {.fault = ret_fault};
    json_error_t error;
    json_t *root = bytes > 0 ? json_body_load(body, bytes, &error) : json_object();
    if (root == NULL)
        return bytes > 0 ? json_body_refuse(&error, ret_fault) : STATUS_NO_MEMORY;
    const bool read = read_root(&reading, root, correction, ret_period);
    json_decref(root);
    return read ? STATUS_OK : STATUS_INVALID;
}
