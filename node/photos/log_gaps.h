/* node/photos/log_gaps.h -- The periods between the end of the log and a start of the node.
 *
 * A single server was off in such a gap, and stored nothing. So a photo from then shows that the
 * data directory was rolled back to an older copy. A newer one may still exist and name the photo,
 * so the collector keeps it until it expires.
 *
 * Each gap is an empty file, photo-gaps/FROM-TO, which outlasts restarts. It is in the data
 * directory, because it belongs to that history. All functions but log_gaps_find() block. */
#ifndef CAIRN_NODE_PHOTOS_LOG_GAPS_H
#define CAIRN_NODE_PHOTOS_LOG_GAPS_H

#include <stddef.h>
#include <stdint.h>

struct log_gaps {
    struct log_gap {
        uint64_t from_ms, to_ms;
        bool has_photos;
    } *list; /* the caller frees it */
    size_t count;
};

/* Both return false, with errno set, on failure. `data` is the data directory. */
bool log_gaps_note(const char *data, uint64_t from_ms, uint64_t to_ms);
bool log_gaps_read(struct log_gaps *gaps, const char *data);

/* Returns NULL if no gap contains the time. */
struct log_gap *log_gaps_find(const struct log_gaps *gaps, uint64_t time_ms);

/* Deletes the files of the gaps without photos. */
void log_gaps_prune(const struct log_gaps *gaps, const char *data);

#endif
