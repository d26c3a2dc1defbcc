#include "node/replay/against_program.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/check.h"

#define END_MS  5000 /* time to exit by itself after its output ends */
#define TERM_MS 2000 /* time to exit after SIGTERM */

/* --- Starting and stopping -------------------------------------------------------------------- */

/* Runs in the child. It inherits only stderr, and dies if the parent is killed. */
[[noreturn]] static void become(const char *command, int input, int output, pid_t parent)
{
    const struct sigaction usual = {.sa_handler = SIG_DFL};
    (void)sigaction(SIGPIPE, &usual, NULL);
    if (dup2(input, STDIN_FILENO) >= 0 && dup2(output, STDOUT_FILENO) >= 0 &&
        close_range(STDERR_FILENO + 1, ~0U, 0) == 0 && prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 &&
        getppid() == parent)
        (void)execl("/bin/sh", "sh", "-c", command, (char *)NULL);
    _exit(127);
}

static void close_end(int *fd)
{
    if (*fd >= 0)
        (void)close(*fd);
    *fd = -1;
}

enum status against_program_open(struct against_program *program, const char *command)
{
    int to[2] = {-1, -1}, from[2] = {-1, -1};
    program->pid = 0;
    program->input = program->output = -1;
    program->last = false;
    program->to_used = program->from_first = program->from_used = 0;
    const pid_t parent = getpid();
    const bool piped = pipe2(to, O_CLOEXEC) == 0 && pipe2(from, O_CLOEXEC) == 0 &&
                       fcntl(to[1], F_SETFL, O_NONBLOCK) == 0 &&
                       fcntl(from[0], F_SETFL, O_NONBLOCK) == 0;
    const pid_t pid = piped ? fork() : -1;
    if (pid == 0)
        become(command, to[0], from[1], parent);
    const int error = errno;
    close_end(&to[0]);
    close_end(&from[1]);
    if (pid < 0) {
        close_end(&to[1]);
        close_end(&from[0]);
        errno = error;
        return STATUS_IO;
    }
    const struct sigaction ignored = {.sa_handler = SIG_IGN};
    (void)sigaction(SIGPIPE, &ignored, &program->sigpipe);
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
    program->pid = pid;
    program->input = to[1];
    program->output = from[0];
    return STATUS_OK;
}

/* Returns true if the process exits within `wait_ms`. */
static bool has_ended(int process, int wait_ms)
{
    struct pollfd end = {.fd = process, .events = POLLIN};
    int ready;
    do {
        ready = poll(&end, 1, wait_ms);
    } while (ready < 0 && errno == EINTR);
    return ready > 0;
}

/* Returns false if we may not signal it, as with a command under sudo. */
static bool end_process(pid_t pid)
{
    int process = pidfd_open(pid, 0);
    bool ended = kill(pid, SIGTERM) == 0;
    if (ended && !has_ended(process, TERM_MS))
        ended = kill(pid, SIGKILL) == 0;
    close_end(&process);
    return ended;
}

static int reap(pid_t pid)
{
    int how = 0;
    while (waitpid(pid, &how, 0) < 0 && errno == EINTR)
        continue;
    return how;
}

/* Returns a child's pid, or 0 if there is none or the kernel does not list them. */
static pid_t find_child(void)
{
    char text[24] = "";
    FILE *list = fopen("/proc/thread-self/children", "re");
    if (list == NULL)
        return 0;
    const bool found = fgets(text, sizeof text, list) != NULL;
    (void)fclose(list);
    return found ? (pid_t)strtol(text, NULL, 10) : 0;
}

/* Terminates the pipeline members that the shell left behind. */
static void end_rest(void)
{
    pid_t pid;
    while ((pid = find_child()) > 0 && end_process(pid))
        (void)reap(pid);
}

int against_program_close(struct against_program *program)
{
    if (program->pid == 0)
        return 0;
    const bool quiet = program->output < 0;
    close_end(&program->input);
    close_end(&program->output);
    int process = pidfd_open(program->pid, 0);
    const bool by_itself = quiet && has_ended(process, END_MS);
    close_end(&process);
    if (!by_itself)
        (void)end_process(program->pid);
    const int how = reap(program->pid);
    if (!by_itself)
        end_rest();
    (void)prctl(PR_SET_CHILD_SUBREAPER, 0);
    program->pid = 0;
    (void)sigaction(SIGPIPE, &program->sigpipe, NULL);
    return by_itself ? how : 0;
}

/* --- Input ------------------------------------------------------------------------------------ */

void against_program_put(struct against_program *program, const char *line, size_t bytes)
{
    CHECK(against_program_has_capacity(program, bytes));
    memcpy(program->to + program->to_used, line, bytes);
    program->to_used += bytes;
}

void against_program_finish(struct against_program *program)
{
    program->last = true;
    if (program->to_used == 0)
        close_end(&program->input);
}

/* A program that has closed its stdin may still answer the lines it has read. */
static void write_some(struct against_program *program)
{
    const ssize_t written = write(program->input, program->to, program->to_used);
    if (written < 0 && (errno == EAGAIN || errno == EINTR))
        return;
    if (written < 0) {
        close_end(&program->input);
        return;
    }
    program->to_used -= (size_t)written;
    memmove(program->to, program->to + written, program->to_used);
    if (program->last && program->to_used == 0)
        close_end(&program->input);
}

/* --- Output ----------------------------------------------------------------------------------- */

static void read_some(struct against_program *program)
{
    memmove(program->from, program->from + program->from_first, program->from_used);
    program->from_first = 0;
    const ssize_t bytes = read(program->output, program->from + program->from_used,
                               PROGRAM_CAPACITY - program->from_used);
    if (bytes > 0)
        program->from_used += (size_t)bytes;
    else if (bytes == 0 || (errno != EAGAIN && errno != EINTR))
        close_end(&program->output);
}

bool against_program_wait(struct against_program *program, int wait_ms)
{
    struct pollfd ends[2] = {
        {.fd = program->to_used > 0 ? program->input : -1, .events = POLLOUT},
        {.fd = program->output, .events = POLLIN},
    };
    const int ready = poll(ends, 2, wait_ms);
    if (ready <= 0)
        return ready < 0;
    if (ends[0].revents != 0)
        write_some(program);
    if (ends[1].revents != 0)
        read_some(program);
    return true;
}

enum program_news against_program_read(struct against_program *program, char **ret_line,
                                       size_t *ret_bytes)
{
    char *line = program->from + program->from_first;
    const size_t used = program->from_used;
    char *end = memchr(line, '\n', used);
    const size_t bytes = end != NULL ? (size_t)(end - line) : used;
    *ret_line = line;
    *ret_bytes = bytes;
    if (bytes >= PROGRAM_LINE_MAX) {
        line[PROGRAM_LINE_MAX - 1] = '\0';
        return PROGRAM_LONG;
    }
    if (end == NULL && program->output >= 0)
        return PROGRAM_QUIET;
    if (end == NULL && used == 0)
        return PROGRAM_ENDED;
    /* The last line may lack its line feed. */
    line[bytes] = '\0';
    const size_t consumed = end != NULL ? bytes + 1 : bytes;
    program->from_first += consumed;
    program->from_used -= consumed;
    return PROGRAM_LINE;
}
