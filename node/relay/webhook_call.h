/* node/relay/webhook_call.h -- One request that brings a webhook. One thread. */
#ifndef CAIRN_NODE_RELAY_WEBHOOK_CALL_H
#define CAIRN_NODE_RELAY_WEBHOOK_CALL_H

#include <stdbool.h>

#include <curl/curl.h>

#include "node/relay/webhook_sign.h"

/* What is the same for all. */
struct caller {
    const char *to, *ca_file;
    struct webhook_secret secret;
};

struct webhook_call {
    char *body;   /* the caller's */
    CURL *handle; /* NULL: none is under way */
    struct curl_slist *fields;
    char said[CURL_ERROR_SIZE];
};

/* Makes the handle; whoever calls lets it run. */
void call_begin(struct webhook_call *call, const struct caller *caller, const char *id);

/* Accepts one that has ended. */
void call_end(struct webhook_call *call);

bool call_is_taken(CURLcode code, long answer);

/* What the receiver said, in words. */
void call_describe(const struct webhook_call *call, CURLcode code, long answer,
                   char ret_why[CURL_ERROR_SIZE]);

#endif
