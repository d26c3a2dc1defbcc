"""The conformance suite: one variant of a client, installed from its built package, against real nodes.

    test_conformance.py node|browser|sync|asyncio|dotnet [--transport | --long]

--transport omits the cases of numbering and batching. It is for a variant that shares that code with another.
--long has more players in the case with random faults.
"""

from clients import batching, failures, numbering, operations
from harness.cases import ARGUMENTS, main

if __name__ == "__main__":
    modules = (operations, failures) if "--transport" in ARGUMENTS else (operations, numbering, batching, failures)
    main([case for module in modules for name, case in vars(module).items() if name.startswith("test_") and case])
