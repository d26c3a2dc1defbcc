/* tests/fuzz/fuzz.h -- Helpers shared by the fuzz targets.
 *
 * A target is one file, fuzz_NAME.c, that defines LLVMFuzzerTestOneInput, and one line of
 * tests/fuzz/CMakeLists.txt. Besides not crashing on any input, it CHECKs invariants: decoded
 * values round-trip, canonical encodings are unique, and limits hold. With the `fuzz` preset
 * libFuzzer generates the inputs. In every other build replay.c runs the seeds and past findings as
 * regression tests.
 *
 * Seeds: tests/fuzz/corpus/NAME (text inputs and past failures), and what seeds.c generates for
 * binary formats. Optional dictionary: tests/fuzz/NAME.dict. */
#ifndef CAIRN_TESTS_FUZZ_FUZZ_H
#define CAIRN_TESTS_FUZZ_FUZZ_H

#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Returns a zero-terminated copy of the input, which the caller frees. */
static inline char *fuzz_text(const uint8_t *data, size_t size)
{
    char *text = calloc(size + 1, 1);
    CHECK(text != NULL);
    if (size > 0)
        memcpy(text, data, size);
    return text;
}

/* Reads numbers from the front of the input; zeros once it is exhausted. */
struct fuzz_input {
    const uint8_t *data;
    size_t left;
};

static inline uint8_t fuzz_u8(struct fuzz_input *input)
{
    if (input->left == 0)
        return 0;
    input->left--;
    return *input->data++;
}

static inline uint16_t fuzz_u16(struct fuzz_input *input)
{
    const uint8_t low = fuzz_u8(input);
    return (uint16_t)(low | fuzz_u8(input) << 8);
}

static inline uint64_t fuzz_u64(struct fuzz_input *input)
{
    uint64_t value = 0;
    for (unsigned i = 0; i < 8; i++)
        value |= (uint64_t)fuzz_u8(input) << (8 * i);
    return value;
}

/* Copies up to `wanted` bytes into a heap block of exactly that size, so that a sanitizer detects
 * overreads. The caller frees it; never NULL. */
static inline uint8_t *fuzz_bytes(struct fuzz_input *input, size_t wanted, size_t *ret_bytes)
{
    const size_t bytes = wanted < input->left ? wanted : input->left;
    uint8_t *copy = malloc(bytes > 0 ? bytes : 1);
    CHECK(copy != NULL);
    if (bytes > 0)
        memcpy(copy, input->data, bytes);
    input->data += bytes;
    input->left -= bytes;
    *ret_bytes = bytes;
    return copy;
}

#endif
