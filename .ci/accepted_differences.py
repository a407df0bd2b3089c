"""A pytest plugin for a release's own tests: those in accepted-differences.txt have to fail.

If today's test of the same name has the mark `quick`, only those cases and the listed ones run.
"""

import ast
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path

import pytest

RELEASE = Path(__file__).parents[1] / "release"


def rows(name: str, separator: str) -> list[list[str]]:
    lines = (RELEASE / name).read_text().splitlines()
    return [line.split(separator) for line in lines if line and not line.startswith("#")]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--release", help="the commit whose tests these are")


@cache
def quick_patterns(file_name: str, test: str) -> list[str]:
    """Returns the arguments of the mark `quick` on today's test. All cases match if it has none."""
    file = RELEASE.parent / "python/tests" / file_name
    for node in ast.parse(file.read_text()).body if file.is_file() else []:
        if isinstance(node, ast.FunctionDef) and node.name == test:
            for mark in node.decorator_list:
                if isinstance(mark, ast.Call) and ast.unparse(mark.func) == "pytest.mark.quick":
                    return [ast.literal_eval(pattern) for pattern in mark.args]
    return ["*"]


def is_quick(item: pytest.Item) -> bool:
    test, _, case = item.name.removesuffix("]").partition("[")
    return any(fnmatchcase(case, pattern) for pattern in quick_patterns(item.path.name, test))


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    version = dict(rows("releases.txt", " "))[config.getoption("release")]
    differences = rows("accepted-differences.txt", " | ")
    reasons = {case: reason for release, case, reason in differences if release == version}
    for item in items:
        case = f"{item.path.name}::{item.name}"
        if reason := reasons.get(case) or reasons.get(case.partition("[")[0]):
            # Such a test would fail only by its timeout
            hangs = reason.startswith("private: it waits for")
            item.add_marker(pytest.mark.xfail(reason=reason, strict=True, run=not hangs))
    deselect_further_cases(config, items)


def deselect_further_cases(config: pytest.Config, items: list[pytest.Item]) -> None:
    # A test whose cases have other ids today runs whole.
    matched = {item.nodeid.partition("[")[0] for item in items if is_quick(item)}
    further = [
        item
        for item in items
        if item.nodeid.partition("[")[0] in matched
        and not is_quick(item)
        and not item.get_closest_marker("xfail")
    ]
    config.hook.pytest_deselected(items=further)
    items[:] = [item for item in items if item not in further]
