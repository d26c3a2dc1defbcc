/* NATS JetStream sink. Each event becomes a message, with one subject per range: cairn.park.3.
 *
 * The position is stored in the stream itself: the last message of each subject, and the cursor in
 * a header of the newest one. Delivery is therefore exactly once however long the relay was down;
 * message ids alone would deduplicate for only two minutes. Each publish names the expected last
 * sequence of its subject, and the server rejects it otherwise. This prevents gaps, and fences a
 * stale relay after another has taken over. It also limits each subject to one message in flight;
 * subjects are published concurrently.
 *
 * Acknowledgements are read here, because the library would call back from its own threads. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>
#include <nats/nats.h>
#include <sodium.h>

#include "node/base/token_file.h"
#include "node/relay/interrupt_timer.h"
#include "node/relay/sink.h"

#define ANSWER_MS    5000
#define CONNECT_S    10
#define PING_MS      10000
#define PINGS_MAX    2 /* unanswered, before the connection is closed */
#define SERVERS_MAX  16
#define ADDRESS_MAX  2048
#define NAME_BYTES   128
#define CURSOR_FIELD "Cairn-Cursor"

struct jetstream {
    struct sink sink;
    const struct sink_settings *settings;
    char stream[NAME_BYTES], subjects[NAME_BYTES];
    natsConnection *connection;
    jsCtx *context;
    natsSubscription *answers;
    char inbox[NAME_BYTES];
    char cursor[CURSOR_BYTES];          /* everything up to here is in the stream */
    uint64_t sequences[RANGES_MAX + 1]; /* last sequence per subject, or 0; the extra entry is for
                                           the `restored` event */
};

static enum status fail(struct sink_fault *fault, const char *what, natsStatus status)
{
    const char *more = nats_GetLastError(NULL);
    sink_fault_set(fault, what,
                   more != NULL && more[0] != '\0' ? more : natsStatus_GetText(status));
    return STATUS_IO;
}

/* --- Connecting ------------------------------------------------------------------------------- */

static void close_jetstream(struct sink *sink)
{
    struct jetstream *jetstream = (struct jetstream *)sink;
    natsSubscription_Destroy(jetstream->answers);
    jsCtx_Destroy(jetstream->context);
    natsConnection_Destroy(jetstream->connection);
    jetstream->answers = NULL;
    jetstream->context = NULL;
    jetstream->connection = NULL;
}

static natsStatus set_servers(natsOptions *options, const char *to)
{
    char addresses[ADDRESS_MAX];
    const char *servers[SERVERS_MAX];
    char *rest = NULL;
    int count = 0;
    (void)snprintf(addresses, sizeof addresses, "%s", to);
    for (char *one = strtok_r(addresses, ",", &rest); one != NULL && count < SERVERS_MAX;
         one = strtok_r(NULL, ",", &rest))
        servers[count++] = one;
    return natsOptions_SetServers(options, servers, count);
}

/* The secret is USER:PASSWORD or a token. */
static natsStatus set_secret(natsOptions *options, const struct sink_settings *settings)
{
    char user[TOKEN_BYTES];
    if (settings->credentials_file != NULL)
        return natsOptions_SetUserCredentialsFromFiles(options, settings->credentials_file, NULL);
    if (settings->secret == NULL)
        return NATS_OK;
    (void)snprintf(user, sizeof user, "%s", settings->secret);
    char *colon = strchr(user, ':');
    if (colon == NULL)
        return natsOptions_SetToken(options, user);
    *colon = '\0';
    return natsOptions_SetUserInfo(options, user, colon + 1);
}

/* Disables automatic reconnection, which would send stale buffered messages. */
static natsStatus set_options(natsOptions *options, const struct sink_settings *settings)
{
    natsStatus status = set_servers(options, settings->to);
    if (status == NATS_OK)
        status = set_secret(options, settings);
    if (status == NATS_OK && strncmp(settings->to, "tls:", 4) == 0)
        status = natsOptions_SetSecure(options, true);
    if (status == NATS_OK && settings->ca_file != NULL)
        status = natsOptions_LoadCATrustedCertificates(options, settings->ca_file);
    if (status == NATS_OK)
        status = natsOptions_SetAllowReconnect(options, false);
    if (status == NATS_OK)
        status = natsOptions_SetSendAsap(options, true);
    if (status == NATS_OK)
        status = natsOptions_SetWriteDeadline(options, ANSWER_MS);
    if (status == NATS_OK)
        status = natsOptions_SetPingInterval(options, PING_MS);
    if (status == NATS_OK)
        status = natsOptions_SetMaxPingsOut(options, PINGS_MAX);
    if (status == NATS_OK)
        status = natsOptions_SetName(options, "cairn-relay");
    return status;
}

/* The library's connection timeout does not cover the TLS handshake. */
static natsStatus connect_interruptibly(struct jetstream *jetstream, natsOptions *options)
{
    timer_t timer;
    if (interrupt_timer_start(&timer, CONNECT_S) != STATUS_OK)
        return NATS_SYS_ERROR;
    const natsStatus status = natsConnection_Connect(&jetstream->connection, options);
    interrupt_timer_stop(timer);
    return status;
}

static enum status connect_jetstream(struct jetstream *jetstream, struct sink_fault *fault)
{
    char wanted[NAME_BYTES + 2];
    natsOptions *options = NULL;
    natsInbox *inbox = NULL;
    natsStatus status = natsOptions_Create(&options);
    if (status == NATS_OK)
        status = set_options(options, jetstream->settings);
    if (status == NATS_OK)
        status = connect_interruptibly(jetstream, options);
    if (status == NATS_OK)
        status = natsConnection_JetStream(&jetstream->context, jetstream->connection, NULL);
    if (status == NATS_OK)
        status = natsInbox_Create(&inbox);
    if (status == NATS_OK) {
        (void)snprintf(jetstream->inbox, sizeof jetstream->inbox, "%s", inbox);
        (void)snprintf(wanted, sizeof wanted, "%s.*", jetstream->inbox);
        status = natsConnection_SubscribeSync(&jetstream->answers, jetstream->connection, wanted);
    }
    natsInbox_Destroy(inbox);
    natsOptions_Destroy(options);
    return status == NATS_OK ? STATUS_OK : fail(fault, "", status);
}

/* --- Reading the position --------------------------------------------------------------------- */

static enum status make_stream(struct jetstream *jetstream, jsStreamInfo **ret_info,
                               struct sink_fault *fault)
{
    const char *subjects[] = {jetstream->subjects};
    jsStreamConfig config;
    jsErrCode code = 0;
    natsStatus status = jsStreamConfig_Init(&config);
    config.Name = jetstream->stream;
    config.Subjects = subjects;
    config.SubjectsLen = 1;
    if (status == NATS_OK)
        status = js_AddStream(ret_info, jetstream->context, &config, NULL, &code);
    if (status == NATS_OK)
        return STATUS_OK;
    char what[5 * NAME_BYTES];
    if (code == JSStreamSubjectOverlapErr)
        (void)snprintf(what, sizeof what,
                       "another stream already has the subjects %s; select it with --stream: ",
                       jetstream->subjects);
    else
        (void)snprintf(what, sizeof what,
                       "stream %s does not exist (nats stream add %s --subjects '%s' --defaults) "
                       "and cannot be created: ",
                       jetstream->stream, jetstream->stream, jetstream->subjects);
    return fail(fault, what, status);
}

/* A stream that deletes consumed messages cannot store the position. */
static enum status check_stream(const struct jetstream *jetstream, const jsStreamInfo *info,
                                struct sink_fault *fault)
{
    if (info->Config->Retention == js_LimitsPolicy)
        return STATUS_OK;
    sink_fault_set(fault, jetstream->stream,
                   ": the stream deletes consumed messages, so the relay cannot resume from it; it "
                   "needs the retention policy `limits`");
    return STATUS_UNSUPPORTED;
}

/* Returns RANGES_MAX if the subject is not a range's. */
static uint32_t range_of(const char *subject)
{
    const char *dot = strrchr(subject, '.');
    char *end;
    const unsigned long range = dot != NULL ? strtoul(dot + 1, &end, 10) : RANGES_MAX;
    return dot == NULL || end == dot + 1 || *end != '\0' || range > RANGES_MAX ? RANGES_MAX
                                                                               : (uint32_t)range;
}

/* Reads a subject's last message into `position`. *newest is the sequence the cursor came from. */
static enum status read_last(struct jetstream *jetstream, const char *subject,
                             struct relay_position *position, uint64_t *newest,
                             struct sink_fault *fault)
{
    natsMsg *message = NULL;
    const char *id = NULL, *cursor = NULL;
    const natsStatus status =
        js_GetLastMsg(&message, jetstream->context, jetstream->stream, subject, NULL, NULL);
    if (status != NATS_OK)
        return fail(fault, subject, status);
    const uint32_t range = range_of(subject);
    const uint64_t sequence = natsMsg_GetSequence(message);
    jetstream->sequences[range] = sequence;
    if (range < RANGES_MAX && natsMsgHeader_Get(message, "Nats-Msg-Id", &id) == NATS_OK &&
        strchr(id, '-') != NULL)
        position->last[range] = strtoull(strchr(id, '-') + 1, NULL, 10);
    if (sequence > *newest && natsMsgHeader_Get(message, CURSOR_FIELD, &cursor) == NATS_OK &&
        cursor_is_valid(cursor)) {
        position_set_cursor(position, cursor);
        *newest = sequence;
    }
    natsMsg_Destroy(message);
    return STATUS_OK;
}

static enum status read_stream(struct jetstream *jetstream, struct relay_position *position,
                               struct sink_fault *fault)
{
    jsStreamInfo *info = NULL;
    jsOptions options;
    jsErrCode code = 0;
    uint64_t newest = 0;
    natsStatus got = jsOptions_Init(&options);
    options.Stream.Info.SubjectsFilter = jetstream->subjects;
    if (got == NATS_OK)
        got = js_GetStreamInfo(&info, jetstream->context, jetstream->stream, &options, &code);
    enum status status = STATUS_OK;
    if (got == NATS_NOT_FOUND)
        status = make_stream(jetstream, &info, fault);
    else if (got != NATS_OK)
        status = fail(fault, "", got);
    if (status == STATUS_OK)
        status = check_stream(jetstream, info, fault);
    const jsStreamStateSubjects *subjects = status == STATUS_OK ? info->State.Subjects : NULL;
    for (int i = 0; subjects != NULL && i < subjects->Count && status == STATUS_OK; i++)
        status = read_last(jetstream, subjects->List[i].Subject, position, &newest, fault);
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (jetstream->sequences[range] < jetstream->sequences[EVENT_RANGE_NONE])
            position->last[range] = 0; /* superseded by the `restored` event */
    }
    jsStreamInfo_Destroy(info);
    return status;
}

static enum status open_jetstream(struct sink *sink, struct relay_position *ret_position,
                                  struct sink_fault *fault)
{
    struct jetstream *jetstream = (struct jetstream *)sink;
    memset(jetstream->sequences, 0, sizeof jetstream->sequences);
    enum status status = connect_jetstream(jetstream, fault);
    if (status == STATUS_OK)
        status = read_stream(jetstream, ret_position, fault);
    if (status == STATUS_OK)
        memcpy(jetstream->cursor, ret_position->cursor, sizeof jetstream->cursor);
    return status;
}

/* --- Messages --------------------------------------------------------------------------------- */

static void subject_of(const struct jetstream *jetstream, uint32_t range, char ret[NAME_BYTES])
{
    if (range == EVENT_RANGE_NONE)
        (void)snprintf(ret, NAME_BYTES, "cairn.%s.restored", jetstream->settings->hunt);
    else
        (void)snprintf(ret, NAME_BYTES, "cairn.%s.%" PRIu32, jetstream->settings->hunt, range);
}

/* The message id is CLUSTER.RANGE-HLC, because the server drops duplicate ids for some minutes and
 * a restored cluster repeats its events. `salted` appends a random number to CLUSTER. */
static natsStatus publish(struct jetstream *jetstream, const struct relay_batch *batch,
                          const struct relay_event *event, bool salted)
{
    /* Everything up to this cursor is in the stream. */
    const char *cursor = event->range == EVENT_RANGE_NONE ? batch->cursor : jetstream->cursor;
    char subject[NAME_BYTES], answer[NAME_BYTES + 16], before[24],
        salt[16] = "", id[CURSOR_BYTES + sizeof salt + EVENT_ID_BYTES];
    natsMsg *message = NULL;
    subject_of(jetstream, event->range, subject);
    (void)snprintf(answer, sizeof answer, "%s.%" PRIu32, jetstream->inbox, event->range);
    (void)snprintf(before, sizeof before, "%" PRIu64, jetstream->sequences[event->range]);
    if (salted)
        (void)snprintf(salt, sizeof salt, "%08" PRIx32, randombytes_random());
    (void)snprintf(id, sizeof id, "%.*s%s.%s", (int)strcspn(cursor, "."), cursor, salt, event->id);
    natsStatus status = natsMsg_Create(&message, subject, answer, event->text, (int)event->bytes);
    if (status == NATS_OK)
        status = natsMsgHeader_Set(message, "Nats-Msg-Id", id);
    if (status == NATS_OK)
        status = natsMsgHeader_Set(message, "Nats-Expected-Stream", jetstream->stream);
    if (status == NATS_OK)
        status = natsMsgHeader_Set(message, "Nats-Expected-Last-Subject-Sequence", before);
    if (status == NATS_OK && cursor[0] != '\0')
        status = natsMsgHeader_Set(message, CURSOR_FIELD, cursor);
    if (status == NATS_OK)
        status = natsConnection_PublishMsg(jetstream->connection, message);
    natsMsg_Destroy(message);
    return status;
}

/* The subject's last message is not the expected one. Returns STATUS_CONFLICT if there is a newer
 * one, which only another relay can have published. */
static enum status explain_mismatch(struct jetstream *jetstream, uint32_t range,
                                    struct sink_fault *fault)
{
    char subject[NAME_BYTES];
    natsMsg *last = NULL;
    subject_of(jetstream, range, subject);
    const natsStatus got =
        js_GetLastMsg(&last, jetstream->context, jetstream->stream, subject, NULL, NULL);
    const bool newer = got == NATS_OK && natsMsg_GetSequence(last) > jetstream->sequences[range];
    natsMsg_Destroy(last);
    if (newer)
        return STATUS_CONFLICT;
    if (got != NATS_OK && got != NATS_NOT_FOUND)
        return fail(fault, subject, got);
    sink_fault_set(fault, jetstream->stream,
                   ": messages have expired, or were purged or deleted; resuming from those that "
                   "remain");
    return STATUS_IO;
}

/* {"stream":"S","seq":7}, possibly with "duplicate":true, or
 * {"error":{"err_code":10071,"description":"wrong last sequence: 9"}} */
static enum status read_answer(struct jetstream *jetstream, natsMsg *message, uint32_t range,
                               bool *ret_duplicate, struct sink_fault *fault)
{
    if (natsMsg_IsNoResponders(message)) {
        sink_fault_set(fault, "no server responds for stream ", jetstream->stream);
        return STATUS_IO;
    }
    json_t *answer =
        json_loadb(natsMsg_GetData(message), (size_t)natsMsg_GetDataLength(message), 0, NULL);
    const json_t *error = json_object_get(answer, "error");
    const json_int_t sequence = json_integer_value(json_object_get(answer, "seq"));
    const char *words = json_string_value(json_object_get(error, "description"));
    enum status status = STATUS_OK;
    if (json_is_true(json_object_get(answer, "duplicate"))) {
        *ret_duplicate = true;
    } else if (error == NULL && sequence > 0) {
        jetstream->sequences[range] = (uint64_t)sequence;
    } else if (json_integer_value(json_object_get(error, "err_code")) ==
               JSStreamWrongLastSequenceErr) {
        status = explain_mismatch(jetstream, range, fault);
    } else {
        sink_fault_set(
            fault, "the server rejected a message: ", words != NULL ? words : "no reason given");
        status = STATUS_IO;
    }
    json_decref(answer);
    return status;
}

/* Publishes the batch's events at the indexes `at`, and waits for the acknowledgements. Leaves in
 * `at` and `count` those that the server dropped as duplicates. */
static enum status publish_all(struct jetstream *jetstream, const struct relay_batch *batch,
                               uint32_t *at, uint32_t *count, bool salted, struct sink_fault *fault)
{
    bool duplicate[RANGES_MAX + 1] = {false};
    for (uint32_t i = 0; i < *count; i++) {
        const natsStatus status = publish(jetstream, batch, &batch->events[at[i]], salted);
        if (status != NATS_OK)
            return fail(fault, "", status);
    }
    for (uint32_t i = 0; i < *count; i++) {
        natsMsg *answer = NULL;
        const natsStatus got = natsSubscription_NextMsg(&answer, jetstream->answers, ANSWER_MS);
        if (got != NATS_OK)
            return fail(fault, "no acknowledgement: ", got);
        const uint32_t range = range_of(natsMsg_GetSubject(answer));
        const enum status status = read_answer(jetstream, answer, range, &duplicate[range], fault);
        natsMsg_Destroy(answer);
        if (status != STATUS_OK)
            return status;
    }
    uint32_t left = 0;
    for (uint32_t i = 0; i < *count; i++) {
        if (duplicate[batch->events[at[i]].range])
            at[left++] = at[i];
    }
    *count = left;
    return STATUS_OK;
}

/* "Duplicate" does not mean that the message is in the stream: the server also remembers the ids of
 * purged messages. Under a new id, the expected sequence alone decides. */
static enum status put_round(struct jetstream *jetstream, const struct relay_batch *batch,
                             const struct relay_round *round, struct sink_fault *fault)
{
    uint32_t at[ROUND_MAX], count = round->count;
    memcpy(at, round->at, count * sizeof at[0]);
    enum status status = publish_all(jetstream, batch, at, &count, false, fault);
    if (status == STATUS_OK && count > 0)
        status = publish_all(jetstream, batch, at, &count, true, fault);
    if (status != STATUS_OK || count == 0)
        return status;
    sink_fault_set(fault, "", "the server dropped a message with a new id as a duplicate");
    return STATUS_IO;
}

static enum status put_jetstream(struct sink *sink, struct relay_batch *batch,
                                 struct sink_fault *fault)
{
    struct jetstream *jetstream = (struct jetstream *)sink;
    struct relay_round round = {.count = 0};
    /* A batch without events would not notice. */
    if (natsConnection_IsClosed(jetstream->connection)) {
        sink_fault_set(fault, "", "the server closed the connection or stopped answering pings");
        return STATUS_IO;
    }
    while (round_next(&round, batch)) {
        const enum status status = put_round(jetstream, batch, &round, fault);
        if (status != STATUS_OK)
            return status;
    }
    memcpy(jetstream->cursor, batch->cursor, sizeof jetstream->cursor);
    return STATUS_OK;
}

static size_t count_servers(const char *to)
{
    size_t count = 1;
    for (; *to != '\0'; to++)
        count += *to == ',';
    return count;
}

/* After an unescaped comma in a password, the library would take the part before it for a port, and
 * quote it in its message. */
static bool has_numeric_ports(const char *to)
{
    for (const char *colon = strchr(to, ':'); colon != NULL; colon = strchr(colon + 1, ':')) {
        const char *rest = colon + 1;
        const size_t bytes = strcspn(rest, ",@/]");
        if (rest[bytes] == ',' && strspn(rest, "0123456789 ") < bytes)
            return false;
    }
    return true;
}

struct sink *jetstream_sink(const struct sink_settings *settings)
{
    static struct jetstream jetstream = {.sink = {.name = "the stream",
                                                  .open = open_jetstream,
                                                  .put = put_jetstream,
                                                  .close = close_jetstream}};
    if (strlen(settings->to) >= ADDRESS_MAX ||
        (settings->stream != NULL && strlen(settings->stream) >= NAME_BYTES)) {
        (void)fputs("cairn-relay: --to or --stream is too long\n", stderr);
        return NULL;
    }
    if (settings->secret != NULL && strlen(settings->secret) >= TOKEN_BYTES) {
        (void)fprintf(stderr, "cairn-relay: the secret is longer than %d bytes\n", TOKEN_BYTES - 1);
        return NULL;
    }
    if (count_servers(settings->to) > SERVERS_MAX) {
        (void)fprintf(stderr, "cairn-relay: --to lists more than %d servers\n", SERVERS_MAX);
        return NULL;
    }
    if (!has_numeric_ports(settings->to)) {
        (void)fputs("cairn-relay: invalid --to: expected nats://HOST:PORT[,...]; put a password "
                    "with a comma in --secret-file or CAIRN_RELAY_SECRET\n",
                    stderr);
        return NULL;
    }
    jetstream.settings = settings;
    if (settings->stream != NULL)
        (void)snprintf(jetstream.stream, NAME_BYTES, "%s", settings->stream);
    else
        (void)snprintf(jetstream.stream, NAME_BYTES, "cairn-%s", settings->hunt);
    (void)snprintf(jetstream.subjects, NAME_BYTES, "cairn.%s.*", settings->hunt);
    return &jetstream.sink;
}
