/* node/store/store_env.h -- The environment through which RocksDB writes its tables within the
 * node's budget (write_budget.h). The C API offers only a fixed rate limit, which cannot be shared,
 * and which paces the writes to the page cache but not those to the disk. */
#ifndef CAIRN_NODE_STORE_STORE_ENV_H
#define CAIRN_NODE_STORE_STORE_ENV_H

#include <rocksdb/c.h>

#ifdef __cplusplus
extern "C" {
#endif

struct store_env;
struct write_budget;

/* Sets a new environment in `options`. It must outlive the database, and `budget` must outlive it.
 * It uses the default environment's threads. Returns NULL with RocksDB's *ret_message on failure.
 */
struct store_env *store_env_new(rocksdb_options_t *options, struct write_budget *budget,
                                char **ret_message);
void store_env_free(struct store_env *env);

#ifdef __cplusplus
}
#endif

#endif
