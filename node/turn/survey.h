/* node/turn/survey.h -- A survey: this node's view of the members and ranges at one instant. The
 * verdict (verdict.h) and the history (history.h) are derived from surveys. */
#ifndef CAIRN_NODE_TURN_SURVEY_H
#define CAIRN_NODE_TURN_SURVEY_H

#include "cluster/cluster.h"

struct survey_member {
    uint64_t id, boot;
    struct name name;
    enum liveness liveness;
    uint64_t broken; /* a bit for each member to which its link is broken, by position */
    bool drains;
    bool placed;      /* it has a replica of some group */
    bool votes;       /* one of them is not just being added */
    bool replacement; /* it can take over a replica of a member that is down */
};

struct survey_range {
    uint64_t leader;         /* 0: none is known */
    uint64_t newest_replica; /* the highest number among its replicas */
    bool moving;
};

struct survey {
    uint64_t time_ms;
    const char *apart; /* why this node takes no part in the cluster, so that it learns nothing
                          about it; NULL if it does. Valid until the next step */
    bool current;      /* the system state is known to be up to date */
    uint32_t replace_after_ms;
    uint32_t copies_wanted;
    uint32_t spare_voters; /* as in struct cluster_health */
    uint32_t actions_per_s;
    uint32_t moving; /* the number of such ranges */
    uint32_t member_count, range_count;
    struct survey_member members[NODES_MAX];
    struct survey_range ranges[RANGES_MAX];
};

/* Needs the cluster's settings. Call it on the event-loop thread, between steps. */
void survey_collect(struct survey *ret_survey, const struct cluster *cluster, uint64_t time_ms);

/* Reports name this many broken links, and count the rest. */
#define BROKEN_LINKS_LISTED 16

struct broken_links {
    uint32_t count, listed;
    struct broken_link {
        const char *a, *b; /* the members' names, valid until the next step */
    } list[BROKEN_LINKS_LISTED];
};

/* The part of a survey that alarms and metrics need. */
void survey_broken_links(struct broken_links *ret_links, const struct cluster *cluster);

/* The same, from the results of cluster_members() and cluster_broken_links(). */
void survey_list_links(struct broken_links *ret_links, const struct cluster_member *members,
                       uint32_t count, const uint64_t *rows);

static inline bool liveness_is_down(enum liveness liveness)
{
    return liveness == LIVENESS_FAILED || liveness == LIVENESS_LEFT;
}

/* Gossip keeps the last rate of a member that has stopped responding, which must not count. */
static inline uint32_t survey_member_rate(const struct cluster_member *member)
{
    return member->liveness == LIVENESS_ALIVE ? member->actions_per_s : 0;
}

#endif
