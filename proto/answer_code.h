/* proto/answer_code.h -- Conversion of a typed answer into an ordinary treasure code: base32 of the
 * first 15 bytes of SHA-256(treasure + "\n" + fold(answer)). The hunt file's parser and the node
 * that receives a claim both use it, so the core can compare codes. A claim also keeps its
 * treasure and the answer's first bytes. The treasure's id is hashed so that treasures can share an
 * answer. Like fold.h, it must never change. Any thread. */
#ifndef CAIRN_PROTO_ANSWER_CODE_H
#define CAIRN_PROTO_ANSWER_CODE_H

#include <stddef.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/values/code.h"

/* Returns STATUS_TOO_LARGE if the text has more than ANSWER_BYTES_MAX bytes before folding,
 * STATUS_INVALID if it is not UTF-8, or STATUS_TRUNCATED if nothing is left after folding. */
MUST_USE enum status answer_code(struct code *ret_code, const struct name *treasure,
                                 const char *text, size_t bytes);

#endif
