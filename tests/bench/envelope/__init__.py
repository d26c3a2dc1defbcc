"""The benchmark of the documented limits: see __main__.py."""
