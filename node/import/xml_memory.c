#include "node/import/xml_memory.h"

#include <malloc.h>
#include <stdlib.h>

/* expat passes no context to its allocator. */
static thread_local size_t used_bytes;

static void *resize(void *block, size_t bytes)
{
    const size_t others = used_bytes - malloc_usable_size(block);
    if (bytes > XML_MEMORY_BYTES_MAX || others + bytes > XML_MEMORY_BYTES_MAX)
        return NULL;
    void *resized = realloc(block, bytes > 0 ? bytes : 1);
    if (resized != NULL)
        used_bytes = others + malloc_usable_size(resized);
    return resized;
}

static void *allocate(size_t bytes)
{
    return resize(NULL, bytes);
}

static void release(void *block)
{
    used_bytes -= malloc_usable_size(block);
    free(block);
}

const XML_Memory_Handling_Suite xml_memory = {allocate, resize, release};
