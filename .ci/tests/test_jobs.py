"""jobs.sh runs every job, and reports each failure."""

import subprocess
import tempfile
import unittest
from pathlib import Path

JOBS = Path(__file__).parents[1] / "jobs.sh"


def run(script):
    with tempfile.TemporaryDirectory() as folder:
        program = f'set -euo pipefail; work=$PWD; . "{JOBS}"\n{script}\nwait_for_jobs; report_jobs'
        return subprocess.run(
            ["bash", "-c", program], cwd=folder, capture_output=True, text=True, timeout=300
        )


class JobsTest(unittest.TestCase):
    def test_a_failure_ends_only_its_own_job(self):
        ended = run("""
            fails() { false; echo "went on"; }
            job fails
            for k in 1 2 3 4 5; do job printf 'output %s\\n' $k; done""")
        self.assertEqual((1, "FAILED: fails\n"), (ended.returncode, ended.stderr))
        self.assertNotIn("went on", ended.stdout)
        for k in range(1, 6):
            self.assertIn(f"\noutput {k}\n", ended.stdout)

    def test_jobs_run_side_by_side(self):
        ended = run("mkfifo pipe; job cat pipe; job sh -c 'echo $((6 * 7)) >pipe'")
        self.assertEqual(0, ended.returncode)
        self.assertIn("--- cat pipe\n42\n", ended.stdout)
