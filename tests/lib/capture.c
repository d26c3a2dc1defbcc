#include "tests/lib/capture.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <unistd.h>

#include <cmocka.h>

void capture_begin(struct capture *capture)
{
    int ends[2];
    assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
    capture->out = ends[0];
    capture->stderr_fd = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
    assert_true(capture->stderr_fd >= 0);
    assert_int_equal(dup2(ends[1], STDERR_FILENO), STDERR_FILENO);
    (void)close(ends[1]);
}

void capture_end(struct capture *capture, char *text, size_t size)
{
    size_t used = 0;
    ssize_t got = 0;
    /* This closes the last write end, so the read reaches EOF. */
    assert_int_equal(dup2(capture->stderr_fd, STDERR_FILENO), STDERR_FILENO);
    (void)close(capture->stderr_fd);
    while ((got = read(capture->out, text + used, size - 1 - used)) > 0)
        used += (size_t)got;
    text[used] = '\0';
    (void)close(capture->out);
}
