import subprocess
import tempfile
import unittest
from pathlib import Path

CHECK = Path(__file__).resolve().parents[1] / "vocabulary.py"


class VocabularyTest(unittest.TestCase):
    def setUp(self):
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.clone / "Old.java").write_text("int MOST_ROWS = 1;\n")
        self.git("init", "-q")
        self.git("add", ".")
        self.baseline = self.git("write-tree").strip()

    def git(self, *args):
        return subprocess.check_output(["git", *args], cwd=self.clone, text=True)

    def check(self, text):
        (self.clone / "New.java").write_text(text)
        run = subprocess.run([CHECK, self.baseline], cwd=self.clone, capture_output=True, text=True)
        return run.returncode, run.stderr

    def test_private_words_are_refused_with_their_line(self):
        for text in [
            "int MOST_CELLS =\n 2;",
            "_LEAST_SHARE: float = 0.5",
            "FEWEST_ROWS=3",
            "rows.map(one -> 1)",
            "rows.sort((one, other) -> 1)",
            "/** Counts. One\n * thread. */",
            "List<String> doubts() {",
            "void main(String[] words) {",
        ]:
            with self.subTest(text):
                status, message = self.check("\n" + text)
                self.assertEqual(1, status)
                self.assertRegex(message, r"\ANew.java:2: .*\n\Z")
            # Only the first case is untracked.
            self.git("add", ".")

    def test_older_files_and_their_names_stay_allowed(self):
        self.git("mv", "Old.java", "Moved.java")
        text = """
            int MAX_ROWS = Old.MOST_ROWS, LEAST_SQUARES = 1;
            if (MOST_ROWS == 1) return tables.map(none -> none.doubts());
            @Override public List<String> doubts() {}
            """
        self.assertEqual((0, ""), self.check(text))

    def test_a_rewritten_file_in_another_module_is_still_an_older_one(self):
        (self.clone / "a/src").mkdir(parents=True)
        self.git("mv", "Old.java", "a/src")
        self.baseline = self.git("write-tree").strip()
        self.git("mv", "a", "b")
        (self.clone / "b/src/Old.java").write_text("long LEAST_CELLS = 2;\n")
        self.assertEqual((0, ""), self.check(""))
