"""The example that goes from an own rule and attack to a paper's table and figure."""

import csv
import runpy
import shutil
import statistics
import subprocess
import sys
from pathlib import Path

import pytest
from conftest import HOME

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("simulations")]
SOURCE = (HOME / "examples/pytorch/paper.py").read_text("utf-8")


def write_script(source=SOURCE):
    Path("paper.py").write_text(source.replace("max_step=60", "max_step=4"), "utf-8")


def test_the_figure_shows_the_kept_runs_and_an_edit_repeats_only_the_rules():
    assert len(SOURCE.splitlines()) < 60
    write_script()
    found = runpy.run_path("paper.py")["found"]
    assert "FlipHead" in found.latex and "python" not in found.latex and r"$\tau$" in found.latex
    spec = "python-attack,name:FlipHead"
    run = "ours", spec, 4
    ends = [r["accuracy"] for r in found.history if (r["defence"], r["attack"], r["step"]) == run]
    drawn = csv.reader(Path("curves.csv").read_text("utf-8").splitlines())
    (band,) = (row[3:] for row in drawn if row[:3] == ["FlipHead", "ours", "4"])
    # The file has four decimals
    expected = pytest.approx([statistics.mean(ends), statistics.stdev(ends)], abs=1e-4)
    assert len(ends) == 3 and list(map(float, band)) == expected
    notes = [row for row in found.read_notes() if row["attack"] == spec]
    assert len(notes) == 3 * 4 * 9 and sum(row["byzantine"] for row in notes) == 3 * 4 * 2
    assert found.plot("distance.svg", metric="note:distance,workers:byzantine").exists()

    write_script(SOURCE.replace("len(rows) - f]", "len(rows) - 2 * f]"))
    said = subprocess.run([sys.executable, "paper.py"], capture_output=True, text=True, check=True)
    assert said.stderr.count("were made: nearest_mean; keeping them") == 1
    assert said.stderr.count("all 9 runs are there already") == 2
    assert Path("table.tex").read_text("utf-8") != found.latex


@pytest.mark.skipif(not shutil.which("pdflatex"), reason="needs pdflatex")
def test_the_page_compiles():
    write_script(SOURCE.replace("seeds=3", "seeds=2"))
    runpy.run_path("paper.py")
    command = ["pdflatex", "-interaction=nonstopmode", "paper.tex"]
    done = subprocess.run(command, capture_output=True, errors="replace", check=False)
    assert done.returncode == 0 and "Overfull" not in done.stdout, done.stdout
