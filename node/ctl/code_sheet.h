/* node/ctl/code_sheet.h -- Random treasure codes, and printable QR cards for treasures and teams.
 */
#ifndef CAIRN_NODE_CTL_CODE_SHEET_H
#define CAIRN_NODE_CTL_CODE_SHEET_H

#include <jansson.h>

#define DRAWN_CODE_LENGTH 10

/* Generates a random code from characters that are not easily confused and cannot spell words. */
void code_generate(char ret_code[DRAWN_CODE_LENGTH + 1]);

#define CODE_BASE_BYTES 256
#define CODE_BASE_REFUSAL                                                                          \
    "--url must be the address at which players reach the cluster, such as "                       \
    "https://play.example.org"

/* Copies the base URL of the players' pages without trailing slashes. Returns false if invalid. */
bool code_read_base(char ret_base[CODE_BASE_BYTES], const char *url);

/* Returns the URL on a card, such as "https://play.example.org/play/park#c=K7QXM2PLRA". `key` is
 * 'c' for a code and 't' for a token. Browsers do not send the fragment to any server. The caller
 * frees the result, which is NULL if out of memory. */
char *code_link(const char *base, const char *hunt, char key, const char *secret);

/* Prints a self-contained HTML document for A4 paper on stdout. `hunt` is the response to
 * GET /v1/hunts/{hunt}. Each of `cards` has a `link`, the member `heading`, and optionally a
 * `title`, its role in the `timer`, a `code` to type, and the `address` at which to type it, if
 * that is not the link's. Returns NULL, or why nothing was printed. */
const char *code_sheet_print(const json_t *hunt, const json_t *cards, const char *heading);

#endif
