/* proto/typed_code.h -- Treasure codes and join codes as people type them. The receiving node folds
 * the text (fold.h), so peers and the log see only A-Z and 0-9. Any thread. */
#ifndef CAIRN_PROTO_TYPED_CODE_H
#define CAIRN_PROTO_TYPED_CODE_H

#include <stddef.h>

#include "cluster/base/status.h"
#include "cluster/values/code.h"

/* The characters of generated join codes and treasure codes. No vowels; no 0 O Q, 1 I L, 2 Z, 5 S,
 * 8 B, U V. */
#define GENERATED_CODE_CHARACTERS "CDFGHJKMNPRTWXY34679"
/* Those of vouchers and team codes: Crockford's base32. */
#define CROCKFORD_DIGITS "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

struct code_fault {
    char text[80]; /* UTF-8; completes "the code ..." */
};

/* The length limit applies after folding. Returns STATUS_INVALID with the reason in *ret_fault, and
 * then leaves *ret_code unchanged. */
MUST_USE enum status typed_code_read(struct code *ret_code, const char *text, size_t bytes,
                                     struct code_fault *ret_fault);

/* Replaces O with 0, and I and L with 1. Returns true if the code then has `length` of
 * CROCKFORD_DIGITS, and nothing else. */
MUST_USE bool typed_code_to_crockford(struct code *code, size_t length);

#endif
