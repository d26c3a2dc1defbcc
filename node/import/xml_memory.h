/* node/import/xml_memory.h -- A bounded allocator for expat, which keeps every open element and
 * every distinct name: a few MiB of them would otherwise take hundreds. The limit applies to each
 * thread. */
#ifndef CAIRN_NODE_IMPORT_XML_MEMORY_H
#define CAIRN_NODE_IMPORT_XML_MEMORY_H

#include <expat.h>

#define XML_MEMORY_BYTES_MAX ((size_t)32 << 20)

extern const XML_Memory_Handling_Suite xml_memory;

#endif
