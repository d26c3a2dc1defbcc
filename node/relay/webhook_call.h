/* node/relay/webhook_call.h -- One signed HTTP request of the relay's webhook sink. Not
 * thread-safe. */
#ifndef CAIRN_NODE_RELAY_WEBHOOK_CALL_H
#define CAIRN_NODE_RELAY_WEBHOOK_CALL_H

#include <curl/curl.h>

#include "node/relay/webhook_sign.h"

/* Settings shared by all requests. */
struct caller {
    const char *to, *ca_file;
    struct webhook_secret secret;
};

struct webhook_call {
    char *body;                /* owned by the caller */
    CURL *handle;              /* NULL: not in flight */
    struct curl_slist *fields; /* HTTP headers */
    char curl_error[CURL_ERROR_SIZE];
};

/* Creates the curl handle. The caller runs it. */
void call_begin(struct webhook_call *call, const struct caller *caller, const char *id);

/* Frees the curl handle and the headers. Idempotent. */
void call_end(struct webhook_call *call);

bool call_succeeded(CURLcode code, long answer); /* true for a 2xx response */

/* Describes the result, for logs. */
void call_describe(const struct webhook_call *call, CURLcode code, long answer,
                   char ret_why[CURL_ERROR_SIZE]);

#endif
