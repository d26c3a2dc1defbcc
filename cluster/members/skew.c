#include "cluster/members/skew.h"

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

static bool is_beyond(const struct skew_sample *sample, int64_t bound_us, int sign)
{
    return sign > 0 ? sample->offset_us > bound_us : sample->offset_us < -bound_us;
}

/* Returns true if the sample exceeds the bound by more than its error. */
static bool is_certain(const struct skew_sample *sample, int64_t bound_us, int sign)
{
    if (!is_beyond(sample, bound_us, sign))
        return false;
    /* Cannot overflow: the offset is beyond the bound. */
    const uint64_t excess = sign > 0 ? (uint64_t)(sample->offset_us - bound_us)
                                     : (uint64_t)(-(sample->offset_us + bound_us));
    return excess > sample->error_us;
}

/* Returns true for a majority of the live members, or of a representative sample. */
static bool is_majority(const struct skew_view *view, uint32_t members)
{
    if (members > view->live / 2)
        return true;
    return view->count >= SKEW_SAMPLES && members > (view->count + 1) / 2;
}

static bool majority_out(const struct skew_view *view, int sign)
{
    uint32_t out = 0;
    for (uint32_t i = 0; i < view->count; i++)
        out += is_certain(&view->samples[i], SKEW_OUT_US, sign);
    return is_majority(view, out);
}

/* Returns true if most members are measured and no majority is off in the direction of `sign`. */
static bool is_quiet(const struct skew_view *view, int sign)
{
    uint32_t out = 0;
    for (uint32_t i = 0; i < view->count; i++)
        out += is_beyond(&view->samples[i], SKEW_BACK_US, sign);
    return is_majority(view, view->count + 1) && !is_majority(view, out);
}

static enum skew_verdict come_back(struct skew *skew, uint64_t now_us, const struct skew_view *view)
{
    /* If we are ahead, the others' offsets are negative. */
    if (!is_quiet(view, skew->verdict == SKEW_AHEAD ? -1 : 1)) {
        skew->quiet = false;
        return skew->verdict;
    }
    if (!skew->quiet) {
        skew->quiet = true;
        skew->quiet_since_us = now_us;
    }
    if (now_us - skew->quiet_since_us >= SKEW_QUIET_US)
        *skew = (struct skew){.verdict = SKEW_NONE};
    return skew->verdict;
}

enum skew_verdict skew_step(struct skew *skew, uint64_t now_us, const struct skew_view *view)
{
    CHECK(view->live > 0);
    CHECK(view->count <= MEMBERS_MAX);
    enum skew_verdict found = SKEW_NONE;
    if (majority_out(view, -1))
        found = SKEW_AHEAD;
    else if (majority_out(view, 1))
        found = SKEW_BEHIND;
    if (found == SKEW_NONE)
        return skew->verdict == SKEW_NONE ? SKEW_NONE : come_back(skew, now_us, view);
    *skew = (struct skew){.verdict = found};
    return found;
}

uint32_t skew_apart(const struct skew_view *view)
{
    uint32_t apart = 0;
    for (uint32_t i = 0; i < view->count; i++) {
        const struct skew_sample *sample = &view->samples[i];
        apart += is_certain(sample, SKEW_OUT_US, -1) || is_certain(sample, SKEW_OUT_US, 1);
    }
    return apart;
}

/* Returns the sample of this rank, with ties broken by index. Quadratic, but it runs once a second
 * and does not reorder the samples. */
static const struct skew_sample *sample_at(const struct skew_view *view, uint32_t rank)
{
    for (uint32_t i = 0; i < view->count; i++) {
        const int64_t offset_us = view->samples[i].offset_us;
        uint32_t smaller = 0;
        for (uint32_t j = 0; j < view->count; j++) {
            const int64_t other_us = view->samples[j].offset_us;
            smaller += other_us < offset_us || (other_us == offset_us && j < i);
        }
        if (smaller == rank)
            return &view->samples[i];
    }
    UNREACHABLE();
}

bool skew_median(const struct skew_view *view, struct skew_sample *ret_sample)
{
    CHECK(view->count <= MEMBERS_MAX);
    if (view->count == 0)
        return false;
    *ret_sample = *sample_at(view, (view->count - 1) / 2);
    return true;
}
