"""The conformance suite: one variant of a client, installed from its built package, against three real nodes.

    test_conformance.py node|browser|sync|asyncio|dotnet
"""

from clients import batching, failures, numbering, operations
from harness.cases import main

if __name__ == "__main__":
    main([case for module in (operations, numbering, batching, failures) for name, case in vars(module).items()
          if name.startswith("test_") and case])
