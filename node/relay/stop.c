#include "node/relay/stop.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "cluster/base/check.h"

static volatile sig_atomic_t requested;
static int descriptor = -1;

static void on_signal(int number)
{
    (void)number;
    const int before = errno;
    const uint64_t one = 1;
    requested = 1;
    if (write(descriptor, &one, sizeof one) == (ssize_t)sizeof one)
        (void)alarm(STOP_S);
    errno = before;
}

/* The next run finds the interrupted operation either done or not done, and resumes accordingly. */
static void break_off(int number)
{
    (void)number;
    _exit(0);
}

enum status stop_setup(void)
{
    static const int numbers[] = {SIGTERM, SIGINT};
    struct sigaction action;
    memset(&action, 0, sizeof action);
    descriptor = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (descriptor < 0)
        return STATUS_IO;
    action.sa_flags = SA_RESTART;
    action.sa_handler = break_off;
    if (sigaction(SIGALRM, &action, NULL) != 0)
        return STATUS_IO;
    action.sa_handler = on_signal;
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        if (sigaction(numbers[i], &action, NULL) != 0)
            return STATUS_IO;
    }
    action.sa_handler = SIG_IGN;
    return sigaction(SIGPIPE, &action, NULL) == 0 ? STATUS_OK : STATUS_IO;
}

bool stop_requested(void)
{
    return requested != 0;
}

int stop_descriptor(void)
{
    return descriptor;
}

void stop_wait(uint64_t ms)
{
    struct pollfd wait = {.fd = descriptor, .events = POLLIN};
    CHECK(ms <= INT32_MAX);
    (void)poll(&wait, 1, (int)ms);
}
