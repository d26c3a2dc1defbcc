/* tests/integration/test_tool_limits.c -- The limits of cairnctl and cairn-relay, against a fake
 * node on loopback that returns responses of any size. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <event2/event.h>

#include "node/ctl/client.h"
#include "node/http/http.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

static struct event_base *base;
static struct http_server *server;
static char folder[FOLDER_BYTES];
static char *body; /* CTL_BYTES_MAX + 1 zeros */
static size_t body_bytes;

static void uncounted(void *context)
{
    (void)context;
}

static size_t never_orphaned(void *context)
{
    (void)context;
    return 0;
}

static void serve(struct http_request *request, void *context)
{
    static const struct http_shared shared = {uncounted, uncounted, never_orphaned, NULL};
    (void)context;
    const bool key = strstr(http_request_path(request), "/key") != NULL;
    http_reply(request, &(struct http_answer){.status = 200,
                                              .body = body,
                                              .body_bytes = key ? 1 : body_bytes,
                                              .shared = &shared});
}

static int set_up(void **state)
{
    struct http_settings settings;
    (void)state;
    (void)signal(SIGPIPE, SIG_IGN);
    folder_make(folder, "tools");
    body = calloc(1, CTL_BYTES_MAX + 1);
    base = event_base_new();
    http_settings_init(&settings);
    settings.listen = "127.0.0.1:0";
    assert_int_equal(http_server_start(&server, &settings, base, serve, NULL), STATUS_OK);
    assert_int_equal(setenv("NODE", http_server_address(server), 1), 0);
    return chdir(folder);
}

static int tear_down(void **state)
{
    (void)state;
    http_server_close(server);
    event_base_free(base);
    free(body);
    return folder_remove(folder);
}

TEST_GROUP_FIXTURE(set_up, tear_down);

/* Runs a shell command, whose output goes to the files `out` and `err`, and serves meanwhile.
 * `list N TEXT` prints TEXT N times, with commas. */
static int run(const char *command)
{
    char script[1024];
    int how = 0;
    (void)snprintf(script, sizeof script,
                   "PATH=$CAIRN_BIN:$PATH; umask 077; "
                   "list() { yes $2 | head -n $1 | paste -sd,; }; { %s; } >out 2>err",
                   command);
    const pid_t pid = fork();
    if (pid == 0) {
        (void)signal(SIGPIPE, SIG_DFL);
        (void)execlp("timeout", "timeout", "60", "sh", "-c", script, NULL);
        _exit(127);
    }
    assert_true(pid > 0);
    while (waitpid(pid, &how, WNOHANG) == 0) {
        assert_int_equal(event_base_loopexit(base, &(struct timeval){.tv_usec = 10000}), 0);
        assert_int_equal(event_base_dispatch(base), 0);
    }
    assert_true(WIFEXITED(how));
    return WEXITSTATUS(how);
}

static void assert_rejected(const char *command, const char *why)
{
    char text[4096] = "";
    assert_int_not_equal(run(command), 0);
    FILE *file = fopen("err", "r");
    assert_non_null(file);
    text[fread(text, 1, sizeof text - 1, file)] = '\0';
    (void)fclose(file);
    if (strstr(text, why) == NULL)
        fail_msg("not '%s' but: %s", why, text);
}

TEST(a_long_list_of_winners_is_fetched_whole)
{
    struct stat about;
    body_bytes = (size_t)40 << 20;
    assert_int_equal(run("cairnctl --node $NODE proof park"), 0);
    assert_int_equal(stat("out", &about), 0);
    assert_int_equal(about.st_size, body_bytes);
}

TEST(an_answer_beyond_the_limit_is_rejected_with_the_limit)
{
    body_bytes = CTL_BYTES_MAX + 1;
    assert_rejected("cairnctl --node $NODE hunts get park", "limit of 268435456 bytes");
}

TEST(cairnctl_rejects_too_many_files_and_too_long_a_token)
{
    assert_rejected("cairnctl --node $NODE verify $(seq 33)", "unexpected argument '33'");
    assert_rejected("list 2048 x >token; cairnctl --node $NODE --token-file token proof park",
                    "more than 4094 bytes");
}

TEST(the_relay_rejects_arguments_beyond_its_limits)
{
    if (run("command -v cairn-relay") != 0)
        skip();
    assert_rejected("cairn-relay --hunt park --from $(list 65 http://$NODE) --to nats://$NODE",
                    "more than 64 nodes");
    assert_rejected("cairn-relay --hunt park --from http://$NODE --to $(list 17 nats://$NODE)",
                    "more than 16 servers");
    assert_rejected("CAIRN_RELAY_SECRET=$(list 2049 x) "
                    "cairn-relay --hunt park --from http://$NODE --to nats://$NODE",
                    "longer than 4095 bytes");
}
