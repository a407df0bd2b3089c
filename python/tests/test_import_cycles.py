"""The package's modules import each other in one direction."""

import ast
from graphlib import TopologicalSorter
from importlib.util import resolve_name
from pathlib import Path

import garrison

ROOT = Path(garrison.__file__).parent


def name_of(file):
    parts = file.relative_to(ROOT.parent).with_suffix("").parts
    return ".".join(parts).removesuffix(".__init__")


def imports_of(file, modules):
    """Includes the imports inside functions and those that only type checkers follow."""
    package = ".".join(file.parent.relative_to(ROOT.parent).parts)
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            source = resolve_name("." * node.level + (node.module or ""), package)
            for alias in node.names:
                submodule = f"{source}.{alias.name}"
                yield submodule if submodule in modules else source


def test_no_module_imports_itself_through_others():
    modules = {name_of(file): file for file in ROOT.rglob("*.py")}
    graph = {name: modules.keys() & imports_of(file, modules) for name, file in modules.items()}
    # The sorter's CycleError names the modules of a cycle.
    order = list(TopologicalSorter(graph).static_order())
    assert order.index("garrison._errors") < order.index("garrison.torch")
