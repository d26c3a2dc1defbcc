/* node/ctl/code_sheet.h -- Random treasure codes and printable QR cards, for `cairnctl codes`. */
#ifndef CAIRN_NODE_CTL_CODE_SHEET_H
#define CAIRN_NODE_CTL_CODE_SHEET_H

#include <stdio.h>

#include <jansson.h>

#include "cluster/base/status.h"

#define DRAWN_CODE_LENGTH 10

/* Generates a random code from characters that are not easily confused and cannot spell words. */
void code_generate(char ret_code[DRAWN_CODE_LENGTH + 1]);

/* Returns the URL on a card, such as "https://play.example.org/play/park#c=K7QXM2PLRA". Browsers do
 * not send the fragment to any server. `base` has no trailing slash. The caller frees the result,
 * which is NULL if out of memory. */
char *code_link(const char *base, const char *hunt, const char *code);

/* Writes a self-contained HTML document for A4 paper, with a card for each treasure that has a
 * code. `hunt` is the response to GET /v1/hunts/{hunt}. Returns STATUS_TOO_LARGE if a link is too
 * long for a QR code, or STATUS_NO_MEMORY; the partial output must then be discarded. */
MUST_USE enum status code_sheet_write(FILE *file, const json_t *hunt, const char *base);

#endif
