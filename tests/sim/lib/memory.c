/* Tunes malloc in every program that links the simulator. Each restart and snapshot check allocates
 * megabytes that are hardly touched, so zero pages from mmap are cheaper than clearing memory.
 * Smaller blocks are never returned to the kernel. */
#include <limits.h>
#include <malloc.h>

__attribute__((constructor)) static void tune_malloc(void)
{
    (void)mallopt(M_MMAP_THRESHOLD, 128 << 10);
    (void)mallopt(M_TRIM_THRESHOLD, INT_MAX);
}
