"""A release's test is left out only if nothing that it depends on has changed."""

import runpy
import tempfile
import unittest
from pathlib import Path

repeated_tests = runpy.run_path(Path(__file__).parents[1] / "repeated_tests.py")["repeated_tests"]

MODULE = "python/tests/test_it.py"
FILES = {
    MODULE: """from helper import train
LIMIT = 1
def check(): return True
def test_a(): assert train() and check()
def test_b(): assert read("docs/page.md", "Main.java")
""",
    "python/tests/conftest.py": "",
    "python/tests/helper.py": "import inner",
    "python/tests/inner.py": "run(HOME / 'examples' / app, 'python')",
    "python/tests/Main.java": "",
    "examples/app/data.csv": "",
    "docs/page.md": "",
    "docs/other.md": "",
}
BOTH = {"test_a", "test_b"}


def repeated_after(changed, text):
    with tempfile.TemporaryDirectory() as folder:
        old, new = Path(folder, "old"), Path(folder, "new")
        for tree, files in (old, FILES), (new, FILES | {changed: text}):
            for name, content in files.items():
                (tree / name).parent.mkdir(parents=True, exist_ok=True)
                if content is not None:
                    (tree / name).write_text(content)
        return repeated_tests(old, new, "test_it.py")


class RepeatedTestsTest(unittest.TestCase):
    def test_a_changed_or_removed_file_keeps_the_tests_that_use_it(self):
        expected = {
            "docs/other.md": BOTH,
            "docs/page.md": {"test_a"},
            "python/tests/Main.java": {"test_a"},
        }
        for name in FILES:
            for text in "changed", None:
                with self.subTest(name=name, text=text):
                    self.assertEqual(expected.get(name, set()), repeated_after(name, text))

    def test_changed_code_keeps_the_tests_that_it_can_affect(self):
        for before, after, expected in [
            ("LIMIT", "import os\ndef added(): pass\ndef test_c(): added()\nLIMIT", BOTH),
            (" and check()", "", {"test_b"}),
            ("def test_a", "@skip\ndef test_a", {"test_b"}),
            ("= 1", "= 2", set()),
            ("True", "False", set()),
            ("from helper", "from moved", set()),
            ("LIMIT", "pytestmark = skip\nLIMIT", set()),
            ("LIMIT", "@fixture(autouse=True)\ndef patch(): pass\nLIMIT", set()),
            ("LIMIT", "def setup_module(): pass\nLIMIT", set()),
        ]:
            with self.subTest(after=after):
                text = FILES[MODULE].replace(before, after)
                self.assertEqual(expected, repeated_after(MODULE, text))
