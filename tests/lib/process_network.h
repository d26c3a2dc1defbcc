/* tests/lib/process_network.h -- Network namespaces for nodes (process.h, `network`), so that a
 * test can control connectivity. They end with the test. Needs root and ip(8).
 *
 * A socket stays in the namespace in which it was created. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_NETWORK_H
#define CAIRN_TESTS_LIB_PROCESS_NETWORK_H

/* Creates a namespace with loopback up, and enters it. Returns -1 if that is not permitted. */
int network_new(void);

/* Enters a namespace, or fails the test. */
void network_enter(int network);

/* Runs ip(8) in the current namespace, with NULL-terminated arguments. */
bool network_run_ip(const char *const *arguments);
#define IP(...) network_run_ip((const char *const[]){__VA_ARGS__, NULL})

/* Text that names the namespace to ip(8), as in `netns TEXT`; valid until the next call. */
const char *network_name(int network);

#endif
