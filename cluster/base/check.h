/* cluster/base/check.h -- Assertions that stay on in every build.
 *
 * CHECK is for bugs only: a broken precondition or invariant. Input from a player, a peer or a disk
 * must never be able to fail a CHECK; such errors are reported as an `enum status`. */
#ifndef CAIRN_CLUSTER_BASE_CHECK_H
#define CAIRN_CLUSTER_BASE_CHECK_H

/* Prints the condition and its location to stderr, and aborts. */
[[noreturn]] void check_failed(const char *condition, const char *file, int line);

#define CHECK(condition) ((condition) ? (void)0 : check_failed(#condition, __FILE__, __LINE__))

/* Marks unreachable code, such as the default of a switch over an internal enum. */
#define UNREACHABLE() check_failed("unreachable", __FILE__, __LINE__)

#endif
