/* Fuzz target for text folding and typed codes. Folding accepts exactly UTF-8, is idempotent, and
 * keeps within its bounds. A text and its folded form are the same code. */
#include "cluster/hunt/definition.h"
#include "cluster/hunt/fold.h"
#include "proto/typed_code.h"
#include "tests/fuzz/fuzz.h"

static bool is_utf8(const char *text, size_t bytes)
{
    return utf8_prefix(text, bytes) == bytes;
}

/* Returns no code if the text is rejected. */
static struct code read_code(const char *text, size_t bytes)
{
    struct code code = {""}, strict;
    struct code_fault fault;
    if (typed_code_read(&code, text, bytes, &fault) == STATUS_OK)
        CHECK(code_set(&strict, code.text, strlen(code.text)) == STATUS_OK);
    else
        CHECK(!code_given(&code) && is_utf8(fault.text, strlen(fault.text)));
    return code;
}

static void check_folded(const char *folded, size_t bytes, const struct code *code)
{
    char *again = malloc(bytes > 0 ? bytes : 1);
    size_t again_bytes = 0;
    CHECK(again != NULL);
    CHECK(fold(again, bytes, &again_bytes, folded, bytes) == STATUS_OK);
    CHECK(again_bytes == bytes && memcmp(again, folded, bytes) == 0);
    CHECK(bytes == 0 || fold(again, bytes - 1, &again_bytes, folded, bytes) == STATUS_TOO_LARGE);
    free(again);
    const struct code same = read_code(folded, bytes);
    CHECK(memcmp(&same, code, sizeof same) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const char *text = (const char *)data;
    const struct code code = read_code(text, size);
    char *folded = malloc(size > 0 ? size * FOLD_GROWTH_MAX : 1);
    size_t bytes = 0;
    CHECK(folded != NULL);
    const enum status status = fold(folded, size * FOLD_GROWTH_MAX, &bytes, text, size);
    CHECK(status == (is_utf8(text, size) ? STATUS_OK : STATUS_INVALID));
    if (status == STATUS_OK)
        check_folded(folded, bytes, &code);
    else
        CHECK(!code_given(&code));
    free(folded);
    return 0;
}
