/* node/base/sanitized.h -- Detection of sanitizer builds, whose allocator retains freed memory and
 * must not be interposed. gcc and clang signal them differently. */
#ifndef CAIRN_NODE_BASE_SANITIZED_H
#define CAIRN_NODE_BASE_SANITIZED_H

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define SANITIZED 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define SANITIZED 1
#endif
#endif
#ifndef SANITIZED
#define SANITIZED 0
#endif

#endif
