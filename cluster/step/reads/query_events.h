/* cluster/step/reads/query_events.h -- The scatter query for a hunt's event feed: local reads and
 * merging of responses. Any replica can serve events, since all replicas agree on the applied
 * prefix of the log. Each range reports the stamp through which its response is complete; no later
 * event can have an earlier stamp. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_EVENTS_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_EVENTS_H

#include "cluster/query_message.h"

struct cluster;

/* An event query's deadline: short, so that one slow range does not delay the others' events. */
#define EVENTS_HOLD_MS 300

/* The responses collected for one query. */
struct events;

/* Returns NULL if out of memory. */
struct events *events_new(const struct query *query);
void events_free(struct events *events);

/* Returns the starting cursor, valid as long as `events`. */
const struct event_positions *events_from(const struct events *events);

/* Adds a response. If out of memory, drops it and sets `more`. */
void events_merge(struct events *events, const struct query_reply_message *response);

/* Merges the responses in the turn's arena. `silent` holds the ranges that did not respond. */
void events_answer(struct cluster *cluster, const struct events *events,
                   const struct range_set *silent, struct events_answer *ret_answer);

/* Reads the ranges in response->ranges into the turn's arena. */
void query_events_read(struct cluster *cluster, const struct query_message *request,
                       struct query_reply_message *response);

#endif
