#!/usr/bin/env python3
"""Runs compare beside a stand-in for Flower. This tests the script, and not Flower's interface."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

STAND_IN = """
import time

def aggregate(given):
    assert [layers[0].shape for layers, weight in given] == [(500,)] * 7
    # Floats in the wrong byte order have all sizes
    assert all(0.01 < layers[0].std() < 100 for layers, weight in given)
    time.sleep(0.02)

def aggregate_median(given):
    raise MemoryError

def aggregate_trimmed_avg(given, share):
    assert int(share * len(given)) == 2

def aggregate_krum(given, f, kept):
    assert (f, kept) == (2, 3)
"""


class CompareTest(unittest.TestCase):
    def test_each_rule_has_a_time_or_says_why_not(self):
        with tempfile.TemporaryDirectory() as folder:
            strategy = Path(folder, "flwr/server/strategy")
            strategy.mkdir(parents=True)
            Path(folder, "flwr/__init__.py").touch()
            Path(strategy, "aggregate.py").write_text(STAND_IN)
            # Python takes a module that is None for missing, so real libraries stay out
            Path(folder, "sitecustomize.py").write_text(
                "import sys\nsys.modules.update(byzfl=None, byzpy=None, torch=None)\n"
            )
            done = subprocess.run(
                [sys.executable, Path(__file__).with_name("compare"), "--n=7", "--f=2", "--d=500", "--turns=1"],
                env={**os.environ, "PYTHONPATH": folder},
                capture_output=True,
                text=True,
                timeout=900,
            )
        self.assertEqual(0, done.returncode, done.stderr)
        self.assertIn("byzfl is not installed", done.stderr)
        rows = [line.split("|") for line in done.stdout.splitlines() if line.startswith("| ")]
        cells = {row[1].strip(): row[3].strip() for row in rows[1:]}
        self.assertEqual({"average", "median", "trimmed-mean", "multi-krum", "nnm"}, cells.keys())
        for rule in ["average", "trimmed-mean", "multi-krum"]:
            self.assertRegex(cells[rule], r"^[\d.]+ \([\d.]+x, threads: \d+\)$")
        self.assertGreaterEqual(float(cells["average"].split()[0]), 20)
        self.assertEqual("failed", cells["median"])
        self.assertEqual("-", cells["nnm"])


if __name__ == "__main__":
    unittest.main()
