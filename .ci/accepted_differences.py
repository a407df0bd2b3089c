"""A pytest plugin for a release's own tests: those in accepted-differences.txt have to fail.

It leaves out the tests that the next release, or today's tree, repeats. .ci/python unpacks the
releases side by side, each in a folder named after its commit.
"""

from pathlib import Path

import pytest
from repeated_tests import repeated_tests

RELEASE = Path(__file__).parents[1] / "release"
HAS_REPEATED = pytest.StashKey[bool]()


def rows(name: str, separator: str) -> list[list[str]]:
    lines = (RELEASE / name).read_text().splitlines()
    return [line.split(separator) for line in lines if line and not line.startswith("#")]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--release", help="the commit whose tests these are")


def deselect_repeated(config: pytest.Config, items: list[pytest.Item]) -> None:
    trees = [config.rootpath.with_name(commit) for commit, _ in rows("releases.txt", " ")]
    successor = [*trees, RELEASE.parent][trees.index(config.rootpath) + 1]
    files = {item.path.name for item in items}
    names = {file: repeated_tests(config.rootpath, successor, file) for file in files}
    repeated = [item for item in items if item.name.partition("[")[0] in names[item.path.name]]
    config.hook.pytest_deselected(items=repeated)
    items[:] = [item for item in items if item not in repeated]
    config.stash[HAS_REPEATED] = bool(repeated)


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    has_repeated = session.config.stash.get(HAS_REPEATED, False)
    if has_repeated and exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK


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
    deselect_repeated(config, items)
