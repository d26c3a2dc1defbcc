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

static inline uint64_t fuzz_number(struct fuzz_input *input, size_t bytes)
{
    uint64_t value = 0;
    for (size_t i = 0; i < bytes && input->left > 0; i++, input->left--)
        value |= (uint64_t)*input->data++ << (8 * i);
    return value;
}

/* Compilers order two reads in one initialiser, argument list or expression as they like, and a
 * seed then misses its path. The increment makes clang reject such reads (-Wunsequenced). */
[[maybe_unused]] static unsigned fuzz_reads;
#define fuzz_u8(input)  (fuzz_reads++, (uint8_t)fuzz_number(input, 1))
#define fuzz_u16(input) (fuzz_reads++, (uint16_t)fuzz_number(input, 2))
#define fuzz_u64(input) (fuzz_reads++, fuzz_number(input, 8))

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
