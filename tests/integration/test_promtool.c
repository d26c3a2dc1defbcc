/* Validates /metrics with promtool, from build/tools or the PATH. Skipped without it, but ./dev
 * test always provides it. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/exit_code.h"
#include "tests/lib/process.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_load.h"
#include "tests/lib/test.h"

#define COMMAND_BYTES 1024

static char tool[COMMAND_BYTES / 2];

/* Returns false if promtool is not found. */
static bool find_tool(void)
{
    const char *source = getenv("CAIRN_SOURCE");
    (void)snprintf(tool, sizeof tool, "%s/build/tools/promtool", source != NULL ? source : ".");
    if (access(tool, X_OK) == 0)
        return true;
    (void)snprintf(tool, sizeof tool, "promtool");
    return system("command -v promtool >/dev/null") == 0;
}

TEST(promtool_accepts_the_metrics_page)
{
    static struct process process;
    struct link link;
    link_init(&link);
    process_init(&process);
    process_start(&process);
    load_put_hunt(&process);
    const struct answer answer = http_exchange(&link, process.port, "GET", "/metrics", "");
    assert_int_equal(answer.status, 200);
    char command[COMMAND_BYTES];
    (void)snprintf(command, sizeof command, "'%s' check metrics >&2", tool);
    FILE *promtool = popen(command, "w");
    assert_non_null(promtool);
    assert_int_equal(fwrite(answer.body, 1, answer.bytes, promtool), answer.bytes);
    const int status = pclose(promtool);
    link_fini(&link);
    process_fini(&process);
    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), 0);
}

int main(void)
{
    if (!find_tool()) {
        (void)puts("promtool is not installed");
        return EXIT_SKIPPED;
    }
    return test_run();
}
