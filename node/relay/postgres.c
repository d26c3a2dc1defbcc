/* PostgreSQL sink. A batch's rows, its erasures and the cursor are written in one transaction. The
 * cursor is updated by compare-and-swap, which detects a second relay for the same hunt. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/base/log.h"
#include "node/relay/postgres_charset.h"
#include "node/relay/postgres_connect.h"
#include "node/relay/postgres_erasure.h"
#include "node/relay/postgres_query.h"
#include "node/relay/sink.h"

struct postgres {
    struct sink sink;
    const struct sink_settings *settings;
    PGconn *connection;
    char cursor[CURSOR_BYTES]; /* as stored in the database */
    struct postgres_erasure erasure;
    struct postgres_charset *charset;
};

/* "create table if not exists" needs the CREATE privilege even if the tables exist. */
static const char find_tables[] =
    "select to_regclass('hunt_events') is not null and to_regclass('hunt_cursors') is not null";

static const char make_events[] =
    "create table if not exists hunt_events (hunt text, range int, hlc numeric(20), "
    "epoch numeric(20), type text, player uuid, points int, event jsonb, "
    "primary key (hunt, range, hlc))";

static const char make_cursors[] =
    "create table if not exists hunt_cursors (hunt text primary key, "
    "cursor text not null, moved_at timestamptz not null)";

static const char make_cursor[] =
    "insert into hunt_cursors values ($1, '', now()) on conflict do nothing";

static const char read_cursor[] = "select cursor from hunt_cursors where hunt = $1";

static const char put_events[] =
    "with moved as (update hunt_cursors set cursor = $3, moved_at = now() "
    "where hunt = $1 and cursor = $4 returning 1), "
    "told as (insert into hunt_events (hunt, range, hlc, epoch, type, player, points, event) "
    "select $1, (e->>'range')::int, (e->>'hlc')::numeric, (e->>'epoch')::numeric, e->>'type', "
    "(e->>'player')::uuid, (e->>'points')::int, e from jsonb_array_elements($2::jsonb) e "
    "where exists (select from moved) on conflict do nothing) select count(*) from moved";

/* Also a compare-and-swap, or a second relay would delete what the first has reloaded. */
static const char drop_events[] =
    "with moved as (update hunt_cursors set cursor = $2, moved_at = now() "
    "where hunt = $1 and cursor = $4 returning 1), "
    "gone as (delete from hunt_events where hunt = $1 and hlc > $3::numeric "
    "and exists (select from moved) returning 1) "
    "select case when exists (select from moved) then (select count(*) from gone) end";

static enum status execute(struct postgres *postgres, const struct postgres_statement *statement,
                           char ret_answer[CURSOR_BYTES], struct sink_fault *fault)
{
    return postgres_query(postgres->connection, statement, ret_answer, fault);
}

static void close_postgres(struct sink *sink)
{
    struct postgres *postgres = (struct postgres *)sink;
    PQfinish(postgres->connection);
    postgres->connection = NULL;
}

static enum status make_tables(struct postgres *postgres, struct sink_fault *fault)
{
    char there[CURSOR_BYTES] = "";
    enum status status =
        execute(postgres, &(struct postgres_statement){.text = find_tables}, there, fault);
    if (status != STATUS_OK || strcmp(there, "t") == 0)
        return status;
    status = execute(postgres, &(struct postgres_statement){.text = make_events}, there, fault);
    if (status == STATUS_OK)
        status =
            execute(postgres, &(struct postgres_statement){.text = make_cursors}, there, fault);
    return status;
}

static enum status open_postgres(struct sink *sink, struct relay_position *ret_position,
                                 struct sink_fault *fault)
{
    struct postgres *postgres = (struct postgres *)sink;
    const char *hunt = postgres->settings->hunt;
    char cursor[CURSOR_BYTES] = "";
    postgres->connection = postgres_connect(postgres->settings, fault);
    if (postgres->connection == NULL)
        return STATUS_IO;
    postgres_charset_open(postgres->charset, postgres->connection);
    enum status status = make_tables(postgres, fault);
    if (status == STATUS_OK)
        status =
            execute(postgres, &(struct postgres_statement){make_cursor, 1, {hunt}}, cursor, fault);
    if (status == STATUS_OK)
        status =
            execute(postgres, &(struct postgres_statement){read_cursor, 1, {hunt}}, cursor, fault);
    if (status == STATUS_OK && cursor[0] != '\0' && !cursor_is_valid(cursor)) {
        sink_fault_set(fault, "invalid cursor in hunt_cursors: ", cursor);
        status = STATUS_INVALID;
    }
    if (status == STATUS_OK)
        status = postgres_erasure_open(&postgres->erasure, postgres->connection, cursor, fault);
    if (status != STATUS_OK)
        return status;
    memcpy(postgres->cursor, cursor, sizeof cursor);
    position_set_cursor(ret_position, cursor);
    return STATUS_OK;
}

static enum status insert_batch(struct postgres *postgres, const struct relay_batch *batch,
                                const char *array, struct sink_fault *fault)
{
    const struct postgres_statement statement = {
        put_events, 4, {postgres->settings->hunt, array, batch->cursor, postgres->cursor}};
    char moved[CURSOR_BYTES] = "";
    const enum status status = execute(postgres, &statement, moved, fault);
    if (status != STATUS_OK)
        return status;
    return strcmp(moved, "1") == 0 ? STATUS_OK : STATUS_CONFLICT;
}

/* Inserts first, because the batch may also hold earlier events of the erased players. */
static enum status insert_and_erase(struct postgres *postgres, const struct relay_batch *batch,
                                    const char *array, struct sink_fault *fault)
{
    enum status status = postgres_begin(postgres->connection, fault);
    if (status == STATUS_OK)
        status = insert_batch(postgres, batch, array, fault);
    if (status == STATUS_OK)
        status = postgres_erasure_apply(&postgres->erasure, postgres->connection, batch, fault);
    return status == STATUS_OK ? postgres_commit(postgres->connection, fault) : status;
}

static enum status put_postgres(struct sink *sink, struct relay_batch *batch,
                                struct sink_fault *fault)
{
    struct postgres *postgres = (struct postgres *)sink;
    const char *array = NULL;
    enum status status =
        postgres_erasure_retry(&postgres->erasure, postgres->connection, postgres->cursor, fault);
    if (status == STATUS_OK)
        status =
            postgres_charset_fit(postgres->charset, postgres->connection, batch, &array, fault);
    if (status == STATUS_OK)
        status = postgres_erasure_is_due(&postgres->erasure, batch)
                     ? insert_and_erase(postgres, batch, array, fault)
                     : insert_batch(postgres, batch, array, fault);
    if (status == STATUS_OK)
        memcpy(postgres->cursor, batch->cursor, sizeof batch->cursor);
    return status;
}

static enum status drop_postgres(struct sink *sink, const char *cursor, struct sink_fault *fault)
{
    struct postgres *postgres = (struct postgres *)sink;
    char stamp[24], count[CURSOR_BYTES] = "";
    (void)snprintf(stamp, sizeof stamp, "%llu", (unsigned long long)cursor_stamp(cursor));
    const struct postgres_statement statement = {
        drop_events, 4, {postgres->settings->hunt, cursor, stamp, postgres->cursor}};
    const enum status status = execute(postgres, &statement, count, fault);
    if (status != STATUS_OK)
        return status;
    if (count[0] == '\0')
        return STATUS_CONFLICT;
    log_write(LOG_LEVEL_WARNING, "deleted events, to reload them from the restored cluster",
              LOG_FIELDS(log_number("events", strtoull(count, NULL, 10))));
    return STATUS_OK;
}

struct sink *postgres_sink(const struct sink_settings *settings)
{
    static struct postgres postgres = {.sink = {.name = "the database",
                                                .open = open_postgres,
                                                .put = put_postgres,
                                                .drop = drop_postgres,
                                                .close = close_postgres}};
    static struct postgres_charset charset; /* apart, to keep its zeros out of the executable */
    /* libpq's error message would quote the URL, which may contain a password. */
    if (postgres_connect_setup(settings->to) != STATUS_OK) {
        (void)fputs("cairn-relay: invalid --to: expected postgresql://USER@HOST/DATABASE; "
                    "percent-encode special characters in a password\n",
                    stderr);
        return NULL;
    }
    postgres.charset = &charset;
    postgres.settings = settings;
    postgres.erasure.hunt = settings->hunt;
    return &postgres.sink;
}
