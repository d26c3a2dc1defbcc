# The same under another allocator, which a sanitizer does not tolerate.
if(NOT CAIRN_SANITIZE)
    add_test(NAME unit_allocations_jemalloc
        COMMAND env LD_PRELOAD=libjemalloc.so.2 $<TARGET_FILE:unit_allocations> jemalloc)
    cairn_test_properties(unit_allocations_jemalloc unit 20)
endif()
cairn_unit_test(proxy cairn_node)
cairn_integration_test(tool_limits cairn_node)
if(TARGET cairn-relay)
    add_dependencies(integration_tool_limits cairn-relay)
endif()
