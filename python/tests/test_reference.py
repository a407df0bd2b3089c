import re
import subprocess
import sys

from conftest import HOME

import garrison
from garrison import _formats


def test_the_reference_page_is_current():
    page = subprocess.check_output([sys.executable, HOME / ".ci/python_reference.py"], text=True)
    remedy = "run: python3 .ci/python_reference.py > docs/python-reference.md"
    assert (HOME / "docs/python-reference.md").read_text() == page, remedy
    assert all(f"### {name}\n" in page for name in garrison.__all__)


def test_the_format_numbers_are_those_of_java():
    """Before you raise one in _formats.py, teach its readers the new contents."""
    source = (HOME / "core/src/main/java/dev/garrison/core/files/StoredFormat.java").read_text()
    java = dict(re.findall(r"^  ([A-Z_]+)\((\d+)\)", source, re.MULTILINE))
    python = {name: number for name, number in vars(_formats).items() if name.isupper()}
    assert python == {name: int(java[name]) for name in python}
