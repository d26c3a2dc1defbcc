/* Fuzz target for lists of teams. A refusal has a reason; otherwise each name is text on one line,
 * without spaces to collapse. */
#include "node/ctl/roster.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct roster roster;
    static const char *const columns[] = {NULL, NULL, "b", "Class"};
    const enum status status = roster_read(&roster, (const char *)data, size, columns[size % 4]);
    CHECK(status == STATUS_OK || (status == STATUS_INVALID && roster.refusal[0] != '\0'));
    for (size_t i = 0; i < json_array_size(roster.names); i++) {
        const char *name = json_string_value(json_array_get(roster.names, i));
        CHECK(name[0] != '\0' && name[0] != ' ' && name[strlen(name) - 1] != ' ');
        CHECK(strpbrk(name, "\t\n") == NULL && strstr(name, "  ") == NULL);
    }
    roster_fini(&roster);
    return 0;
}
