#include "node/relay/postgres_erasure.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/relay/erasure_group.h"

#define CHECK_EVERY_MS 1000

/* A row's `was_hash`. The planner uses the index only for exactly this expression. */
#define ROW_HASH    "substr(sha256(player::text::bytea), 1, 16)"
#define ROW_ERASURE "($3::jsonb -> encode(" ROW_HASH ", 'hex'))"

static const char find_index[] = "select to_regclass('hunt_events_player_hash') is not null";

/* Not `concurrently`, which leaves an invalid index behind if it is interrupted. */
static const char make_index[] =
    "create index hunt_events_player_hash on hunt_events (" ROW_HASH ")";

/* Without statistics of its expression, the planner would often ignore the index. */
static const char analyse[] = "analyze hunt_events";

/* Returns the statement that grants the privileges, or no row if the role has them. */
static const char find_missing_grant[] =
    "select format('grant select, update on hunt_events to %I', current_user) "
    "where not (has_table_privilege('hunt_events', 'select') "
    "and has_column_privilege('hunt_events', 'player', 'update') "
    "and has_column_privilege('hunt_events', 'event', 'update'))";

/* The erasures are constants and not a joined relation, so that the worst plan, without the index,
 * is one scan for the whole group. `hunt || ''` rules out the primary key, which the planner would
 * prefer for a hunt that is newer than its statistics. */
static const char rewrite_rows[] =
    "update hunt_events set player = (" ROW_ERASURE " ->> 'player')::uuid, "
    "event = jsonb_set(event - 'name', '{player}', " ROW_ERASURE " -> 'player') "
    "where hunt || '' = $1 and " ROW_HASH " = any($2::bytea[]) "
    "and hlc < (" ROW_ERASURE " ->> 'hlc')::numeric";

/* Serialises the relays of one hunt, which could otherwise deadlock on its rows. */
static const char lock_cursor[] = "select from hunt_cursors where hunt = $1 for update";

/* Naming every range lets the primary key skip the rows up to $2. */
static const char declare_stored[] =
    "declare erasures no scroll cursor for select event from hunt_events "
    "where hunt = $1 and range = any(array(select generate_series(0, $3::int))) "
    "and hlc > $2::numeric and type = 'erased' order by hlc";

static const char fetch_stored[] = "fetch 1000 from erasures";

/* --- Rewriting rows --------------------------------------------------------------------------- */

struct postgres_rewrite {
    PGconn *connection;
    const char *hunt;
    struct erasure_group group; /* not applied yet */
};

/* The group is too large for the stack. */
static struct postgres_rewrite *begin_rewrite(PGconn *connection, const char *hunt)
{
    static struct postgres_rewrite rewrite;
    rewrite.connection = connection;
    rewrite.hunt = hunt;
    erasure_group_clear(&rewrite.group);
    return &rewrite;
}

static enum status flush(struct postgres_rewrite *rewrite, struct sink_fault *fault)
{
    struct erasure_group *group = &rewrite->group;
    if (group->count == 0)
        return STATUS_OK;
    const struct postgres_statement statement = {
        rewrite_rows, 3, {rewrite->hunt, erasure_group_hashes(group), erasure_group_json(group)}};
    const enum status status = postgres_query(rewrite->connection, &statement, NULL, fault);
    erasure_group_clear(group);
    return status;
}

static enum status add(struct postgres_rewrite *rewrite, const struct relay_event *event,
                       struct sink_fault *fault)
{
    if (!event_is_erasure(event))
        return STATUS_OK;
    const enum status status =
        erasure_group_accepts(&rewrite->group, event) ? STATUS_OK : flush(rewrite, fault);
    erasure_group_add(&rewrite->group, event);
    return status;
}

bool postgres_erasure_is_due(const struct postgres_erasure *erasure,
                             const struct relay_batch *batch)
{
    for (uint32_t i = 0; erasure->permitted && i < batch->count; i++) {
        if (event_is_erasure(&batch->events[i]))
            return true;
    }
    return false;
}

enum status postgres_erasure_apply(const struct postgres_erasure *erasure, PGconn *connection,
                                   const struct relay_batch *batch, struct sink_fault *fault)
{
    struct postgres_rewrite *rewrite = begin_rewrite(connection, erasure->hunt);
    enum status status = STATUS_OK;
    for (uint32_t i = 0; status == STATUS_OK && i < batch->count; i++)
        status = add(rewrite, &batch->events[i], fault);
    return status == STATUS_OK ? flush(rewrite, fault) : status;
}

/* --- Catching up ------------------------------------------------------------------------------ */

/* Adds the next stored erasures. Returns STATUS_NOT_FOUND after the last. */
static enum status add_stored(struct postgres_rewrite *rewrite, struct sink_fault *fault)
{
    PGresult *rows = NULL;
    enum status status = postgres_query_rows(
        rewrite->connection, &(struct postgres_statement){.text = fetch_stored}, &rows, fault);
    if (status == STATUS_OK && PQntuples(rows) == 0)
        status = STATUS_NOT_FOUND;
    for (int i = 0; status == STATUS_OK && i < PQntuples(rows); i++) {
        struct relay_event event;
        const char *text = PQgetvalue(rows, i, 0);
        if (event_read(&event, text, strlen(text)) == STATUS_OK)
            status = add(rewrite, &event, fault);
        else
            log_write(LOG_LEVEL_WARNING, "skipping an invalid `erased` row of hunt_events",
                      LOG_FIELDS(log_text("event", text)));
    }
    PQclear(rows);
    return status;
}

static enum status apply_stored(const struct postgres_erasure *erasure, PGconn *connection,
                                struct sink_fault *fault)
{
    char after[24], last_range[12];
    (void)snprintf(after, sizeof after, "%" PRIu64, erasure->applied_stamp);
    (void)snprintf(last_range, sizeof last_range, "%d", RANGES_MAX - 1);
    const struct postgres_statement lock = {lock_cursor, 1, {erasure->hunt}};
    const struct postgres_statement declare = {
        declare_stored, 3, {erasure->hunt, after, last_range}};
    struct postgres_rewrite *rewrite = begin_rewrite(connection, erasure->hunt);
    enum status status = postgres_begin(connection, fault);
    if (status == STATUS_OK)
        status = postgres_query(connection, &lock, NULL, fault);
    if (status == STATUS_OK)
        status = postgres_query(connection, &declare, NULL, fault);
    while (status == STATUS_OK)
        status = add_stored(rewrite, fault);
    if (status == STATUS_NOT_FOUND)
        status = flush(rewrite, fault);
    return status == STATUS_OK ? postgres_commit(connection, fault) : status;
}

static void report_missing_grant(struct postgres_erasure *erasure, const char *grant)
{
    char why[CURSOR_BYTES + 128];
    (void)snprintf(why, sizeof why,
                   "the database role lacks privileges; events are still relayed, and erasures are "
                   "applied once the table's owner runs: %s",
                   grant);
    stall_log_report(&erasure->stall_log, "cannot remove erased players from hunt_events", why);
}

static enum status catch_up(struct postgres_erasure *erasure, PGconn *connection,
                            const char *cursor, struct sink_fault *fault)
{
    char grant[CURSOR_BYTES];
    erasure->permitted = false;
    erasure->check_ms = clock_monotonic_ms() + CHECK_EVERY_MS;
    /* After a restore the cursor moves back, and the rows after it are written again. */
    if (erasure->applied_stamp > cursor_stamp(cursor))
        erasure->applied_stamp = cursor_stamp(cursor);
    enum status status = postgres_query(
        connection, &(struct postgres_statement){.text = find_missing_grant}, grant, fault);
    if (status != STATUS_OK)
        return status;
    if (grant[0] != '\0') {
        report_missing_grant(erasure, grant);
        return STATUS_OK;
    }
    status = apply_stored(erasure, connection, fault);
    if (status != STATUS_OK)
        return status;
    erasure->permitted = true;
    erasure->applied_stamp = cursor_stamp(cursor);
    stall_log_recovered(&erasure->stall_log, "removed erased players from hunt_events");
    return STATUS_OK;
}

enum status postgres_erasure_retry(struct postgres_erasure *erasure, PGconn *connection,
                                   const char *cursor, struct sink_fault *fault)
{
    if (erasure->permitted || clock_monotonic_ms() < erasure->check_ms)
        return STATUS_OK;
    return catch_up(erasure, connection, cursor, fault);
}

/* --- The index -------------------------------------------------------------------------------- */

/* Only the table's owner can create it. */
static enum status ensure_index(struct postgres_erasure *erasure, PGconn *connection,
                                struct sink_fault *fault)
{
    const struct postgres_statement find = {.text = find_index}, make = {.text = make_index};
    char found[CURSOR_BYTES];
    struct sink_fault why;
    if (erasure->index_reported)
        return STATUS_OK;
    enum status status = postgres_query(connection, &find, found, fault);
    if (status != STATUS_OK || strcmp(found, "t") == 0)
        return status;
    log_write(LOG_LEVEL_INFO, "creating the index hunt_events_player_hash", NULL);
    if (postgres_query(connection, &make, NULL, &why) == STATUS_OK)
        return postgres_query(connection, &(struct postgres_statement){.text = analyse}, NULL,
                              fault);
    /* Another relay may have created it meanwhile, or the connection may be broken. */
    status = postgres_query(connection, &find, found, fault);
    if (status != STATUS_OK || strcmp(found, "t") == 0)
        return status;
    erasure->index_reported = true;
    log_write(LOG_LEVEL_WARNING, "cannot create the index: erasures will scan hunt_events",
              LOG_FIELDS(log_text("why", why.text), log_text("fix", make_index)));
    return STATUS_OK;
}

enum status postgres_erasure_open(struct postgres_erasure *erasure, PGconn *connection,
                                  const char *cursor, struct sink_fault *fault)
{
    const enum status status = ensure_index(erasure, connection, fault);
    return status == STATUS_OK ? catch_up(erasure, connection, cursor, fault) : status;
}
