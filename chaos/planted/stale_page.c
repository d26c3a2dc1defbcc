/* Planted bug: the collector of photos trusts the stamp of its last page, although an earlier page
 * may be stale and lack a row. No run can provoke such a page, so this is linked into the
 * collector's unit test, which must then fail. */
#include "node/photos/collector_pass.h"

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names. */
bool __real_collector_pass_add(struct collector_pass *pass, const struct list_answer *page);
bool __wrap_collector_pass_add(struct collector_pass *pass, const struct list_answer *page);

bool __wrap_collector_pass_add(struct collector_pass *pass, const struct list_answer *page)
{
    const bool added = __real_collector_pass_add(pass, page);
    pass->applied = page->applied;
    return added;
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
