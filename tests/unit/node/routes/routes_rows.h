/* tests/unit/node/routes/routes_rows.h -- A walk over the whole route table. */
#ifndef CAIRN_TESTS_UNIT_NODE_ROUTES_ROUTES_ROWS_H
#define CAIRN_TESTS_UNIT_NODE_ROUTES_ROUTES_ROWS_H

#include "node/routes/table.h"
#include "tests/unit/node/routes/routes_talk.h"

struct table_row {
    const char *pattern;
    const char *verb, *key; /* in HTTP, and in openapi.yaml */
    const struct route_method *method;
};

/* Calls `check` for every row that has a handler. Fails if a row has no access rule. */
static inline void for_each_row(struct stage *target,
                                void (*check)(struct stage *, const struct table_row *))
{
    size_t count;
    const struct http_route *table = routes_table(&count);
    for (size_t i = 0; i < count; i++) {
        const struct table_row rows[] = {{table[i].pattern, "GET", "get", &table[i].get},
                                         {table[i].pattern, "POST", "post", &table[i].post},
                                         {table[i].pattern, "PUT", "put", &table[i].put},
                                         {table[i].pattern, "PATCH", "patch", &table[i].patch},
                                         {table[i].pattern, "DELETE", "delete", &table[i].remove}};
        for (const struct table_row *row = rows; row < rows + sizeof rows / sizeof rows[0]; row++) {
            if (row->method->handle == NULL)
                continue;
            if (row->method->access == ACCESS_UNSET)
                fail_msg("%s %s has no .access", row->verb, row->pattern);
            check(target, row);
        }
    }
}

/* Sends a request without a body to the pattern, with its placeholders filled in. */
static inline void call_row(struct stage *target, const struct table_row *row, const char *hunt,
                            const char *headers)
{
    char path[256] = "";
    for (const char *at = row->pattern; *at == '/'; at += 1 + strcspn(at + 1, "/")) {
        const char *text = strncmp(at, "/{hunt}", 7) == 0 ? hunt
                           : strncmp(at, "/{player}", 9) == 0
                               ? "00000000-0000-4000-8000-000000000001"
                           : strncmp(at, "/{group}", 8) == 0 ? "none"
                           : at[1] == '{'                    ? "1"
                                                             : at + 1;
        (void)snprintf(path + strlen(path), sizeof path - strlen(path), "/%.*s",
                       (int)strcspn(text, "/"), text);
    }
    stage_call(target,
               &(struct client_request){.method = row->verb,
                                        .path = path,
                                        .headers = headers,
                                        .type = "application/json",
                                        .body = ""},
               &reply);
}

#endif
