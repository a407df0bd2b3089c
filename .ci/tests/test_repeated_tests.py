"""A release's test is left out only if the next tree has all of it."""

import runpy
import tempfile
import unittest
from pathlib import Path

SCRIPT = runpy.run_path(Path(__file__).parents[1] / "repeated_tests.py")

MODULE, HELPER = "python/tests/test_it.py", "python/tests/helper.py"
FILES = {
    MODULE: """from conftest import start
from garrison import Rule, Site
from helper import train
LIMIT = 1
def check(): return LIMIT
@fixture
def folder(): return make("one")
@fixture
def site(folder): return Site(folder)
def test_a(): assert train() and check() and Rule("median")
def test_b(site): assert start("docs/page.md")
def test_c(): assert build(".ci/released", LIMIT)
""",
    HELPER: """import inner
def train(): return inner.run()
def unused(): pass
""",
    "python/tests/inner.py": "def run(): return open('examples/app')",
    "python/tests/conftest.py": "def start(): pass",
    "examples/app/main.py": "print(1)",
    "docs/page.md": "Prose.\n```python\nfit()\n```\n",
}


def unrepeated_after(name, before, after):
    """Returns the last letters of the tests that run. If `after` is None, the file is deleted."""
    assert before in FILES[name]
    changed = None if after is None else FILES[name].replace(before, after)
    with tempfile.TemporaryDirectory() as folder:
        old, new = Path(folder, "old"), Path(folder, "new")
        for tree, files in (old, FILES), (new, FILES | {name: changed}):
            for path, text in files.items():
                (tree / path).parent.mkdir(parents=True, exist_ok=True)
                if text is not None:
                    (tree / path).write_text(text)
        return "".join(test[-1] for test in SCRIPT["unrepeated_tests"](old, new, "test_it.py"))


class RepeatedTestsTest(unittest.TestCase):
    def test_a_change_keeps_the_tests_that_use_the_changed_code(self):
        for name, before, after, expected in [
            (MODULE, "", None, "ab"),
            (MODULE, "test_a", "test_renamed", "a"),
            (MODULE, '"median"', '"median", f=1', "a"),
            (MODULE, "def test_a", "@skip\ndef test_a", "a"),
            (MODULE, "= 1", "= 2", "a"),
            (MODULE, "from garrison import", "from garrison.moved import", "ab"),
            (MODULE, "Site(folder)", "Site(home=folder)", "b"),
            (HELPER, "inner.run()", "inner.run(2)", "a"),
            (HELPER, "", None, "a"),
            ("python/tests/inner.py", "open", "read", "a"),
            ("examples/app/main.py", "1", "2", "a"),
            ("docs/page.md", "fit()", "train()", "b"),
            ("docs/page.md", "", None, "b"),
        ]:
            with self.subTest(name=name, after=after):
                self.assertEqual(expected, unrepeated_after(name, before, after))

    def test_marks_prose_additions_and_setup_do_not_count(self):
        for name, before, after in [
            (MODULE, "def test_a", "@pytest.mark.long\n@pytest.mark.quick('x')\ndef test_a"),
            (MODULE, "LIMIT = 1", "import os\ndef test_new(): pass\nLIMIT = 1  # A comment"),
            (MODULE, '"one"', '"two"'),
            (HELPER, "pass", "return 1"),
            ("python/tests/conftest.py", "pass", "return 1"),
            ("docs/page.md", "Prose.", "Other prose.\n```console\n$ new\n```"),
        ]:
            with self.subTest(name=name, after=after):
                self.assertEqual("", unrepeated_after(name, before, after))
