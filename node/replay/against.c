#include "node/replay/against.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "cluster/base/hlc.h"
#include "node/base/plural.h"
#include "node/replay/against_answer.h"
#include "node/replay/against_program.h"
#include "node/replay/against_report.h"
#include "node/replay/against_texts.h"
#include "node/replay/against_waiting.h"

#define LINE_BYTES 320 /* maximum length of a claim's line */
#define SHOWN_EACH 10000
#define LINGER_MS  5000 /* wait for EOF or a surplus line after the last answer */

/* Each claim passes through twice, in the same order: when it is sent to the program, and when both
 * results are known. */
struct against {
    struct against_claims *claims;
    struct against_program program;
    struct against_texts texts;
    struct against_waiting waiting;
    struct against_report report;
    struct against_error *error;
    uint64_t handed, answered;
    bool over; /* no more claims */
    bool progress;
    uint64_t shown; /* claims sent plus answered at the last progress line */
};

PRINTF_LIKE(3, 4)
static enum status fail(struct against *against, enum status status, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(against->error->text, sizeof against->error->text, format, arguments);
    va_end(arguments);
    return status;
}

/* --- Sending claims --------------------------------------------------------------------------- */

/* Formats a coordinate, in units or in exact degrees. */
static void write_coordinate(char *text, size_t capacity, enum plane plane, int32_t coordinate)
{
    const int64_t distance = coordinate < 0 ? -(int64_t)coordinate : coordinate;
    if (plane == PLANE_GEO)
        (void)snprintf(text, capacity, "%s%" PRId64 ".%07" PRId64, coordinate < 0 ? "-" : "",
                       distance / 10000000, distance % 10000000);
    else
        (void)snprintf(text, capacity, "%" PRId32, coordinate);
}

/* Formats the two fields that only a tip, a skip or a photo has. */
static void write_request(char *text, size_t capacity, const struct against_claim *claim)
{
    const struct action *action = claim->action;
    const char *id = "-";
    for (uint16_t i = 0; i < claim->hunt->treasure_count; i++) {
        if (action_name_hash(&claim->hunt->treasures[i].id) == action->treasure)
            id = claim->hunt->treasures[i].id.text;
    }
    if (action->request == REQUEST_TIP)
        (void)snprintf(text, capacity, "\t%s\t%u", id, (unsigned)action->tip);
    else
        (void)snprintf(text, capacity, "\t%s\t%s", id,
                       action->request == REQUEST_SKIP ? "skip" : "photo");
}

/* The text of an answer is personal data, so the program gets only its code, and nothing of a
 * photo. */
static size_t write_claim(char line[LINE_BYTES], const struct against_claim *claim)
{
    const struct action *action = claim->action;
    char player[PLAYER_TEXT_LENGTH + 1], x[24] = "-", y[24] = "-";
    char request[sizeof(struct name) + 8] = "";
    player_id_format(player, &action->player);
    if (action->request > REQUEST_ANSWER)
        write_request(request, sizeof request, claim);
    if (!action->placeless) {
        write_coordinate(x, sizeof x, claim->hunt->plane, action->x);
        write_coordinate(y, sizeof y, claim->hunt->plane, action->y);
    }
    return (size_t)snprintf(
        line, LINE_BYTES, "claim\t%" PRIu64 "\t%s\t%" PRIu32 "\t%s\t%s\t%" PRId64 "\t%s\t%s%s\n",
        hlc_us(claim->result->hlc), player, action->seq, x, y, action->time_ms,
        claim->hunt->hunt.text, code_given(&action->code) ? action->code.text : "-", request);
}

static enum status add_text(struct against *against, const char *text, uint32_t *ret_number)
{
    const enum status status = against_texts_add(&against->texts, text, ret_number);
    if (status == STATUS_FULL)
        return fail(against, STATUS_INVALID, "the program named more than %" PRIu32 " treasures",
                    AGAINST_TEXTS_MAX);
    return status;
}

static enum status wait_for_answer(struct against *against, const struct against_claim *claim)
{
    struct against_judged *judged;
    enum status status = against_waiting_add(&against->waiting, &judged);
    if (status == STATUS_IO)
        return fail(
            against, status,
            "cannot create a temporary file in %s: %s (set TMPDIR to use another directory)",
            against_waiting_folder(), strerror(errno));
    if (status != STATUS_OK)
        return status;
    const struct result *result = claim->result;
    *judged = (struct against_judged){
        .hlc = result->hlc,
        .player = claim->action->player,
        .seq = claim->action->seq,
        .cairn = {.outcome = (uint8_t)result->outcome,
                  .has_points = true,
                  .treasure = AGAINST_TEXT_NONE,
                  .points = result->points},
    };
    status = add_text(against, claim->hunt->hunt.text, &judged->hunt);
    if (status == STATUS_OK && result->treasure_id != NULL)
        status = add_text(against, result->treasure_id, &judged->cairn.treasure);
    return status;
}

static void collect_decided(struct against *against)
{
    struct against_decided decided;
    while (against_claims_decided(against->claims, &decided)) {
        struct against_judged *judged = against_waiting_at(&against->waiting, decided.number);
        judged->cairn.outcome = (uint8_t)decided.outcome;
        judged->cairn.points = decided.points;
    }
}

/* Sends as many claims as the buffer holds. */
static enum status hand_over(struct against *against)
{
    while (!against->over && against_program_has_capacity(&against->program, LINE_BYTES)) {
        struct against_claim claim;
        char line[LINE_BYTES];
        enum status status = against_claims_next(against->claims, &claim, &against->error->range);
        collect_decided(against);
        if (status == STATUS_NOT_FOUND) {
            against->over = true;
            against_program_finish(&against->program);
            return STATUS_OK;
        }
        if (status == STATUS_OK)
            status = wait_for_answer(against, &claim);
        if (status != STATUS_OK)
            return status;
        against_program_put(&against->program, line, write_claim(line, &claim));
        against->handed++;
    }
    return STATUS_OK;
}

/* --- Reading answers -------------------------------------------------------------------------- */

static enum status take_answer(struct against *against, char *line, size_t bytes)
{
    const uint64_t number = against->answered + 1;
    char begins[81];
    (void)snprintf(begins, sizeof begins, "%s", line);
    if (number > against->handed)
        return fail(against, STATUS_INVALID,
                    "unexpected output line %" PRIu64 ": only %" PRIu64
                    " claims have been sent. The line is: %s",
                    number, against->handed, begins);
    struct against_answer answer;
    const char *fault = against_answer_read(&answer, line, bytes);
    if (fault != NULL)
        return fail(against, STATUS_INVALID,
                    "output line %" PRIu64 " is not a valid answer: %s. The line is: %s", number,
                    fault, begins);
    struct against_opinion *other = &against_waiting_at(&against->waiting, number)->other;
    *other = (struct against_opinion){.outcome = (uint8_t)answer.outcome,
                                      .has_points = answer.has_points,
                                      .treasure = AGAINST_TEXT_NONE,
                                      .points = answer.points};
    against->answered = number;
    return answer.treasure != NULL ? add_text(against, answer.treasure, &other->treasure)
                                   : STATUS_OK;
}

/* Describes a wait status. */
static void write_end(char *text, size_t capacity, int how)
{
    if (WIFSIGNALED(how))
        (void)snprintf(text, capacity, "on signal %d", WTERMSIG(how));
    else
        (void)snprintf(text, capacity, "with code %d", WEXITSTATUS(how));
}

static enum status report_early_exit(struct against *against)
{
    char end[40], player[PLAYER_TEXT_LENGTH + 1];
    const uint64_t next = against->answered + 1;
    write_end(end, sizeof end, against_program_close(&against->program));
    if (next > against->handed)
        return fail(against, STATUS_INVALID,
                    "the program exited %s after %" PRIu64 " answer%s, with claims remaining", end,
                    COUNTED(against->answered));
    const struct against_judged *judged = against_waiting_at(&against->waiting, next);
    player_id_format(player, &judged->player);
    return fail(against, STATUS_INVALID,
                "the program exited %s after %" PRIu64 " answer%s; claim %" PRIu64
                " (player %s, seq %" PRIu32 ") is unanswered",
                end, COUNTED(against->answered), next, player, judged->seq);
}

/* Processes the available output. Sets *ret_ended once it has ended with every claim answered. */
static enum status take_answers(struct against *against, bool *ret_ended)
{
    for (;;) {
        char *line;
        size_t bytes;
        switch (against_program_read(&against->program, &line, &bytes)) {
        case PROGRAM_QUIET:
            return STATUS_OK;
        case PROGRAM_LONG:
            line[80] = '\0';
            return fail(against, STATUS_INVALID,
                        "output line %" PRIu64
                        " is not a valid answer: longer than %zu bytes. It begins: %s",
                        against->answered + 1, PROGRAM_LINE_MAX - 1, line);
        case PROGRAM_ENDED:
            *ret_ended = true;
            return against->answered < against->handed || !against->over
                       ? report_early_exit(against)
                       : STATUS_OK;
        case PROGRAM_LINE:
            break;
        }
        const enum status status = take_answer(against, line, bytes);
        if (status != STATUS_OK)
            return status;
    }
}

/* Compares, in order, the claims for which both results are known. */
static void compare(struct against *against)
{
    struct against_waiting *waiting = &against->waiting;
    while (waiting->first <= against->answered) {
        const struct against_judged *judged = against_waiting_at(waiting, waiting->first);
        if (judged->cairn.outcome == OUTCOME_PENDING && !against->over)
            return;
        against_report_add(&against->report, waiting->first, judged);
        against_waiting_drop(waiting);
    }
}

/* --- Main loop -------------------------------------------------------------------------------- */

static void show_progress(struct against *against)
{
    const uint64_t done = against->handed + against->answered;
    if (!against->progress || done - against->shown < SHOWN_EACH)
        return;
    against->shown = done;
    (void)fprintf(stderr, "\r%" PRIu64 " claims sent, %" PRIu64 " answered ", against->handed,
                  against->answered);
}

static enum status run(struct against *against)
{
    bool ended = false;
    for (;;) {
        enum status status = hand_over(against);
        if (status == STATUS_OK)
            status = take_answers(against, &ended);
        if (status != STATUS_OK)
            return status;
        compare(against);
        show_progress(against);
        const bool done = against->over && against->answered == against->handed;
        if (ended || !against_program_wait(&against->program, done ? LINGER_MS : -1))
            return STATUS_OK;
    }
}

static enum status run_program(struct against *against, const struct against_options *options)
{
    if (against_program_open(&against->program, options->command) != STATUS_OK)
        return fail(against, STATUS_IO, "cannot start the program: %s", strerror(errno));
    const enum status status = run(against);
    if (against->shown > 0)
        (void)fputs("\r\033[K", stderr);
    const int how = against_program_close(&against->program);
    if (status != STATUS_OK)
        return status;
    if (!options->json)
        against_report_print(&against->report, against->claims);
    else if (!against_report_json(&against->report, against->claims))
        return STATUS_NO_MEMORY;
    if (against->handed == 0)
        return fail(against, STATUS_INVALID, "there are no claims to compare");
    if (how != 0) {
        char end[40];
        write_end(end, sizeof end, how);
        return fail(against, STATUS_INVALID, "the program exited %s after its last answer", end);
    }
    return STATUS_OK;
}

enum status against_run(const struct against_range *ranges, uint32_t count,
                        const struct against_options *options, uint64_t *ret_differing,
                        struct against_error *error)
{
    *error = (struct against_error){.text = ""};
    struct against *against = calloc(1, sizeof *against);
    if (against == NULL)
        return STATUS_NO_MEMORY;
    against->error = error;
    against->progress = options->progress;
    against_waiting_init(&against->waiting);
    against_report_init(&against->report, &against->texts, options->shown_max, options->all);
    enum status status = against_texts_init(&against->texts);
    if (status == STATUS_OK) {
        against->claims = against_claims_new(ranges, count, options->deleted);
        status = against->claims != NULL ? run_program(against, options) : STATUS_NO_MEMORY;
        *ret_differing = against->report.differing;
        against_claims_free(against->claims);
        against_texts_fini(&against->texts);
    }
    against_report_fini(&against->report);
    against_waiting_fini(&against->waiting);
    free(against);
    return status;
}
