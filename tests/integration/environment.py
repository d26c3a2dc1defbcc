"""Nodes and tools that are configured by environment variables alone."""

import base64
import os

from harness import Node, run

KEY = base64.b64encode(os.urandom(32)).decode()


def assert_has_no_secret(text):
    assert "sesame" not in text and KEY not in text and "PRIVATE KEY" not in text, text


def run_with(environment, program, *words, code=0):
    """Returns both outputs, which must have no secret."""
    done = run(program, *words, environment=environment, code=code)
    assert_has_no_secret(done.stdout + done.stderr)
    return done.stdout + done.stderr


def node_with(environment):
    node = Node()
    node.environment, node.command = environment, lambda: [node.program]
    return node
