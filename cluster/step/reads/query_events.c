#include "cluster/step/reads/query_events.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/engine_events.h"
#include "cluster/step/reads/query_merge.h"
#include "cluster/step/state.h"

/* --- Merging ---------------------------------------------------------------------------------- */

/* A reference to an event. */
struct mark {
    uint32_t range;
    struct engine_event_position position; /* in the range's engine */
    const struct hunt_event *event;        /* or in a response */
};

static int compare_oldest_first(const void *first, const void *second)
{
    const struct mark *a = first, *b = second;
    if (a->position.hlc != b->position.hlc)
        return a->position.hlc < b->position.hlc ? -1 : 1;
    return (a->range > b->range) - (a->range < b->range);
}

static int compare_newest_first(const void *first, const void *second)
{
    return -compare_oldest_first(first, second);
}

static const struct row_order oldest_first = {sizeof(struct mark), compare_oldest_first};
static const struct row_order newest_first = {sizeof(struct mark), compare_newest_first};

static struct selection select_marks(struct arena *arena, uint32_t capacity, bool newest)
{
    return selection_alloc(newest ? &newest_first : &oldest_first, capacity, arena);
}

/* The selected marks, oldest first. */
struct marks {
    uint32_t count;
    bool newest;
    bool cut; /* some were dropped */
    const struct mark *list;
};

static struct marks finish_marks(struct selection *selection)
{
    const bool newest = selection->order == &newest_first;
    selection_finish(selection);
    if (newest)
        qsort(selection->rows, selection->count, sizeof(struct mark), compare_oldest_first);
    return (struct marks){selection->count, newest, selection->cut, selection->rows};
}

/* Limits a range's cursor to the last mark of a truncated list. */
static void end_at_last(const struct marks *marks, const struct event_positions *from,
                        uint32_t range, uint64_t *through)
{
    const struct mark *last = &marks->list[marks->count - 1];
    const uint64_t end = last->position.hlc - (range > last->range);
    if (*through > end)
        *through = end > from->through[range] ? end : from->through[range];
}

/* --- Reading local ranges --------------------------------------------------------------------- */

/* The limit on records scanned per response, so that a scan takes under a millisecond. */
#define LOOKS_MAX (UINT32_C(1) << 16)

static const struct engine *engine_of(const struct cluster *cluster, uint32_t range)
{
    return range_state_engine(cluster->range_replicas[range]->state);
}

static uint32_t count_ranges(const struct range_set *ranges)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        count += range_set_has(ranges, range);
    return count;
}

/* Never moves the cursor back, although this replica may be behind the one queried before. */
static uint64_t reached(const struct cluster *cluster, const struct query_message *request,
                        uint32_t range, uint64_t through)
{
    const uint64_t from = request->cursor->through[range];
    const uint64_t last = range_state_last_hlc(cluster->range_replicas[range]->state);
    uint64_t end = through < last ? through : last;
    end = end < request->until ? end : request->until - 1;
    return end > from ? end : from;
}

static void mark_range(struct cluster *cluster, const struct query_message *request, uint32_t range,
                       struct engine_events *own, struct selection *selection)
{
    own->after = request->newest ? 0 : request->cursor->through[range];
    own->through = UINT64_MAX;
    /* Of many ranges, most have applied nothing since the previous query, so skip those. */
    if (range_state_last_hlc(cluster->range_replicas[range]->state) <= own->after)
        return;
    own->before = request->until;
    if (request->newest)
        engine_last_events(engine_of(cluster, range), own);
    else
        engine_first_events(engine_of(cluster, range), own);
    for (uint32_t i = 0; i < own->count; i++)
        selection_add(selection, &(struct mark){.range = range, .position = own->positions[i]}, 1);
}

static struct marks find(struct cluster *cluster, const struct query_message *request,
                         struct query_reply_message *response, struct event_positions *positions)
{
    struct arena *arena = &cluster->arena;
    const uint32_t ranges = count_ranges(&response->ranges);
    struct selection selection = select_marks(arena, request->limit, request->newest);
    struct engine_events own = {
        .hunt = request->hunt, .types = request->types, .capacity = request->limit};
    own.positions = arena_alloc(arena, request->limit * sizeof *own.positions);
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        if (!range_set_has(&response->ranges, range))
            continue;
        own.looks = caps_or(cluster->config.caps.query_looks, LOOKS_MAX) / ranges;
        mark_range(cluster, request, range, &own, &selection);
        response->more = response->more || own.through != UINT64_MAX;
        positions->through[range] = reached(cluster, request, range, own.through);
    }
    return finish_marks(&selection);
}

/* Reads as many marked events as fit in a response, from the end if `newest`. */
static void read_marked(struct cluster *cluster, const struct query_message *request,
                        struct marks *marks, struct query_reply_message *response)
{
    struct arena *arena = &cluster->arena;
    struct hunt_event *list = arena_alloc(arena, (marks->count + 1U) * sizeof *list);
    struct hunt_event_texts *texts = NULL;
    uint32_t bytes = 0, done = 0;
    for (; done < marks->count; done++) {
        const uint32_t at = marks->newest ? marks->count - 1 - done : done;
        const struct mark *mark = &marks->list[at];
        if (texts == NULL)
            texts = arena_alloc(arena, sizeof *texts);
        engine_read_event(engine_of(cluster, mark->range), &mark->position, texts, &list[at]);
        list[at].banned = list[at].banned && (request->types & HUNT_EVENTS_MARK_BANNED) != 0;
        if (list[at].texts != NULL)
            texts = NULL;
        bytes += hunt_event_text_bytes(&list[at]);
        if (bytes > HUNT_EVENT_TEXTS_MAX)
            break;
    }
    response->events = marks->newest ? list + (marks->count - done) : list;
    response->event_count = done;
    marks->cut = marks->cut || done < marks->count;
    marks->count = done;
}

void query_events_read(struct cluster *cluster, const struct query_message *request,
                       struct query_reply_message *response)
{
    struct event_positions *positions = arena_alloc(&cluster->arena, sizeof *positions);
    memset(positions, 0, sizeof *positions);
    response->reached = positions;
    struct marks marks = find(cluster, request, response, positions);
    read_marked(cluster, request, &marks, response);
    if (request->newest || !marks.cut)
        return;
    response->more = true;
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        if (range_set_has(&response->ranges, range))
            end_at_last(&marks, request->cursor, range, &positions->through[range]);
    }
}

/* --- Collecting responses --------------------------------------------------------------------- */

/* One node's response. */
struct events_report {
    struct events_report *next;
    uint32_t count;
    struct hunt_event list[]; /* followed by the events' texts */
};

struct events {
    uint32_t limit;
    bool newest, more;
    struct event_positions from, reached;
    struct events_report *report;
};

struct events *events_new(const struct query *query)
{
    struct events *events = calloc(1, sizeof *events);
    if (events == NULL)
        return NULL;
    events->limit = query->limit;
    events->newest = query->newest;
    if (query->cursor != NULL && !query->newest)
        events->from = *query->cursor;
    events->reached = events->from;
    return events;
}

void events_free(struct events *events)
{
    while (events != NULL && events->report != NULL) {
        struct events_report *report = events->report;
        events->report = report->next;
        free(report);
    }
    free(events);
}

const struct event_positions *events_from(const struct events *events)
{
    return &events->from;
}

static uint32_t count_texts(const struct query_reply_message *response)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < response->event_count; i++)
        count += response->events[i].texts != NULL;
    return count;
}

/* Returns false if out of memory. */
static bool keep(struct events *events, const struct query_reply_message *response)
{
    const size_t list_bytes = response->event_count * sizeof response->events[0];
    struct events_report *report = malloc(sizeof *report + list_bytes +
                                          count_texts(response) * sizeof(struct hunt_event_texts));
    if (report == NULL)
        return false;
    report->next = events->report;
    report->count = response->event_count;
    events->report = report;
    struct hunt_event_texts *texts = (void *)(report->list + report->count);
    for (uint32_t i = 0; i < report->count; i++) {
        report->list[i] = response->events[i];
        if (response->events[i].texts == NULL)
            continue;
        *texts = *response->events[i].texts;
        report->list[i].texts = texts++;
    }
    return true;
}

void events_merge(struct events *events, const struct query_reply_message *response)
{
    const bool kept = response->event_count == 0 || keep(events, response);
    events->more = events->more || response->more || !kept;
    if (!kept)
        return;
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (range_set_has(&response->ranges, range) &&
            response->reached->through[range] > events->from.through[range])
            events->reached.through[range] = response->reached->through[range];
    }
}

static struct marks merge_reports(struct arena *arena, const struct events *events)
{
    struct selection selection = select_marks(arena, events->limit, events->newest);
    for (const struct events_report *report = events->report; report != NULL;
         report = report->next) {
        for (uint32_t i = 0; i < report->count; i++) {
            const struct hunt_event *event = &report->list[i];
            const struct mark mark = {
                .range = event->range, .position.hlc = event->hlc, .event = event};
            selection_add(&selection, &mark, 1);
        }
    }
    return finish_marks(&selection);
}

void events_answer(struct cluster *cluster, const struct events *events,
                   const struct range_set *silent, struct events_answer *ret_answer)
{
    struct arena *arena = &cluster->arena;
    const struct marks marks = merge_reports(arena, events);
    struct event_positions *cursor = arena_alloc(arena, sizeof *cursor);
    struct hunt_event *list = arena_alloc(arena, events->limit * sizeof *list);
    for (uint32_t i = 0; i < marks.count; i++)
        list[i] = *marks.list[i].event;
    *cursor = events->reached;
    *ret_answer = (struct events_answer){
        .list = list,
        .count = marks.count,
        .cursor = cursor,
        .complete = UINT64_MAX,
        .more = !events->newest && (events->more || marks.cut),
        .silent = *silent,
    };
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        if (marks.cut && !events->newest)
            end_at_last(&marks, &events->from, range, &cursor->through[range]);
        if (cursor->through[range] < ret_answer->complete)
            ret_answer->complete = cursor->through[range];
    }
}
