# Optimising code with these sanitizers takes four fifths of its compile time, and tests spend little time here.
if(CAIRN_SANITIZE STREQUAL "address,undefined")
    add_compile_options(-O0)
endif()

# Everything that cairnd does beside the core. The folders of the first group add their sources to it.
cairn_library(cairn_node SYSTEM
    LINKS cairn_proto cairn_site PkgConfig::JANSSON PkgConfig::ROCKSDB PkgConfig::LIBEVENT
          PkgConfig::OPENSSL PkgConfig::YAML PkgConfig::UTF8PROC PkgConfig::ZLIB http_parser nng::nng
          csv PkgConfig::CURL PkgConfig::EXPAT PkgConfig::LIBZIP Threads::Threads m)

add_subdirectory(base)
add_subdirectory(hunts)
add_subdirectory(import)
add_subdirectory(http)
add_subdirectory(store)
add_subdirectory(peers)
add_subdirectory(config)
add_subdirectory(turn)
add_subdirectory(photos)
add_subdirectory(recover)
add_subdirectory(backup)
add_subdirectory(feed)
add_subdirectory(routes)

cairn_program(cairnd LTO LINKS cairn_node cairn_option SOURCES arguments.c config_warnings.c main.c serve.c)

# The other programs.
add_subdirectory(ctl)
add_subdirectory(replay)
add_subdirectory(relay)
