#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <fcntl.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/fake_node.h"

static void on_output(evutil_socket_t fd, short what, void *context)
{
    struct output *output = context;
    (void)what;
    assert_true(output->used < sizeof output->text - 1);
    const ssize_t count =
        read(fd, output->text + output->used, sizeof output->text - 1 - output->used);
    if (count > 0) {
        output->used += (size_t)count;
        return;
    }
    event_free(output->event);
    output->event = NULL;
    (void)close(fd);
    output->fake->readers--;
}

/* Returns the end that the tool writes to. */
static int open_output(struct fake *fake, struct output *output)
{
    int ends[2];
    assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
    *output = (struct output){.fake = fake, .fd = ends[0]};
    output->event = event_new(fake->base, ends[0], EV_READ | EV_PERSIST, on_output, output);
    assert_non_null(output->event);
    assert_int_equal(event_add(output->event, NULL), 0);
    fake->readers++;
    return ends[1];
}

struct run *tool_run(struct fake *fake, const char *program, const char *const *words)
{
    char path[512];
    char *argv[WORDS_MAX + 1] = {path};
    posix_spawn_file_actions_t actions;
    int status;
    const char *bin = getenv("CAIRN_BIN");
    struct run *result = calloc(1, sizeof *result);
    assert_non_null(result);
    assert_non_null(bin);
    (void)snprintf(path, sizeof path, "%s/%s", bin, program);
    for (size_t i = 0; words[i] != NULL; i++) {
        assert_true(i + 1 < WORDS_MAX);
        argv[i + 1] = strdup(words[i]);
    }
    const int out = open_output(fake, &result->out);
    const int error = open_output(fake, &result->error);
    assert_int_equal(posix_spawn_file_actions_init(&actions), 0);
    assert_int_equal(posix_spawn_file_actions_adddup2(&actions, out, STDOUT_FILENO), 0);
    assert_int_equal(posix_spawn_file_actions_adddup2(&actions, error, STDERR_FILENO), 0);
    if (fake->input != NULL)
        assert_int_equal(
            posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, fake->input, O_RDONLY, 0), 0);
    assert_int_equal(posix_spawn(&fake->tool, path, &actions, NULL, argv, environ), 0);
    (void)posix_spawn_file_actions_destroy(&actions);
    (void)close(out);
    (void)close(error);
    while (fake->readers > 0)
        assert_int_equal(event_base_loop(fake->base, EVLOOP_ONCE), 0);
    assert_int_equal(waitpid(fake->tool, &status, 0), fake->tool);
    result->code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    for (size_t i = 1; argv[i] != NULL; i++)
        free(argv[i]);
    return result;
}

void tool_assert_contains(const char *text, const char *part)
{
    if (strstr(text, part) == NULL)
        fail_msg("'%s' is not in: %s", part, text);
}

json_t *tool_object(const struct run *run)
{
    const char *text = run->out.text;
    const char *end = strchr(text, '\n');
    assert_non_null(end);
    assert_int_equal(end[1], '\0');
    json_t *object = json_loads(text, 0, NULL);
    assert_true(json_is_object(object));
    return object;
}
