/* node/ctl/roster.h -- Parser of a list of teams: one name per line, or a table from a spreadsheet.
 * The pages follow the same rules (node/pages/admin/team-names.js). No I/O. */
#ifndef CAIRN_NODE_CTL_ROSTER_H
#define CAIRN_NODE_CTL_ROSTER_H

#include <stddef.h>
#include <stdint.h>

#include <jansson.h>

#include "cluster/base/status.h"

struct roster {
    json_t *names;         /* owned; with collapsed spaces, not empty, and otherwise unchecked */
    json_t *divisions;     /* owned; {name, text, line} for each filled cell of a Division column */
    uint32_t heading_line; /* of the heading whose column was read; 0: none */
    unsigned repeated;     /* rows of a table that name the team of an earlier one */
    bool joined;           /* a name consists of several cells */
    bool guessed_encoding; /* the file is not Unicode, and was read as Windows-1252 */
    char refusal[200];
};

/* `column` is the letter or the heading of the names' column, or NULL to detect it. Returns
 * STATUS_INVALID with the reason in `refusal`, or STATUS_NO_MEMORY. The caller calls roster_fini()
 * in every case. */
MUST_USE enum status roster_read(struct roster *ret_roster, const char *bytes, size_t size,
                                 const char *column);
void roster_fini(struct roster *roster);

/* Trims the text in place, and turns each run of white space into one space, so that names that
 * look the same are the same. */
void roster_collapse_spaces(char *text);

#endif
