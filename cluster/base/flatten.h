/* cluster/base/flatten.h -- Forced inlining, for the few functions that a profile shows need it. */
#ifndef CAIRN_CLUSTER_BASE_FLATTEN_H
#define CAIRN_CLUSTER_BASE_FLATTEN_H

/* Inlines all callees, so that constant sizes eliminate unused branches and library calls. */
#define FLATTEN __attribute__((flatten))

#endif
