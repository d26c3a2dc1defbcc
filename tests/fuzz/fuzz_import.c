/* Fuzz target for imports of any format. After a leading form feed, the first three lines are the
 * parameters `columns`, `key` and `header`. */
#include "tests/fuzz/import_invariants.h"

/* Returns the next line, which the caller frees, or NULL if it is empty. */
static char *take_line(struct fuzz_input *input)
{
    const uint8_t *feed = memchr(input->data, '\n', input->left);
    if (feed == NULL)
        return NULL;
    const size_t bytes = (size_t)(feed - input->data);
    char *line = bytes > 0 ? calloc(bytes + 1, 1) : NULL;
    if (line != NULL)
        memcpy(line, input->data, bytes);
    *input = (struct fuzz_input){feed + 1, input->left - bytes - 1};
    return line;
}

static void check_request(struct fuzz_input input)
{
    char *columns = take_line(&input), *key = take_line(&input), *header = take_line(&input);
    const struct plan_request request = {
        .columns = plan_check_columns(columns) == NULL ? columns : NULL,
        .key = plan_check_key(key) == NULL ? key : NULL,
        .has_header = header != NULL,
        .header = header != NULL ? (uint32_t)(strtoul(header, NULL, 10) % PLAN_HEADER_MAX) : 0};
    check_import_with(import_read, request, (const char *)input.data, input.left);
    free(columns);
    free(key);
    free(header);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    uint8_t *bytes = fuzz_bytes(&input, SIZE_MAX, &size);
    if (size > 0 && bytes[0] == '\f') {
        check_request((struct fuzz_input){bytes + 1, size - 1});
    } else {
        check_import(import_read, (const char *)bytes, size);
        check_import(import_read_position, (const char *)bytes, size);
    }
    free(bytes);
    return 0;
}
