#include "proto/actions_scan.h"

#include <stdint.h>
#include <string.h>

#include "proto/wire.h"

enum actions_form {
    FORM_WHOLE,    /* 64 bits */
    FORM_WHOLE_32, /* 32 bits */
    FORM_BYTES,
    FORM_TEXT,
    FORM_CLAIM,
    FORM_REACTION,
};

struct actions_field {
    const char *name;
    enum actions_form form;
};

/* Indexed by field number, from 1. */
static const struct actions_field request_fields[] = {
    {"hunt", FORM_TEXT}, {"claims", FORM_CLAIM}, {"reactions", FORM_REACTION}};
static const struct actions_field claim_fields[] = {
    {"player", FORM_BYTES}, {"seq", FORM_WHOLE},     {"x", FORM_WHOLE_32},
    {"y", FORM_WHOLE_32},   {"time_ms", FORM_WHOLE}, {"code", FORM_TEXT},
    {"placed", FORM_WHOLE}, {"treasure", FORM_TEXT}, {"answer", FORM_TEXT},
    {"tip", FORM_WHOLE_32}, {"skip", FORM_WHOLE},    {"photo", FORM_TEXT}};
static const struct actions_field reaction_fields[] = {{"player", FORM_BYTES},
                                                       {"seq", FORM_WHOLE},
                                                       {"to", FORM_BYTES},
                                                       {"emoji", FORM_TEXT},
                                                       {"time_ms", FORM_WHOLE}};
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

struct actions_message {
    const struct actions_field *fields;
    size_t count;
};

static bool check_text(const struct request_reading *reading, const char *name,
                       const struct wire_field *wire)
{
    const char *text = (const char *)wire->data;
    if (memchr(text, '\0', wire->bytes) != NULL || utf8_prefix(text, wire->bytes) != wire->bytes)
        return request_refuse(reading, 400, "malformed", name, "must be UTF-8 without zeros");
    return true;
}

static bool check_wire_field(const struct request_reading *reading,
                             const struct actions_field *field, const struct wire_field *wire)
{
    const bool whole = field->form == FORM_WHOLE || field->form == FORM_WHOLE_32;
    if (wire->wire != (whole ? WIRE_VARINT : WIRE_BYTES))
        return request_refuse_type(reading, field->name, whole ? "a varint" : "a length and bytes");
    if (field->form == FORM_WHOLE_32 && wire->value > UINT32_MAX)
        return request_refuse_range(reading, field->name, "a number of 32 bits");
    return field->form != FORM_TEXT || check_text(reading, field->name, wire);
}

static bool refuse_bytes(const struct request_reading *reading)
{
    return request_refuse(reading, 400, "malformed", "",
                          "the body is not a valid protobuf message");
}

/* State of one scan. */
struct actions_scan {
    struct request_reading *reading;
    uint32_t unknown; /* unknown fields so far */
};

/* Finds the next known field, skipping unknown ones unread. *ret_field is NULL at the end. Returns
 * false if the request is rejected. */
static bool take_field(struct actions_scan *scan, const struct actions_message *message,
                       struct reader *reader, struct wire_field *wire,
                       const struct actions_field **ret_field)
{
    *ret_field = NULL;
    while (!reader_done(reader)) {
        if (!wire_take(reader, wire))
            return refuse_bytes(scan->reading);
        if (wire->tag <= message->count) {
            *ret_field = &message->fields[wire->tag - 1];
            return check_wire_field(scan->reading, *ret_field, wire);
        }
        if (++scan->unknown > ACTIONS_UNKNOWN_MAX)
            return request_refuse(scan->reading, 422, "out_of_range", "",
                                  "a request may have at most %d unknown fields",
                                  ACTIONS_UNKNOWN_MAX);
    }
    return true;
}

static bool check_once(const struct request_reading *reading, const struct actions_field *field,
                       const struct wire_field *wire, uint32_t *seen)
{
    const uint32_t bit = UINT32_C(1) << wire->tag;
    if ((*seen & bit) != 0)
        return request_refuse(reading, 400, "malformed", field->name, "%s is repeated",
                              field->name);
    *seen |= bit;
    return true;
}

static bool scan_action(struct actions_scan *scan, const struct wire_field *action,
                        enum actions_form form)
{
    const struct actions_message message =
        form == FORM_CLAIM ? (struct actions_message){claim_fields, COUNT(claim_fields)}
                           : (struct actions_message){reaction_fields, COUNT(reaction_fields)};
    uint32_t seen = 0;
    struct reader reader;
    reader_init(&reader, action->data, action->bytes);
    for (;;) {
        struct wire_field wire;
        const struct actions_field *field;
        if (!take_field(scan, &message, &reader, &wire, &field))
            return false;
        if (field == NULL)
            return true;
        if (!check_once(scan->reading, field, &wire, &seen))
            return false;
    }
}

static bool check_hunt(const struct request_reading *reading, bool names_hunt, bool named)
{
    if (named && !names_hunt)
        return request_refuse(reading, 400, "unknown_field", "hunt",
                              "the path already names the hunt");
    return named == names_hunt || request_refuse_missing(reading, "hunt");
}

/* Scans a claim or a reaction, and counts it in `counts`. */
static bool take_action(struct actions_scan *scan, const struct actions_field *field,
                        const struct wire_field *wire, size_t counts[2])
{
    struct request_reading *reading = scan->reading;
    if (!request_check_count(reading, counts[0] + counts[1] + 1, field->name))
        return false;
    reading->list = field->name;
    reading->at = counts[field->form == FORM_REACTION]++;
    return scan_action(scan, wire, field->form);
}

bool actions_scan(struct request_reading *reading, const void *body, size_t bytes, bool names_hunt)
{
    static const struct actions_message message = {request_fields, COUNT(request_fields)};
    struct actions_scan scan = {.reading = reading};
    size_t counts[2] = {0, 0}; /* claims, reactions */
    uint32_t seen = 0;
    struct reader reader;
    reader_init(&reader, body, bytes);
    for (;;) {
        struct wire_field wire;
        const struct actions_field *field;
        reading->list = NULL;
        if (!take_field(&scan, &message, &reader, &wire, &field))
            return false;
        if (field == NULL)
            return check_hunt(reading, names_hunt, seen != 0);
        const bool good = field->form == FORM_TEXT ? check_once(reading, field, &wire, &seen)
                                                   : take_action(&scan, field, &wire, counts);
        if (!good)
            return false;
    }
}
