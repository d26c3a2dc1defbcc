/* node/base/exit_code.h -- Exit codes, in addition to EXIT_SUCCESS and EXIT_FAILURE.
 * docs/troubleshoot.md says what to do about each. */
#ifndef CAIRN_NODE_BASE_EXIT_CODE_H
#define CAIRN_NODE_BASE_EXIT_CODE_H

#include <stdlib.h>

#define EXIT_USAGE         2
#define EXIT_DISK          74 /* EX_IOERR of sysexits.h */
#define EXIT_RESTART       75 /* EX_TEMPFAIL: restart immediately */
#define EXIT_CONFIGURATION 78 /* EX_CONFIG */

#endif
