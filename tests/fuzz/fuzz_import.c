/* Fuzz target for imports of any format. */
#include "tests/fuzz/import_invariants.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    uint8_t *bytes = fuzz_bytes(&input, SIZE_MAX, &size);
    check_import(import_read, (const char *)bytes, size);
    check_import(import_read_position, (const char *)bytes, size);
    free(bytes);
    return 0;
}
