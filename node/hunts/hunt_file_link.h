/* node/hunts/hunt_file_link.h -- The web addresses in a hunt file. Nodes never fetch them. */
#ifndef CAIRN_NODE_HUNTS_HUNT_FILE_LINK_H
#define CAIRN_NODE_HUNTS_HUNT_FILE_LINK_H

#include "node/hunts/hunt_file_section.h"

/* Copies an https URL as printable ASCII: the scheme and the host in lower case, and the rest
 * percent-encoded where needed. `ret_link` is unchanged if the key is absent or invalid. */
void section_get_link(const struct section *section, const char *key,
                      char ret_link[WEB_LINK_BYTES_MAX + 1]);

#endif
