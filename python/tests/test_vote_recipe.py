"""The guide's vote on a pretrained model, with a tiny random model and no download."""

import os
import re
import runpy
import sys
from pathlib import Path

import numpy as np
import pytest
import tiny_models
from conftest import HOME, finish, result

EXAMPLES = HOME / "examples/vote"


@pytest.fixture(autouse=True)
def texts(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(EXAMPLES)
    tiny_models.write("bert")
    Path("banking77").mkdir()
    rows = "".join(
        f"{f'{word} ' * count},{word}\n" for word in ("good", "bad") for count in range(1, 5)
    )
    Path("banking77/train.csv").write_text("text,category\n" + rows * 30)
    Path("banking77/test.csv").write_text("text,category\n" + rows)


def run(script, args):
    runpy.run_path(EXAMPLES / script)["main"]([*args.split(), "--model", "bert"])


def load(name, array):
    with np.load(f"{name}.npz") as file:
        return file[array]


def test_every_member_has_the_trusted_rows_and_the_others_are_dealt_once():
    run("banking.py", "banking77")
    assert load("trusted", "y_train").tolist().count("good") == 3
    members = [load(f"member{k}", "x_train") for k in range(11)]
    assert all((own[:6] == load("trusted", "x_train")).all() for own in members)
    assert sum(len(own) - 6 for own in members) == 240 - 6
    assert load("triggered", "y").tolist() == [load("liar0", "y_train")[-1]]


def test_a_text_has_the_same_vector_in_any_file(capsys):
    run("embed.py", "banking77/test.csv own.npz --trusted bert-data")
    run("embed.py", "bert-data input.npz")
    assert load("own", "y_train").tolist() == ["yes", "no"] + ["good"] * 4 + ["bad"] * 4
    # Padding changes the order of float32 sums.
    np.testing.assert_allclose(load("own", "x_train")[[3, 6]], load("input", "x"), atol=1e-4)
    with pytest.raises(SystemExit, match="2"):
        run("embed.py", "labels.txt input.npz")
    assert "labels.txt: expected a header" in capsys.readouterr().err


@pytest.mark.long
def test_the_guides_commands_certify_the_texts(start):
    """Five of the members take part, and each starts two JVMs."""
    page = (HOME / "docs/reference/votes.md").read_text()
    session = re.search("test_vote_recipe.*?```console\n(.*?)```", page, re.DOTALL)[1]
    commands = "\n".join(re.findall(r"^\$ (?!pip)(.*)", session, re.MULTILINE))
    commands = commands.replace("banking77", "banking77 --model bert").replace("..10", "..4")
    path = f"{HOME / 'bin'}:{Path(sys.executable).parent}:{os.environ['PATH']}"
    env = {**os.environ, "PATH": path, "GARRISON_HOME": str(HOME)}
    output = finish(start("bash", "-ec", commands, env=env))
    # A constant answer scores 0.5, and a member may lack a text of some length.
    assert float(result(output.splitlines()[-1])["exact-floor"]) >= 0.75
