#include "node/store/store_fill.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#define SECTOR_BYTES 512
#define SECTORS      (STORE_FILL_BYTES / SECTOR_BYTES)
/* The file is extended when less fill is left than one write under high load needs. */
#define LEFT_MIN (STORE_FILL_BYTES / 4)
/* RocksDB's framing overhead per record; more if the record spans blocks. */
#define FRAMING_BYTES 7
/* A shorter match at the end of a sector may be a coincidence. */
#define EQUAL_MIN 4

/* The pattern contains neither a zero nor `d`, the last byte of a write's marker, so the fill
 * starts exactly where the last write ends. */
#define WORD       "not written yet."
#define WORD_BYTES 16
#define FOUR_WORDS WORD WORD WORD WORD
#define SECTOR                                                                                     \
    FOUR_WORDS FOUR_WORDS FOUR_WORDS FOUR_WORDS FOUR_WORDS FOUR_WORDS FOUR_WORDS FOUR_WORDS
static_assert(sizeof WORD - 1 == WORD_BYTES && sizeof SECTOR - 1 == SECTOR_BYTES,
              "a fill byte depends only on its offset in the sector");

/* Returns one sector of fill, as it appears at offset `at`. */
static const char *fill_at(size_t at)
{
    static const char words[] = SECTOR WORD;
    return words + at % WORD_BYTES;
}

static size_t without_fill(const uint8_t *data, size_t size)
{
    while (size >= SECTOR_BYTES &&
           memcmp(data + size - SECTOR_BYTES, fill_at(size), SECTOR_BYTES) == 0)
        size -= SECTOR_BYTES;
    while (size > 0 && data[size - 1] == (uint8_t)*fill_at(size - 1))
        size--;
    return size;
}

size_t store_fill_begin(const uint8_t *data, size_t size)
{
    for (;;) {
        size_t zeros = size;
        while (zeros > 0 && data[zeros - 1] == 0)
            zeros--;
        const size_t begin = without_fill(data, zeros);
        if (begin == zeros)
            return size;
        size = begin;
    }
}

size_t store_fill_sectors(const uint8_t *data, size_t size)
{
    const size_t begin = store_fill_begin(data, size);
    const size_t end = (begin + SECTOR_BYTES - 1) / SECTOR_BYTES * SECTOR_BYTES;
    return end < size ? end : size;
}

size_t store_fill_rest(const uint8_t *data, size_t at, size_t size)
{
    const size_t left = SECTOR_BYTES - at % SECTOR_BYTES;
    return at + left <= size && memcmp(data + at, fill_at(at), left) == 0 ? left : 0;
}

bool store_fill_between(const uint8_t *data, size_t at, size_t size)
{
    for (; at < size; at += SECTOR_BYTES - at % SECTOR_BYTES) {
        if (store_fill_rest(data, at, size) >= EQUAL_MIN)
            return true;
    }
    return false;
}

/* Returns the number of the newest log file, the one that RocksDB writes to; 0 if none. */
static uint64_t newest_log(const char *path)
{
    uint64_t newest = 0;
    const struct dirent *entry = NULL;
    DIR *directory = opendir(path);
    if (directory == NULL)
        return 0;
    while ((entry = readdir(directory)) != NULL) {
        char *rest = NULL;
        const uint64_t number = strtoull(entry->d_name, &rest, 10);
        if (rest != entry->d_name && strcmp(rest, ".log") == 0 && number > newest)
            newest = number;
    }
    (void)closedir(directory);
    return newest;
}

/* Appends one step of fill. Nothing else writes to the file until the next log write. */
static bool extend(int fd)
{
    struct iovec sectors[SECTORS];
    struct stat about;
    if (fstat(fd, &about) != 0)
        return false;
    char *words = (char *)(uintptr_t)fill_at((size_t)about.st_size); /* pwritev only reads it */
    for (size_t i = 0; i < SECTORS; i++)
        sectors[i] = (struct iovec){.iov_base = words, .iov_len = SECTOR_BYTES};
    return pwritev(fd, sectors, SECTORS, about.st_size) == STORE_FILL_BYTES;
}

static bool extend_log(const char *path, uint64_t log)
{
    char name[PATH_MAX];
    const int length = snprintf(name, sizeof name, "%s/%06" PRIu64 ".log", path, log);
    if (length < 0 || (size_t)length >= sizeof name)
        return false;
    const int fd = open(name, O_WRONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    const bool extended = extend(fd);
    (void)close(fd);
    return extended;
}

void store_fill_wrote(struct store_fill *fill, const char *path, uint64_t version, size_t bytes)
{
    const size_t used = bytes + bytes / 1024 + FRAMING_BYTES;
    fill->left -= used < fill->left ? used : fill->left;
    if (fill->left >= LEFT_MIN && version == fill->version)
        return;
    const uint64_t log = newest_log(path);
    if (log != fill->log)
        fill->left = 0;
    fill->version = version;
    if (fill->left >= LEFT_MIN)
        return;
    /* A failed step counts too, which delays the retry. The retry then counts from zero. */
    fill->left += STORE_FILL_BYTES;
    fill->log = extend_log(path, log) ? log : 0;
}
