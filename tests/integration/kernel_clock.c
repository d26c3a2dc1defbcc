/* tests/integration/kernel_clock.c -- Preloaded library that makes the kernel's clock status
 * independent of the machine: synchronised exactly while the file $CAIRN_SYNCHRONISED exists. */
#include <stdlib.h>
#include <sys/timex.h>
#include <unistd.h>

__attribute__((visibility("default"))) int adjtimex(struct timex *timex)
{
    const char *path = getenv("CAIRN_SYNCHRONISED");
    const int synchronised = path != NULL && access(path, F_OK) == 0;
    *timex = (struct timex){.status = synchronised ? 0 : STA_UNSYNC, .maxerror = 50000};
    return synchronised ? TIME_OK : TIME_ERROR;
}
