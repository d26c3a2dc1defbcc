/* tests/unit/node/hunts/hunt_text.h -- Assertions about the text of a hunt file. */
#ifndef CAIRN_TESTS_UNIT_NODE_HUNTS_HUNT_TEXT_H
#define CAIRN_TESTS_UNIT_NODE_HUNTS_HUNT_TEXT_H

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/hunts/hunt_file.h"
#include "node/hunts/hunt_json.h"
#include "tests/lib/test.h"

/* Returns the errors, each as "LINE FIELD: message\n". */
static inline const char *parse(struct definition **ret_definition, const char *text)
{
    static char all[1024];
    const struct hunt_file file = {.text = text,
                                   .size = strlen(text),
                                   .format = text[0] == '{' ? HUNT_FILE_JSON : HUNT_FILE_YAML};
    struct hunt_faults faults = {0};
    const enum status status = hunt_file_read(ret_definition, &file, &faults);
    assert_int_equal(status, faults.count > 0 ? STATUS_INVALID : STATUS_OK);
    all[0] = '\0';
    for (uint32_t i = 0; i < faults.listed; i++)
        (void)snprintf(all + strlen(all), sizeof all - strlen(all), "%u %s: %s\n",
                       (unsigned)faults.list[i].line, faults.list[i].field, faults.list[i].detail);
    hunt_faults_fini(&faults);
    return all;
}

static inline char *print(const struct definition *definition)
{
    json_t *json = hunt_json(definition);
    char *text = json_dumps(json, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    assert_non_null(text);
    json_decref(json);
    return text;
}

/* Also checks that the hunt's JSON gives the same bytes again. */
static inline struct definition *read_good(const char *text)
{
    struct definition *definition = NULL, *again = NULL;
    size_t bytes, again_bytes;
    assert_string_equal(parse(&definition, text), "");
    char *json = print(definition);
    assert_string_equal(parse(&again, json), "");
    uint8_t *data = definition_encoded(definition, &bytes);
    uint8_t *again_data = definition_encoded(again, &again_bytes);
    assert_int_equal(bytes, again_bytes);
    assert_memory_equal(data, again_data, bytes);
    free(data);
    free(again_data);
    free(json);
    definition_free(again);
    return definition;
}

/* There must be exactly one error, which begins as expected. */
static inline void assert_bad(const char *text, const char *expected)
{
    struct definition *definition = NULL;
    const char *all = parse(&definition, text);
    if (strncmp(all, expected, strlen(expected)) != 0 || strchr(all, '\n')[1] != '\0')
        fail_msg("%.300s\ngives\n%snot\n%s", text, all, expected);
}

/* Returns `before`, `count` times `part` with each @ as a number of twelve digits, and `after`. */
static inline const char *repeated(const char *before, const char *part, unsigned count,
                                   const char *after)
{
    static char text[HUNT_FILE_BYTES_MAX];
    char *end = stpcpy(text, before);
    for (unsigned i = 0; i < count; i++) {
        for (const char *at = part; *at != '\0'; at++) {
            if (*at == '@')
                end += snprintf(end, 13, "%012u", i);
            else
                *end++ = *at;
        }
    }
    memcpy(end, after, strlen(after) + 1);
    return text;
}

#endif
