/* chaos/load/load_photo.h -- The upload that precedes a claim on a photo treasure. Every player
 * sends the same grey pixel. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_PHOTO_H
#define CAIRN_CHAOS_LOAD_LOAD_PHOTO_H

#include "node/http/http_client.h"

#define LOAD_TICKET_BYTES 256

/* Starts the upload, like http_client_call. `token` is the player's. */
void load_photo_upload(struct http_client *client, const char *hunt, const char *treasure,
                       const char *token, http_response_fn *fn, void *context);

/* Returns false if the response has no ticket. */
bool load_photo_ticket(char ticket[LOAD_TICKET_BYTES], const struct http_response *response);

#endif
