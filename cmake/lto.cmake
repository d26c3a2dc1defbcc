# Link-time optimisation, for a release build with GCC. A claim passes through a few hundred small functions of many
# files, which GCC then sees as one program.
#
# A program that is declared with LTO links NAME_lto in place of each library NAME. These copies hold only GCC's
# intermediate code, so ./dev up generates machine code once, when it links. Tests and the other programs link the
# libraries themselves, which is quick.

# ar needs GCC's plugin to index intermediate code.
execute_process(COMMAND "${CMAKE_C_COMPILER}" -print-prog-name=lto-wrapper OUTPUT_VARIABLE wrapper)
cmake_path(REPLACE_FILENAME wrapper liblto_plugin.so OUTPUT_VARIABLE plugin)
foreach(language IN ITEMS C CXX) # a C library that links a C++ one is archived as C++
    set(CMAKE_${language}_ARCHIVE_CREATE "<CMAKE_AR> qcs --plugin \"${plugin}\" <TARGET> <OBJECTS>")
    set(CMAKE_${language}_ARCHIVE_FINISH "")
endforeach()

# Compiles a target with LTO, and makes it link the copies of its libraries.
function(cairn_use_lto target)
    target_compile_options(${target} PRIVATE -flto=auto)
    get_target_property(links ${target} LINK_LIBRARIES)
    get_property(libraries GLOBAL PROPERTY CAIRN_LTO_LIBRARIES)
    set_target_properties(${target} PROPERTIES LINK_LIBRARIES "")
    foreach(link IN LISTS links)
        if(link IN_LIST libraries)
            cairn_lto_copy(${link})
            string(APPEND link _lto)
        endif()
        target_link_libraries(${target} PUBLIC ${link})
    endforeach()
endfunction()

function(cairn_lto_copy library)
    if(TARGET ${library}_lto)
        return()
    endif()
    add_library(${library}_lto STATIC EXCLUDE_FROM_ALL)
    foreach(property IN ITEMS SOURCES COMPILE_DEFINITIONS LINK_LIBRARIES)
        get_property(value TARGET ${library} PROPERTY ${property})
        set_property(TARGET ${library}_lto PROPERTY ${property} "${value}")
    endforeach()
    get_target_property(sources ${library} SOURCES)
    foreach(source IN LISTS sources)
        get_property(value SOURCE "${source}" TARGET_DIRECTORY ${library} PROPERTY COMPILE_DEFINITIONS)
        set_property(SOURCE "${source}" PROPERTY COMPILE_DEFINITIONS "${value}")
    endforeach()
    set_target_properties(${library}_lto PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
    cairn_use_lto(${library}_lto)
endfunction()

function(cairn_lto_programs)
    get_property(programs GLOBAL PROPERTY CAIRN_LTO_PROGRAMS)
    foreach(program IN LISTS programs)
        cairn_use_lto(${program})
        target_link_options(${program} PRIVATE -flto=auto -fstack-protector-strong -fstack-clash-protection)
        if(CAIRN_CACHE)
            # GCC keeps the machine code of each partition there, as ccache keeps objects.
            set(cache "${CAIRN_CACHE}/lto/${compiler_digest}/${program}")
            file(MAKE_DIRECTORY "${cache}")
            target_link_options(${program} PRIVATE "-flto-incremental=${cache}" -flto-incremental-cache-size=256)
            # The key includes the working folder, so all checkouts give it the same name.
            set(launcher env PWD=/proc/self/cwd)
            set_target_properties(${program} PROPERTIES
                C_LINKER_LAUNCHER "${launcher}" CXX_LINKER_LAUNCHER "${launcher}")
        endif()
    endforeach()
endfunction()

cmake_language(DEFER CALL cairn_lto_programs)
