#include "node/base/log_writer.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/base/worker.h"

#define QUEUE_LINES 64

/* Far below the election timeout. */
#define WAIT_MS  20
#define FLUSH_MS 1000

static struct {
    struct worker worker;
    /* Guarded by the worker's mutex. */
    bool stalled;
    uint64_t queued, written, dropped;
    struct queued_line {
        size_t bytes;
        char text[LOG_LINE_BYTES];
    } lines[QUEUE_LINES];
} writer;

/* There is nowhere to report that the log cannot be written. */
static void write_line(const char *text, size_t bytes)
{
    while (bytes > 0) {
        const ssize_t written = write(STDERR_FILENO, text, bytes);
        if (written > 0) {
            text += written;
            bytes -= (size_t)written;
        } else if (written < 0 && errno == EAGAIN) {
            /* Another process has made the shared descriptor non-blocking. */
            (void)poll(&(struct pollfd){.fd = STDERR_FILENO, .events = POLLOUT}, 1, -1);
        } else if (written == 0 || errno != EINTR) {
            return;
        }
    }
}

static void run(void *context)
{
    (void)context;
    worker_lock(&writer.worker);
    while (!writer.worker.ending) {
        if (writer.written == writer.queued) {
            writer.stalled = false;
            worker_notify(&writer.worker);
            worker_sleep(&writer.worker);
            continue;
        }
        const struct queued_line *line = &writer.lines[writer.written % QUEUE_LINES];
        worker_unlock(&writer.worker);
        write_line(line->text, line->bytes);
        worker_lock(&writer.worker);
        writer.written++;
    }
    worker_unlock(&writer.worker);
}

void log_writer_start(void)
{
    struct stat about;
    if (fstat(STDERR_FILENO, &about) != 0 || S_ISREG(about.st_mode))
        return;
    worker_init(&writer.worker);
    if (worker_start(&writer.worker, "cairn-stderr", run, NULL) != STATUS_OK)
        worker_fini(&writer.worker);
}

/* Returns false on timeout. Requires the mutex. */
static bool await_written(uint32_t ms)
{
    const uint64_t until_ms = clock_monotonic_ms() + ms;
    while (writer.written < writer.queued) {
        const uint64_t now_ms = clock_monotonic_ms();
        if (now_ms >= until_ms)
            return false;
        worker_await_ms(&writer.worker, (uint32_t)(until_ms - now_ms));
    }
    return true;
}

bool log_writer_put(const char *text, size_t bytes)
{
    if (!writer.worker.running) {
        write_line(text, bytes);
        return true;
    }
    worker_lock(&writer.worker);
    const bool fits = writer.queued - writer.written < QUEUE_LINES;
    if (fits) {
        struct queued_line *line = &writer.lines[writer.queued++ % QUEUE_LINES];
        memcpy(line->text, text, bytes);
        line->bytes = bytes;
        worker_wake(&writer.worker);
        writer.stalled = writer.stalled || !await_written(WAIT_MS);
    } else {
        writer.dropped++;
    }
    worker_unlock(&writer.worker);
    return fits;
}

void log_writer_flush(void)
{
    if (!writer.worker.running)
        return;
    worker_lock(&writer.worker);
    (void)await_written(FLUSH_MS);
    worker_unlock(&writer.worker);
}

uint64_t log_writer_dropped(void)
{
    if (!writer.worker.running)
        return 0;
    worker_lock(&writer.worker);
    const uint64_t dropped = writer.dropped;
    worker_unlock(&writer.worker);
    return dropped;
}
