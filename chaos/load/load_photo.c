#include "chaos/load/load_photo.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#define ONES  "\1\1\1\1\1\1\1\1\1\1\1\1\1\1\1\1"
#define ZEROS "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"

/* A baseline JPEG: the quantisation table, the frame, two Huffman tables and the scan. */
#define PIXEL                                                                                      \
    "\xff\xd8\xff\xdb\0\x43\0" ONES ONES ONES ONES "\xff\xc0\0\x0b\x08\0\1\0\1\1\1\x11\0"          \
    "\xff\xc4\0\x14\0\1" ZEROS "\xff\xc4\0\x14\x10\1" ZEROS                                        \
    "\xff\xda\0\x08\1\1\0\0\x3f\0\x3f\xff\xd9"

/* The photo, its thumbnail, and the thumbnail's length. */
static const char body[] = PIXEL PIXEL "\0\x8d";
static_assert(sizeof PIXEL - 1 == 0x8d, "the thumbnail's length");

void load_photo_upload(struct http_client *client, const char *hunt, const char *treasure,
                       const char *token, http_response_fn *fn, void *context)
{
    char target[256];
    (void)snprintf(target, sizeof target, "/v1/hunts/%s/photos?treasure=%s", hunt, treasure);
    const struct http_call call = {.method = "POST",
                                   .target = target,
                                   .token = token,
                                   .content_type = "application/octet-stream",
                                   .body = body,
                                   .body_bytes = sizeof body - 1};
    http_client_call(client, &call, fn, context);
}

bool load_photo_ticket(char ticket[LOAD_TICKET_BYTES], const struct http_response *response)
{
    if (response->failure != HTTP_FAILURE_NONE || response->status != 200)
        return false;
    json_t *root = json_loadb(response->body, response->body_bytes, 0, NULL);
    const char *text = json_string_value(json_object_get(root, "photo"));
    const bool fits = text != NULL && strlen(text) < LOAD_TICKET_BYTES;
    if (fits)
        memcpy(ticket, text, strlen(text) + 1);
    json_decref(root);
    return fits;
}
