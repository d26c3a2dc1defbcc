#include "node/relay/postgres_charset.h"

#include <string.h>

#include <utf8proc.h>

#include "cluster/base/check.h"
#include "node/base/log.h"

#define SQLSTATE_UNTRANSLATABLE "22P05"

enum { VERDICT_UNKNOWN, VERDICT_PRESENT, VERDICT_MISSING };

void postgres_charset_open(struct postgres_charset *charset, const PGconn *connection)
{
    const char *encoding = PQparameterStatus(connection, "server_encoding");
    /* SQL_ASCII stores any bytes. */
    charset->limited =
        encoding != NULL && strcmp(encoding, "UTF8") != 0 && strcmp(encoding, "SQL_ASCII") != 0;
    if (charset->limited)
        memset(charset->verdicts, VERDICT_UNKNOWN, sizeof charset->verdicts);
}

static enum status probe(PGconn *connection, utf8proc_int32_t character, uint8_t *ret_verdict,
                         struct sink_fault *fault)
{
    char text[5] = "";
    (void)utf8proc_encode_char(character, (utf8proc_uint8_t *)text);
    PGresult *result = PQexecParams(connection, "select $1::text", 1, NULL,
                                    (const char *const[]){text}, NULL, NULL, 0);
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    if (PQresultStatus(result) == PGRES_TUPLES_OK)
        *ret_verdict = VERDICT_PRESENT;
    else if (state != NULL && strcmp(state, SQLSTATE_UNTRANSLATABLE) == 0)
        *ret_verdict = VERDICT_MISSING;
    else
        sink_fault_set(fault, "", PQerrorMessage(connection));
    PQclear(result);
    return *ret_verdict != VERDICT_UNKNOWN ? STATUS_OK : STATUS_IO;
}

static void report(struct postgres_charset *charset, const PGconn *connection)
{
    if (charset->reported)
        return;
    charset->reported = true;
    log_write(LOG_LEVEL_WARNING,
              "the database's encoding lacks some characters: they are stored as `?`",
              LOG_FIELDS(log_text("encoding", PQparameterStatus(connection, "server_encoding")),
                         log_text("fix", "use a database with the encoding UTF8")));
}

enum status postgres_charset_fit(struct postgres_charset *charset, PGconn *connection,
                                 struct relay_batch *batch, const char **ret_array,
                                 struct sink_fault *fault)
{
    const char *from = batch_array(batch);
    *ret_array = charset->limited ? charset->text : from;
    if (!charset->limited)
        return STATUS_OK;
    char *to = charset->text;
    while (*from != '\0') {
        utf8proc_int32_t character;
        const utf8proc_ssize_t bytes =
            utf8proc_iterate((const utf8proc_uint8_t *)from, -1, &character);
        CHECK(bytes > 0); /* event_read accepts only UTF-8 */
        uint8_t *verdict = &charset->verdicts[character];
        if (bytes > 1 && *verdict == VERDICT_UNKNOWN &&
            probe(connection, character, verdict, fault) != STATUS_OK)
            return STATUS_IO;
        if (*verdict == VERDICT_MISSING) {
            report(charset, connection);
            *to++ = '?';
        } else {
            to = mempcpy(to, from, (size_t)bytes);
        }
        from += bytes;
    }
    *to = '\0';
    return STATUS_OK;
}
