/* tests/integration/test_help.c -- cairnctl's help, suggestions and completion, and --version.
 *
 * No test reaches a node: CAIRN_NODE is an invalid URL, which cairnctl reports only after it has
 * accepted the command line. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "cluster/base/check.h"
#include "cluster/values/levels.h"
#include "node/ctl/command_table.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define EACH_COMMAND(command)                                                                      \
    for (const struct ctl_command_info *(command) = ctl_commands; (command)->name != NULL;         \
         (command)++)

static char output[32768];

/* Runs a shell command, and returns its exit code. `output` gets stdout and stderr. */
PRINTF_LIKE(1, 2)
static int run(const char *format, ...)
{
    char command[1024], script[1200];
    va_list arguments;
    va_start(arguments, format);
    assert_in_range(vsnprintf(command, sizeof command, format, arguments), 1, sizeof command - 1);
    va_end(arguments);
    (void)snprintf(
        script, sizeof script,
        "export PATH=\"$CAIRN_BIN:$PATH\" CAIRN_NODE=invalid://; { %s; } 2>&1 </dev/null", command);
    FILE *pipe = popen(script, "r"); /* NOLINT(cert-env33-c): our own programs */
    assert_non_null(pipe);
    const size_t bytes = fread(output, 1, sizeof output - 1, pipe);
    assert_true(bytes < sizeof output - 1);
    output[bytes] = '\0';
    const int status = pclose(pipe);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static void assert_printed(const char *text)
{
    if (strstr(output, text) == NULL)
        fail_msg("expected \"%s\" in:\n%s", text, output);
}

static void assert_fits(void)
{
    for (const char *line = output; *line != '\0'; line += strspn(line, "\n")) {
        const size_t length = strcspn(line, "\n");
        if (length > 79)
            fail_msg("wider than 79 columns: %.*s", (int)length, line);
        line += length;
    }
}

TEST(the_overview_lists_every_command_within_79_columns)
{
    static const char *const forms[] = {"--help", "-h", "'-?'", "help", "help all"};
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        assert_int_equal(run("cairnctl %s", forms[i]), 0);
        assert_fits();
        EACH_COMMAND(command)
        {
            char entry[100];
            (void)snprintf(entry, sizeof entry, "\n  %s %s", command->name, command->usage);
            assert_printed(entry);
            assert_printed(command->summary);
        }
    }
    for (int i = 0; i < CTL_OPTIONS; i++)
        assert_printed(ctl_options[i].name);
}

TEST(help_can_follow_the_command_or_name_a_group)
{
    static const char *const names[] = {"status", "hunts put", "backup"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        assert_int_equal(run("cairnctl help %s", names[i]), 0);
        char *help = strdup(output);
        assert_int_equal(run("cairnctl %s --help", names[i]), 0);
        assert_string_equal(output, help);
        free(help);
    }
    assert_int_equal(run("cairnctl help hunts"), 0);
    assert_printed("\n  hunts put FILE ");
}

static bool is_accepted(const struct ctl_command_info *command, const struct argp_option *option)
{
    const char *value = option == &ctl_options[CTL_SHOW_REASON] ? " --reason=1"
                        : option->arg == NULL                   ? ""
                        : option == &ctl_options[CTL_COLUMNS]   ? "=A:name"
                        : option == &ctl_options[CTL_KEY]       ? "=any"
                        : option == &ctl_options[CTL_SEPARATOR] ? "=,"
                                                                : "=1";
    const char *required = command->run == ctl_export  ? "--out=unused"
                           : command->run == ctl_timer ? "--start=now"
                                                       : "";
    const int code = run("cairnctl %s %.*s %s --%s%s", command->name, 2 * command->arguments_min,
                         "- - - ", required, option->name, value);
    if (strstr(output, "does not take --") != NULL) {
        assert_int_equal(code, 2);
        return false;
    }
    /* An offline command does not look at the node. */
    if (command->run == ctl_import_hunt)
        assert_printed("the file is empty");
    else if (command->run == ctl_verify)
        assert_printed("invalid or incomplete key");
    else if (option == &ctl_options[CTL_VERIFY])
        assert_printed("standard input: it is not a Cairn backup");
    else
        assert_printed("invalid URL");
    return true;
}

/* The help and the parser both follow the command's row. Each check of the parser starts a process,
 * so it is tried with each option once where that is listed, and once where it is not. */
TEST(every_command_has_its_own_help_with_exactly_the_options_that_it_accepts)
{
    bool tried[CTL_OPTIONS][2] = {};
    EACH_COMMAND(command)
    {
        char usage[100];
        (void)snprintf(usage, sizeof usage, "Usage: cairnctl %s %s", command->name, command->usage);
        assert_int_equal(run("cairnctl help %s", command->name), 0);
        assert_printed(usage);
        assert_fits();
        const char *section = strstr(output, "\nOptions:\n");
        char *help = strdup(section != NULL ? section : "");
        for (int i = CTL_DRY_RUN; i < CTL_OPTIONS; i++) {
            const struct argp_option *option = &ctl_options[i];
            char entry[40];
            (void)snprintf(entry, sizeof entry, " --%s%c", option->name,
                           option->arg != NULL ? '=' : ' ');
            const bool listed = strstr(help, entry) != NULL;
            if (listed != ((command->options & CTL_BIT(i)) != 0) ||
                (!tried[i][listed] && listed != is_accepted(command, option)))
                fail_msg("the help of `%s` is wrong about --%s", command->name, option->name);
            tried[i][listed] = true;
        }
        free(help);
    }
    for (int i = CTL_DRY_RUN; i < CTL_OPTIONS; i++)
        assert_true(tried[i][false] && tried[i][true]);
}

TEST(an_unknown_command_suggests_the_nearest)
{
    static const char *const cases[][2] = {
        {"stauts", "unknown command `stauts`; did you mean `status`?\n"},
        {"shard", "unknown command `shard`; did you mean `shards`?\n"},
        {"hunt put a", "unknown command `hunt`; did you mean `hunts`?\n"},
        {"hunts imprt a", "unknown subcommand `imprt`; did you mean `import`?\n"},
        {"level rise", "unknown subcommand `rise`; did you mean `raise`?\n"},
        {"teams park", "unknown subcommand `park`; expected one of: list, add, cards, remove\n"},
        {"teams lst", "unknown subcommand `lst`; did you mean `list`?\n"},
        {"scale", "missing subcommand; expected one of: prepare, finish\n"},
        {"dance", "unknown command `dance`\n"},
        {"hunts burn a", "unknown subcommand `burn`\n"},
        {"$(printf '\\377%09000d' 0)", "0000`\n"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(run("cairnctl %s", cases[i][0]), 2);
        assert_printed(cases[i][1]);
        assert_int_equal(run("cairnctl help %s", cases[i][0]), 0);
        assert_printed(cases[i][1]);
    }
}

static void assert_completes(const char *words, const char *expected)
{
    assert_int_equal(run("bash -c '. \"$CAIRN_SOURCE/packaging/completion/cairnctl\"; "
                         "_cairnctl_words %s | xargs'",
                         words),
                     0);
    assert_string_equal(output, expected);
}

TEST(the_completion_understands_the_help)
{
    assert_completes("hunts", "delete duplicate get import list load put rerun save usage\n");
    assert_completes("drain", "NODE\n");
    assert_completes("verify", "FILE\n");
    assert_completes("corrections", "HUNT\n");
}

TEST(the_version_has_the_commit_and_the_level)
{
    static const char *const programs[] = {"cairnd", "cairnctl", "cairn-load"};
    for (size_t i = 0; i < sizeof programs / sizeof programs[0]; i++) {
        char commit[41] = "", expected[120];
        assert_int_equal(run("%s --version", programs[i]), 0);
        assert_int_equal(sscanf(output, "%*s %*s (commit %40[^,]", commit), 1);
        assert_true(strcmp(commit, "unknown") == 0 || strspn(commit, "0123456789abcdef") >= 7);
        (void)snprintf(expected, sizeof expected, "%s " CAIRN_VERSION " (commit %s, level %d)\n",
                       programs[i], commit, LEVEL_NEWEST);
        assert_string_equal(output, expected);
    }
}

#define LOOK_UP(root)                                                                              \
    "cmake -DROOT=\"$PWD/" root "\" -DOUTPUT=commit.c -P "                                         \
    "\"$CAIRN_SOURCE/node/base/version.cmake\""

TEST(the_version_has_the_commit_of_its_own_tree_and_not_of_an_enclosing_one)
{
    char folder[FOLDER_BYTES];
    folder_make(folder, "version");
    for (int commits = 0; commits < 2; commits++)
        assert_int_equal(run("cd %s && unset $(git rev-parse --local-env-vars) && git init -q && "
                             "git -c user.name=test -c user.email=test@localhost "
                             "-c commit.gpgsign=false commit -q --allow-empty -m test && " LOOK_UP(
                                 ".") " && grep $(git rev-parse --short=7 HEAD) commit.c",
                             folder),
                         0);
    assert_int_equal(run("cd %s && mkdir inner && " LOOK_UP("inner") " && cat commit.c", folder),
                     0);
    assert_printed("\"unknown\"");
    assert_int_equal(folder_remove(folder), 0);
}
