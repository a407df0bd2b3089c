"""What the simulations of 0.10.0 stored goes on as it did under that release."""

import csv
import json
import shutil
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
import torch
from conftest import HOME

from garrison.torch import run_client

pytestmark = pytest.mark.usefixtures("simulations")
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


def contents(folder):
    files = (file for file in folder.rglob("*") if file.is_file() and file.name != ".lock")
    return {file.relative_to(folder): file.read_bytes() for file in files}


def means(rows):
    return {
        (row["defence"], row["attack"], int(row["f"])): float(row["mean"])
        for row in rows
        if row["attack"] in ("none", "sign-flip")
    }


def test_a_comparison_is_queried_as_it_is(tmp_path):
    folder = shutil.copytree(STORED / "comparison", tmp_path / "comparison")
    query = [HOME / "bin/garrison", "sweep", "query", folder, "--as", "csv"]
    table = subprocess.run(query, capture_output=True, text=True, check=True).stdout
    released = json.loads((STORED / "comparison.scores").read_text())
    assert means(csv.DictReader(table.splitlines())) == means(released)
    assert contents(folder) == contents(STORED / "comparison")


@pytest.mark.long
def test_a_comparison_runs_again_and_keeps_the_earlier_results(tmp_path):
    folder = shutil.copytree(STORED / "comparison", tmp_path / "comparison")
    run_script("make_comparison.py", tmp_path, "comparison")
    for team in json.loads((STORED / "comparison/comparison.json").read_text())["teams"]:
        kept = contents(folder / team["folder"] / "earlier-1")
        assert contents(STORED / "comparison" / team["folder"]).items() <= kept.items()


def join_as_client(server, calls):
    """Returns the last state and the model of a client that counts its rounds in both."""

    def client(model, data, state):
        state["rounds"] = state.get("rounds", 0) + 1
        with torch.no_grad():
            model["own"] += state["rounds"]

    model = torch.nn.ParameterDict({"w": torch.zeros(()), "own": torch.zeros(())})
    server.task["held_tensors"] = [{"name": "own", "role": "LOCAL"}]
    server.calls = [calls]
    return run_client(server.site(model), model, None, client), model


def test_a_sites_client_goes_on_with_its_state_and_its_layer(server):
    join_as_client(server, [{"run": "b" * 32}, 0, "final"])
    shutil.copyfile(STORED / "client-state.safetensors", server.home / "client-state.safetensors")
    # Three rounds are stored, and the server asks for the last one again
    state, model = join_as_client(server, [{}, 2, 3, "final"])
    assert (state, model["own"].item()) == ({"rounds": 4}, 1 + 2 + 3 + 4)
