"""What the simulations of 0.10.0 stored goes on as it did under that release."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import numpy as np

RELEASES = Path(__file__).parent / "releases"
STORED = RELEASES / "1c6281ef"


def run_script(name, folder, *arguments):
    """Returns the JSON in the last line that one of the fixtures' scripts prints."""
    command = [sys.executable, "-c", (RELEASES / name).read_text(), *arguments]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout.splitlines()[-1])


def test_clients_resume_with_their_states_attributes_and_layers(tmp_path):
    shutil.copytree(STORED / "clients", tmp_path / "run")
    found = run_script("make_clients.py", tmp_path, "run", "8")
    assert json.loads((tmp_path / "run/run.json").read_text())["first-step"] == 3
    released = json.loads((STORED / "clients.resumed").read_text())
    # Adam magnifies the last bits of the processor; one of its steps moves a weight by up to 0.1
    for part in "body", "heads":
        np.testing.assert_allclose(found[part], released[part], atol=1e-4)
