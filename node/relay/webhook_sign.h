/* node/relay/webhook_sign.h -- Webhook signatures (https://www.standardwebhooks.com): HMAC-SHA256
 * over ID.TIMESTAMP.BODY. No I/O. */
#ifndef CAIRN_NODE_RELAY_WEBHOOK_SIGN_H
#define CAIRN_NODE_RELAY_WEBHOOK_SIGN_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"

#define WEBHOOK_SECRET_BYTES_MAX 64
#define WEBHOOK_SECRET_BYTES_MIN 24
#define WEBHOOK_SIGNATURE_BYTES  64

struct webhook_secret {
    uint8_t bytes[WEBHOOK_SECRET_BYTES_MAX];
    size_t count;
};

/* Parses "whsec_" followed by base64. Returns STATUS_INVALID for a bad format or key length. */
MUST_USE enum status webhook_secret_parse(struct webhook_secret *ret_secret, const char *text);

/* Writes the signature as "v1,...". */
void webhook_sign(char ret_signature[WEBHOOK_SIGNATURE_BYTES], const struct webhook_secret *secret,
                  const char *id, uint64_t time_s, const char *body);

#endif
