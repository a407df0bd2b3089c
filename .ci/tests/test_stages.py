import subprocess
import unittest
from pathlib import Path

CI = Path(__file__).resolve().parents[1]
STAGES = """
set -euo pipefail
. ./stages.sh
stage_bad() { (exit 3) | cat; echo unreachable; }
stage_good() { echo reached; }
run_stages "$@"
"""


def bash(*args):
    return subprocess.run(["bash", *args], cwd=CI, capture_output=True, text=True)


class StagesTest(unittest.TestCase):
    def test_a_failure_ends_its_stage_but_not_the_run(self):
        run = bash("-c", STAGES, "test", "", "bad", "good")
        self.assertEqual(1, run.returncode)
        self.assertNotIn("unreachable", run.stdout)
        self.assertRegex(
            run.stdout, r"\nbad +\d+:\d\d  FAILED with status 3\ngood .* passed\ntotal .* FAILED\n$"
        )

    def test_fail_fast_leaves_the_later_stages_out(self):
        run = bash("-c", STAGES, "test", "yes", "bad", "good")
        self.assertEqual(1, run.returncode)
        self.assertNotIn("reached", run.stdout)
        self.assertRegex(run.stdout, r"\ngood .* not run\n")

    def test_a_run_passes_if_its_stages_do(self):
        self.assertEqual(0, bash("-c", STAGES, "test", "", "good").returncode)

    def test_named_stages_keep_their_order(self):
        self.assertEqual("java site\n", bash("run", "--list", "site", "--all", "java").stdout)

    def test_the_full_tier_adds_to_the_gate(self):
        self.assertEqual(
            bash("run", "--list").stdout.split() + ["studies", "exports", "processors"],
            bash("run", "--list", "--all").stdout.split(),
        )

    def test_an_unknown_stage_is_refused(self):
        run = bash("run", "--list", "jav")
        self.assertEqual(2, run.returncode)
        self.assertRegex(run.stderr, 'java .* got "jav"')
