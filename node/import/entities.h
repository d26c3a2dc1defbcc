/* node/import/entities.h -- HTML character references, which quizzes from the web contain. In an
 * answer, their semicolons would separate a list. No I/O. */
#ifndef CAIRN_NODE_IMPORT_ENTITIES_H
#define CAIRN_NODE_IMPORT_ENTITIES_H

/* Replaces the numeric references, the five of XML and &nbsp; in place. */
void entities_decode(char *text);

/* Returns true if the text may have another, such as &eacute;, but not for "R&D;research". */
bool entities_remain(const char *text);

#endif
