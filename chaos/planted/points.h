/* chaos/planted/points.h -- Failpoints of a test build of cairnd. With CAIRN_CRASH=POINT:N, the
 * node kills itself with SIGKILL the Nth time it reaches POINT. Thread-safe. */
#ifndef CAIRN_CHAOS_PLANTED_POINTS_H
#define CAIRN_CHAOS_PLANTED_POINTS_H

enum point {
    BEFORE_APPEND, /* entries are handed to the store */
    AFTER_APPEND,
    BEFORE_SYNC, /* the store writes and fsyncs a turn */
    AFTER_SYNC,
    BEFORE_COMMIT, /* durable locally; the quorum is not checked yet */
    AFTER_COMMIT,  /* committed, not yet applied */
    BEFORE_APPLY,
    AFTER_APPLY,
    BEFORE_ANSWER, /* the result exists, but has not been sent */
    AFTER_ANSWER,
    BEFORE_SNAPSHOT, /* all chunks are written, the file is not renamed yet */
    AFTER_SNAPSHOT,  /* renamed, but not yet referenced */
    BEFORE_CLOSE,    /* a range closes an epoch */
    AFTER_CLOSE,
    BEFORE_SETTLE, /* winners are logged */
    AFTER_SETTLE,
    BEFORE_HAND_OVER, /* leadership transfer */
    AFTER_HAND_OVER,
    POINTS,
};

bool point_is_selected(enum point point);
void point_reached(enum point point);

#endif
