/* tests/lib/capture.h -- Capture of this process's stderr, such as log lines.
 *
 * The output goes into a pipe, so it is limited to 64 KB. Any error fails the calling test. */
#ifndef CAIRN_TESTS_LIB_CAPTURE_H
#define CAIRN_TESTS_LIB_CAPTURE_H

#include <stddef.h>

struct capture {
    int stderr_fd; /* the original stderr */
    int out;       /* the pipe's read end */
};

void capture_begin(struct capture *capture);

/* Restores stderr, and copies up to `size` - 1 bytes of output into `text`, NUL-terminated. */
void capture_end(struct capture *capture, char *text, size_t size);

#endif
