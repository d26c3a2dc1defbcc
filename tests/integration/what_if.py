"""Judging a node's hunt by another hunt file. Provides the fixtures `archive` and `node`."""

import os
from contextlib import ExitStack
from typing import Any

from harness import Node
from harness.cases import fixture
from integration.backups import back_up, replay


@fixture
def archive(folder: str) -> str:
    return folder


@fixture
def node(stack: ExitStack, archive: str) -> Node:
    return stack.enter_context(Node(config={"archive.directory": archive}))


def backup_of(node: Node, name: str) -> str:
    back_up(node, os.path.join(node.folder, name))
    return os.path.join(node.folder, name)


def judge(backup: str, hunt_file: str, *archives: str) -> Any:
    return replay(backup, *archives, "--hunt", hunt_file)


def write(node: Node, name: str, text: str) -> str:
    path = os.path.join(node.folder, name)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    return path
