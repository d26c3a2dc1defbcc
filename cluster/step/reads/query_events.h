/* cluster/step/reads/query_events.h -- The question for a hunt's events: what ranges of this node
 * say, and how what several nodes say is made one list. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_EVENTS_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_EVENTS_H

#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;

/* So long a range is waited for. Whoever follows a hunt has the others' events to see. */
#define EVENTS_HOLD_MS 300

/* What is known of a question for events. */
struct events;

/* NULL: no memory. */
struct events *events_new(const struct query *query);
void events_free(struct events *events);

/* From where it goes on; as long as the question. */
const struct event_positions *events_from(const struct events *events);

/* Where there is no memory to keep it, nobody has said it. */
void events_take(struct events *events, const struct query_reply_message *told);

/* All that was said, in the turn's memory; `silent` has not spoken. */
void events_answer(struct cluster *cluster, const struct events *events,
                   const struct range_set *silent, struct events_answer *ret_answer);

/* What those of told->ranges say, in the turn's memory. */
void query_events_read(struct cluster *cluster, const struct query_message *ask,
                       struct query_reply_message *told);

#endif
