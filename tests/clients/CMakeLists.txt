foreach(variant IN ITEMS node sync)
    cairn_python_test(integration_clients_${variant} integration 240 clients/test_conformance.py ${variant}
        NEEDS cairnd)
endforeach()
foreach(variant IN ITEMS browser asyncio)
    cairn_python_test(integration_clients_${variant} integration 240 clients/test_conformance.py ${variant} --transport
        NEEDS cairnd)
endforeach()
foreach(variant IN ITEMS node browser sync asyncio)
    cairn_in_memory(integration_clients_${variant})
    cairn_python_test(integration_clients_${variant}_long integration 240 clients/test_conformance.py ${variant} --long
        NEEDS cairnd)
endforeach()
cairn_python_test(unit_clients_versions unit 20 clients/test_versions.py)
cairn_python_test(integration_clients_npm_package integration 240 clients/js/test_package.py)
cairn_python_test(integration_clients_python_package integration 120 clients/python/test_package.py)
cairn_python_test(integration_clients_python_runtime integration 120 clients/python/test_runtime.py NEEDS cairnd)
cairn_in_memory(integration_clients_npm_package integration_clients_python_package integration_clients_python_runtime)

# ./dev soak clients runs these, and installs the .NET SDK and workerd for them.
cairn_python_test(dotnet_conformance dotnet 300 clients/test_conformance.py dotnet --long NEEDS cairnd)
cairn_python_test(dotnet_library dotnet 300 clients/csharp/test_library.py)
cairn_python_test(dotnet_earlier_programs dotnet 600 clients/test_earlier_programs.py node sync asyncio dotnet
    NEEDS cairnd)
cairn_python_test(workerd_client workerd 120 clients/js/test_workers.py NEEDS cairnd)
