/* Fuzz target for uploaded pictures: their type, their EXIF data, and their names. */
#include <strings.h>

#include "cluster/values/file.h"
#include "node/base/exif.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size), again[FILE_HASH_TEXT_BYTES];
    struct file_hash hash;
    CHECK(!exif_present(data, size) || file_type_of(data, size) != FILE_TYPE_NONE);
    if (file_hash_parse(&hash, text))
        CHECK(strcasecmp(file_hash_format(&hash, again), text) == 0);
    free(text);
    return 0;
}
