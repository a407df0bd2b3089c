#!/usr/bin/env python3
"""reported_counts.py LOG: checks that the log of mvn -B verify shows the tests that ran.

Run it in the root of a clone whose XML reports all come from that build.
"""

import re
import sys
from collections import Counter
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

TOTAL = re.compile(r"Tests run: (\d+), Failures: (\d+), Errors: (\d+), Skipped: (\d+)$", re.M)


class Counts(NamedTuple):
    run: int
    failures: int
    errors: int
    skipped: int


def count_reports(folder: Path) -> Counts:
    tags = Counter(
        element.tag
        for report in folder.glob("TEST-*.xml")
        for element in ElementTree.parse(report).iter()
    )
    return Counts(tags["testcase"], tags["failure"], tags["error"], tags["skipped"])


def check(log: str) -> list[str]:
    """Prints each module's counts, and returns the problems."""
    problems = []
    if re.search(r"No tests to run|Tests run: 0,.*Skipped: 0$", log, re.M):
        problems.append("the log says that a module has no tests")
    # A parallel build mixes the modules' lines, so totals are matched by their numbers
    totals = [Counts(*map(int, numbers)) for numbers in TOTAL.findall(log)]
    for tests in sorted(Path().glob("*/src/test/java")):
        module = Path(tests.parts[0])
        folders = sorted(module.glob("target/*-reports"), reverse=True)
        if not folders:
            problems.append(f"{module} has tests, but no reports")
        if any(tests.rglob("*IT.java")) and module / "target/failsafe-reports" not in folders:
            problems.append(f"{module} has a class named *IT, but does not declare failsafe")
        for folder in folders:
            counts = count_reports(folder)
            print(f"{folder}: {counts.run} tests, {counts.skipped} skipped")
            if counts in totals:
                totals.remove(counts)
            else:
                problems.append(f"the log lacks the total of {folder}: {counts}")
    return problems + [f"no reports add up to the log's {counts}" for counts in totals]


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit("\n".join(check(Path(sys.argv[1]).read_text(errors="replace"))) or 0)
