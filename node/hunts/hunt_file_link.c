#include "node/hunts/hunt_file_link.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SCHEME        "https://"
#define SCHEME_LENGTH (sizeof SCHEME - 1)
#define DIGITS        "0123456789"
#define HOST_LETTERS  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_" DIGITS

/* Returns true for a name or an IPv4 address, and an optional port. Browsers read other characters
 * in surprising ways, so the host that a page names might not be the one that it opens. */
static bool is_host(const char *at, const char *end)
{
    do {
        const size_t label = strspn(at, HOST_LETTERS);
        if (label == 0)
            return false;
        at += label;
    } while (*at == '.' && ++at != end);
    if (*at == ':' && isdigit((unsigned char)at[1]) && strtoul(at + 1, NULL, 10) <= UINT16_MAX)
        at += 1 + strspn(at + 1, DIGITS);
    return at == end;
}

/* Returns the end of the host, or NULL after setting *ret_fault. */
static const char *check_link(const char *text, struct hunt_fault *ret_fault)
{
    const bool secure = strncasecmp(text, SCHEME, SCHEME_LENGTH) == 0;
    const char *host = secure ? text + SCHEME_LENGTH : text, *end = host + strcspn(host, "/?#");
    const char *invisible = text_invisible(text);
    bool control = false;
    for (const char *at = text; *at != '\0'; at++)
        control = control || iscntrl((unsigned char)*at);
    if (invisible != NULL)
        *ret_fault = fault_invalid_character__invisible(invisible);
    else if (!secure)
        *ret_fault = fault_link_not_https();
    else if (control || strchr(text, ' ') != NULL)
        *ret_fault = fault_link_has_space();
    else if (memchr(host, '@', (size_t)(end - host)) != NULL)
        *ret_fault = fault_link_has_login();
    else if (!is_host(host, end))
        *ret_fault = fault_invalid_host();
    else
        return end;
    return NULL;
}

void section_get_link(const struct section *section, const char *key,
                      char ret_link[WEB_LINK_BYTES_MAX + 1])
{
    const struct tree_node *node = section_find(section, key);
    if (node == NULL || (node->kind == TREE_SCALAR && node->word[0] == '\0'))
        return;
    const char *text = section_word(section, node);
    struct hunt_fault fault = fault_not_string();
    const char *path = text != NULL ? check_link(text, &fault) : NULL;
    if (path == NULL) {
        section_fault(section, node->line, key, fault);
        return;
    }
    char link[WEB_LINK_BYTES_MAX + sizeof "%FF"];
    size_t bytes = 0;
    for (const char *at = text; *at != '\0'; at++) {
        const unsigned char byte = (unsigned char)*at;
        const bool encoded = byte >= 0x80 || strchr("\"<>", byte) != NULL;
        if (bytes <= WEB_LINK_BYTES_MAX)
            (void)snprintf(link + bytes, sizeof "%FF", encoded ? "%%%02X" : "%c",
                           at < path ? tolower(byte) : byte);
        bytes += encoded ? 3 : 1;
    }
    if (bytes > WEB_LINK_BYTES_MAX)
        section_fault(section, node->line, key, fault_too_long((int64_t)bytes, WEB_LINK_BYTES_MAX));
    else
        memcpy(ret_link, link, bytes + 1);
}
