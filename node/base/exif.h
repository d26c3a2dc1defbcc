/* node/base/exif.h -- Detection of EXIF data in a picture. Cameras and phones record there where a
 * photo was taken, which is often the hiding place. Thread-safe. */
#ifndef CAIRN_NODE_BASE_EXIF_H
#define CAIRN_NODE_BASE_EXIF_H

#include <stddef.h>

/* Returns true if a JPEG, PNG or WebP file has an EXIF block, or a location in XMP or IPTC. The
 * content may be malformed or of any other type. */
bool exif_present(const void *content, size_t size);

#endif
