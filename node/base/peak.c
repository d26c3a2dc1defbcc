#include "node/base/peak.h"

#define SLOTS (PEAK_SECONDS + 1)

void peak_add(struct peak *peak, uint64_t value, uint64_t now_us)
{
    const uint64_t second = now_us / 1000000;
    struct peak_slot *slot = &peak->slots[second % SLOTS];
    if (slot->second != second || slot->value < value)
        *slot = (struct peak_slot){.second = second, .value = value};
}

uint64_t peak_read(const struct peak *peak, uint64_t now_us)
{
    uint64_t highest = 0;
    for (int i = 0; i < SLOTS; i++) {
        const struct peak_slot *slot = &peak->slots[i];
        if (slot->second + PEAK_SECONDS >= now_us / 1000000 && slot->value > highest)
            highest = slot->value;
    }
    return highest;
}
