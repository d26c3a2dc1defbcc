/* cluster/base/status.h -- Status codes for errors that are not bugs. Functions leave their outputs
 * untouched on failure. */
#ifndef CAIRN_CLUSTER_BASE_STATUS_H
#define CAIRN_CLUSTER_BASE_STATUS_H

#define MUST_USE                         __attribute__((warn_unused_result))
#define PRINTF_LIKE(format_at, first_at) __attribute__((format(printf, format_at, first_at)))

enum status {
    STATUS_OK = 0,
    STATUS_INVALID,   /* malformed, out of range, or of another version */
    STATUS_TRUNCATED, /* the input ends prematurely */
    STATUS_TOO_LARGE, /* exceeds a limit */
    STATUS_FULL,      /* a bounded buffer or table is full */
    STATUS_NOT_FOUND,
    STATUS_CONFLICT,   /* conflicts with the current state */
    STATUS_NOT_LEADER, /* another node is the leader, or there is none */
    STATUS_SKEW,       /* a clock is too far from the local one */
    STATUS_CORRUPT,    /* stored bytes differ from what was written */
    STATUS_IO,         /* a system call failed */
    STATUS_NO_MEMORY,
    STATUS_UNSUPPORTED,
    STATUS_FORBIDDEN, /* the caller may not do this */
    STATUS_LOCKED,    /* an organiser has locked the value */
    STATUS_ENDED,     /* the hunt has ended */
    STATUS_UNKNOWN,   /* a proposal may have taken effect, or may still */
};

/* Returns a lower-case name for logs: "ok", "invalid", ... */
const char *status_name(enum status status);

#endif
