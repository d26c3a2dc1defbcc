/* cairn-replay --against COMMAND: compares Cairn with another engine. All ranges are read together,
 * because that engine needs the claims in a single order. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "cluster/raft/group.h"
#include "cluster/system/system_state.h"
#include "node/base/unfinished.h"
#include "node/replay/against.h"
#include "node/replay/mode.h"

enum { KEY_AGAINST = 768, KEY_DIFFERENCES };

/* Command-line options. */
static const char *command;
static const char *differences;

static int fail_range(struct joined_log *log, uint32_t range, enum status status)
{
    char sentence[1200];
    const char *fault = joined_log_fault(log);
    (void)snprintf(sentence, sizeof sentence, "range %u: %s", (unsigned)range,
                   status == STATUS_NO_MEMORY          ? "out of memory"
                   : fault != NULL && fault[0] != '\0' ? fault
                                                       : status_name(status));
    return replay_fail(sentence);
}

/* On failure, prints the reason and returns false. */
static bool read_deleted(struct against_deleted *deleted, const struct joined *joined)
{
    struct joined_log log;
    struct joined_error error;
    if (joined_log_open(&log, joined, GROUP_SYSTEM, 0, &error) != STATUS_OK) {
        (void)replay_fail(error.text);
        return false;
    }
    if (log.state.system == NULL)
        log.state.system = system_state_new();
    const enum status status = log.state.system != NULL
                                   ? against_deleted_read(deleted, log.state.system, &log.entries)
                                   : STATUS_NO_MEMORY;
    if (status != STATUS_OK)
        (void)replay_fail(status == STATUS_NO_MEMORY ? "out of memory" : joined_log_fault(&log));
    joined_log_close(&log);
    return status == STATUS_OK;
}

/* Returns the exit code. Sets *ret_judged if all claims were compared. */
static int judge(struct joined_log *logs, uint32_t count, const struct against_options *options,
                 bool *ret_judged)
{
    struct against_range *ranges = calloc(count, sizeof *ranges);
    struct against_error error;
    uint64_t differing = 0;
    if (ranges == NULL)
        return replay_fail("out of memory");
    for (uint32_t i = 0; i < count; i++)
        ranges[i] = (struct against_range){.state = logs[i].state.range, .log = logs[i].entries};
    const enum status status = against_run(ranges, count, options, &differing, &error);
    free(ranges);
    *ret_judged = status == STATUS_OK;
    if (status == STATUS_OK)
        return differing == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
    if (error.text[0] == '\0')
        return fail_range(&logs[error.range], error.range, status);
    char sentence[1100];
    (void)snprintf(sentence, sizeof sentence, "--against: %s", error.text);
    return replay_fail(sentence);
}

static int open_and_judge(const struct joined *joined, const struct against_options *options,
                          bool *ret_judged)
{
    const uint32_t count = joined_head(joined)->ranges;
    struct joined_log *logs = calloc(count, sizeof *logs);
    struct joined_error error;
    if (logs == NULL)
        return replay_fail("out of memory");
    int code = EXIT_SUCCESS;
    for (uint32_t range = 0; range < count && code == EXIT_SUCCESS; range++) {
        if (joined_log_open(&logs[range], joined, range, 0, &error) != STATUS_OK)
            code = replay_fail(error.text);
        else if (logs[range].gap[0] != '\0')
            (void)fprintf(stderr, "%s\n", logs[range].gap);
    }
    if (code == EXIT_SUCCESS)
        code = judge(logs, count, options, ret_judged);
    for (uint32_t range = 0; range < count; range++)
        joined_log_close(&logs[range]);
    free(logs);
    return code;
}

static int fail_file(void)
{
    char sentence[600];
    (void)snprintf(sentence, sizeof sentence, "%.400s: %s", differences,
                   errno == EEXIST ? "the file exists; not overwriting it" : strerror(errno));
    return replay_fail(sentence);
}

/* The file is private, as it shows who found what and when. An incomplete file is discarded. */
static int write_differences(const struct joined *joined, struct against_options *options)
{
    bool judged = false;
    struct unfinished file;
    if (!unfinished_open(&file, differences, 0600))
        return fail_file();
    (void)signal(SIGPIPE, SIG_IGN); /* write the file even if stdout is closed early */
    options->all = unfinished_stream(&file);
    CHECK(options->all != NULL);
    int code = open_and_judge(joined, options, &judged);
    const bool written = ferror(options->all) == 0;
    if (fclose(options->all) != 0 || !written || (judged && !unfinished_publish(&file)))
        code = fail_file();
    unfinished_close(&file);
    return code;
}

static int run(const struct replay_arguments *arguments, const struct joined *joined)
{
    bool judged;
    struct against_deleted deleted = {0};
    struct against_options options = {.command = command,
                                      .deleted = &deleted,
                                      .shown_max = AGAINST_SHOWN,
                                      .json = arguments->json,
                                      .progress = !arguments->json && isatty(STDERR_FILENO) == 1};
    int code = EXIT_FAILURE;
    if (read_deleted(&deleted, joined))
        code = differences == NULL ? open_and_judge(joined, &options, &judged)
                                   : write_differences(joined, &options);
    against_deleted_fini(&deleted);
    return code;
}

static const struct argp_option choices[] = {
    {"against", KEY_AGAINST, "COMMAND", 0,
     "Pipe each claim to COMMAND, which answers for another engine, and report the differences", 0},
    {"differences", KEY_DIFFERENCES, "FILE", 0,
     "With --against: write all differing claims to FILE as TSV", 0},
    {0},
};

static error_t parse(int key, char *text, struct argp_state *state)
{
    switch (key) {
    case KEY_AGAINST:
        command = text;
        replay_choose(&mode_against, state);
        return 0;
    case KEY_DIFFERENCES:
        differences = text;
        return 0;
    case ARGP_KEY_END:
        if (differences != NULL && command == NULL)
            argp_error(state, "--differences requires --against");
        return 0;
    default:
        return ARGP_ERR_UNKNOWN;
    }
}

static const struct argp argp = {choices, parse, NULL, NULL, NULL, NULL, NULL};

const struct replay_mode mode_against = {.option = "--against", .argp = &argp, .run = run};
