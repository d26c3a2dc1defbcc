/* node/base/plural.h -- English plurals in messages: printf("%u player%s", COUNTED(count)). */
#ifndef CAIRN_NODE_BASE_PLURAL_H
#define CAIRN_NODE_BASE_PLURAL_H

#define PLURAL(count) ((count) == 1 ? "" : "s")

/* Two arguments: the count, which is evaluated twice, and the noun's ending. */
#define COUNTED(count) (count), PLURAL(count)

#endif
