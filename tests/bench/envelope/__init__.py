"""The benchmark of the documented limits: see __main__.py."""

import guarded  # noqa: F401  # makes the chaos rig importable
