#include "node/store/store_env.h"

#include <algorithm>
#include <cerrno>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include <fcntl.h>
#include <sys/vfs.h>

#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/utilities/object_registry.h>

extern "C" {
#include "node/store/write_budget.h"
}

struct store_env {
    std::unique_ptr<rocksdb::Env> env;
};

namespace
{

using rocksdb::FSWritableFile;
using rocksdb::IODebugContext;
using rocksdb::IOOptions;
using rocksdb::IOStatus;
using rocksdb::Slice;

/* A table that is handed to the disk portion by portion. */
class paced_table final : public rocksdb::FSWritableFileOwnerWrapper
{
  public:
    paced_table(std::unique_ptr<FSWritableFile> file, write_budget *shared)
        : FSWritableFileOwnerWrapper(std::move(file)), budget(shared)
    {
    }

    IOStatus Append(const Slice &data, const IOOptions &options, IODebugContext *debug) override
    {
        IOStatus status = target()->Append(data, options, debug);
        written += data.size();
        /* Flushes have a high priority. So has a compaction's file if writes were stalled when it
         * was opened; until the next file, only the budget's floor for a backlog helps. */
        const auto priority = GetIOPriority();
        const bool urgent = priority == rocksdb::Env::IO_HIGH || priority == rocksdb::Env::IO_USER;
        for (; status.ok() && written - started >= portion; started += portion) {
            write_budget_acquire(budget, portion, urgent);
            status = target()->RangeSync(started, portion, options, debug);
        }
        return status;
    }

    IOStatus Append(const Slice &data, const IOOptions &options,
                    const rocksdb::DataVerificationInfo & /* unused */,
                    IODebugContext *debug) override
    {
        return Append(data, options, debug);
    }

  private:
    static constexpr uint64_t portion = WRITE_BUDGET_PORTION_BYTES;
    write_budget *budget;
    uint64_t written = 0, started = 0;
};

/* Mirrors RocksDB's own test. Where it fails, a strict RangeSync() would be a whole fdatasync. */
bool has_range_sync(const std::string &file)
{
    constexpr long zfs_magic = 0x2fc12fc1;
    struct statfs about = {};
    const std::string directory = file.substr(0, file.rfind('/') + 1) + ".";
    if (statfs(directory.c_str(), &about) == 0 && about.f_type == zfs_magic)
        return false;
    return sync_file_range(-1, 0, 0, 0) == 0 || errno != ENOSYS;
}

class paced_file_system final : public rocksdb::FileSystemWrapper
{
  public:
    explicit paced_file_system(write_budget *shared)
        : FileSystemWrapper(FileSystem::Default()), budget(shared)
    {
    }

    const char *Name() const override
    {
        return "CairnPacedFileSystem";
    }

    IOStatus NewWritableFile(const std::string &name, const rocksdb::FileOptions &options,
                             std::unique_ptr<FSWritableFile> *ret_file,
                             IODebugContext *debug) override
    {
        constexpr std::string_view ending = ".sst";
        if (name.size() < ending.size() || name.substr(name.size() - ending.size()) != ending)
            return target()->NewWritableFile(name, options, ret_file, debug);
        rocksdb::FileOptions strict = options;
        strict.strict_bytes_per_sync = has_range_sync(name); /* waits for the portion before */
        IOStatus status = target()->NewWritableFile(name, strict, ret_file, debug);
        if (status.ok())
            *ret_file = std::make_unique<paced_table>(std::move(*ret_file), budget);
        return status;
    }

  private:
    write_budget *budget;
};

/* An option string is the C API's only way to another environment. It names a factory, which
 * returns the one that this thread is setting. */
thread_local rocksdb::Env *env_to_set;

void register_factory()
{
    rocksdb::ObjectLibrary::Default()->AddFactory<rocksdb::Env>(
        "CairnEnv", [](const std::string &, std::unique_ptr<rocksdb::Env> *, std::string *) {
            return std::exchange(env_to_set, nullptr);
        });
}

} // namespace

store_env *store_env_new(rocksdb_options_t *options, write_budget *budget, char **ret_message)
{
    static std::once_flag registered;
    std::call_once(registered, register_factory);
    auto made = std::make_unique<store_env>();
    made->env = rocksdb::NewCompositeEnv(std::make_shared<paced_file_system>(budget));
    env_to_set = made->env.get();
    rocksdb_get_options_from_string(options, "env=CairnEnv", options, ret_message);
    return *ret_message == nullptr ? made.release() : nullptr;
}

void store_env_free(store_env *env)
{
    delete env;
}
