/* node/routes/request/params.h -- Parsing of a call's path, query and body.
 *
 * Unless stated otherwise, each function replies with the error and returns false (or NULL) if the
 * input is invalid. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_PARAMS_H
#define CAIRN_NODE_ROUTES_REQUEST_PARAMS_H

#include "node/routes/request/call.h"

#define ROUTES_LIMIT_DEFAULT 50
#define ROUTES_LIMIT_MAX     1000

/* The valid range of an integer. Anything but digits is 400; a value outside the range is 422. */
struct number_rule {
    const char *name; /* of the field or query parameter */
    uint64_t min, max;
};

/* Parses the hunt id in the path's third segment. */
bool routes_hunt_name(const struct call *call, struct name *ret_name);
/* Look up a hunt by name, or by the id in the path. If it is unknown here or may be outdated, they
 * answer or forward the request and return NULL. */
const struct hunt *routes_find_hunt(const struct call *call, const struct name *name);
const struct hunt *routes_path_hunt(const struct call *call);
/* Returns the path's hunt if this node should propose a hunt command for it. Otherwise answers or
 * forwards the request and returns NULL. */
const struct hunt *routes_hunt_to_command(const struct call *call);
/* Parses the player id in the path's segment `at`. */
bool routes_path_player(const struct call *call, size_t at, struct player_id *ret_player);
bool routes_number(const struct call *call, const struct number_rule *rule, const char *text,
                   uint64_t *ret_number);

/* Copies a query parameter's value. Returns false, without replying, if it is absent. */
bool routes_text_parameter(const struct call *call, const char *name,
                           char text[HTTP_PARAMETER_VALUE_BYTES]);
/* Leaves *ret_number unchanged if the parameter is absent. `ret_given` may be NULL. */
bool routes_number_parameter(const struct call *call, const struct number_rule *rule,
                             uint64_t *ret_number, bool *ret_given);
/* Parses `limit`, 1 to ROUTES_LIMIT_MAX. Leaves *ret_limit unchanged if it is absent. */
bool routes_limit_parameter(const struct call *call, uint32_t *ret_limit);
/* Parses "true" or "false". An absent parameter is false. */
bool routes_flag_parameter(const struct call *call, const char *name, bool *ret_flag);

/* 400 if the request has a body. */
bool routes_body_is_empty(const struct call *call);
/* 415 if the body has a Content-Encoding. */
bool routes_body_is_plain(const struct call *call);
/* 415 unless the body is JSON without a Content-Encoding. */
bool routes_body_is_json(const struct call *call);
/* Parses the body as a JSON object, which the caller releases. */
struct json_t *routes_take_object(const struct call *call);
/* Parses a correction's body, as json_correction_read() does. */
struct joined_period;
bool routes_take_correction(const struct call *call, struct correction *correction,
                            struct joined_period *ret_period);
/* Validates a player's name as typed (422). "" means no name. */
bool routes_take_name(const struct call *call, const char *text, struct player_name *ret_name);

#endif
