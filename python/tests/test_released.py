"""What the releases stored still opens."""

import json
import pickle
import shutil
import sys
from importlib.metadata import version
from importlib.util import find_spec

import numpy as np
import pytest
from conftest import HOME, finish
from fixed_token import fix_token
from safetensors.numpy import save_file

import garrison
from garrison import GarrisonError, Outcome, Site
from garrison._moved import MOVED
from garrison._sites.privacy.ledger import open_ledger
from garrison._sites.storage.home import Home

RELEASES = HOME / "python/tests/releases"
STORED_070 = HOME / "tools/src/test/resources/releases/1f7925a8"


def test_a_resumed_site_keeps_looking_ahead(federation, tmp_path):
    save_file({"w": np.zeros(70_000, "f4")}, tmp_path / "initial.safetensors")
    member = federation.invite("only")
    run = "--aggregator average --worker-momentum 0.5 --look-ahead always --nb-workers 1"
    for step in 1, 2:
        server = federation.listen(f"{run} --checkpoint-dir run --until-step {step}")
        site = Site(*member, max_wait=0)
        for round in site:
            round.send({"w": round.tensors["w"] + 8}, 0.5)
        assert "reset" not in finish(server)
    # Of each change, the look-ahead passes 3/4 and then 7/8
    np.testing.assert_allclose(site.tensors["w"], 6 + 7, rtol=1e-6)


@pytest.mark.parametrize("release", ["14c95fac", "7db08ac4", "1c6281ef"])
def test_a_released_run_of_tensors_resumes_with_its_momentum(release, federation, tmp_path):
    """The stored run has made two steps, with the same changes as here."""
    shutil.copytree(RELEASES / release / "tensors", tmp_path, dirs_exist_ok=True)
    member = federation.invite("only")
    fix_token(member[0], tmp_path / "fed")
    options = "--aggregator average --nb-workers 1 --worker-momentum 0.5 --checkpoint-dir run"
    server = federation.listen(f"{options} --until-step 3")
    site = Site(*member, max_wait=0)
    for round in site:
        round.send({name: tensor + 8 for name, tensor in round.tensors.items()}, 0.5)
    finish(server)
    np.testing.assert_equal(dict(site.tensors), {"w": [17] * 3, "frozen": [25] * 2, "count": 24})


@pytest.mark.parametrize(
    "file", sorted(HOME.glob("python/tests/releases/*.pickle")), ids=lambda f: f.stem
)
def test_pickled_rules_and_attacks_go_on_as_under_their_release(file):
    cases = pickle.loads(file.read_bytes())
    assert len(cases) >= 3
    for pickled, state, rows, expected in cases:
        one = pickle.loads(pickled)
        restored = one.state_dict()
        assert one(np.array(rows)).tolist() == expected
        names = {*state["memory"], *state.get("values", ())}
        if any(name.startswith("learnt/") for name in names):
            # What a search has learnt saves it trials, and need not change its result
            assert {*restored["memory"], *restored["values"]} == names
            assert restored["memory"].items() <= state["memory"].items()
            after = one.state_dict()
            assert any(restored[part] != after[part] for part in ("memory", "values"))
        else:
            assert one(np.array(rows)).tolist() != expected, "the case needs no state"
        one.load_state_dict(state)
        assert one(np.array(rows)).tolist() == expected


def test_the_package_has_the_version_under_which_it_is_installed():
    assert garrison.__version__ == version("garrison")


def test_every_earlier_name_of_a_module_leads_to_one():
    assert [name for name in MOVED.values() if not find_spec(name)] == []


@pytest.mark.quick("_bridge/rule.py-seed*", "_sites/round.py-*")
@pytest.mark.parametrize(
    "file, before, after, named",
    [
        ("flower.py", "def aggregate_fit(", "def other(", "aggregate_fit"),
        ("torch.py", "import save\n", "import save as other\n", "save"),
        ("_sites/model/torch_file.py", "    labels:", "    other:", "labels"),
        ("_bridge/rule.py", "def __call__(", "def other(", "Rule.__call__"),
        ("_bridge/rule.py", "seed: int", "other: int", "seed"),
        ("_bridge/served.py", "def state_dict(", "def other(", "state_dict"),
        ("_sites/site.py", "def tensors(", "def other(", "Site.tensors"),
        ("_sites/round.py", "def send(", "def other(", "Round.send"),
        ("keras/__init__.py", "load_weights", "other", "load_weights"),
    ],
)
def test_the_api_check_notices_a_removal(file, before, after, named, start, tmp_path):
    released = HOME / "python/src"
    source = shutil.copytree(released, tmp_path / "src") / "garrison" / file
    source.write_text(source.read_text().replace(before, after))
    check = start(sys.executable, HOME / ".ci/python_api.py", released, tmp_path / "src")
    assert named in finish(check, 1)


def test_a_ledger_of_0_4_0_keeps_its_unit_and_what_it_has_spent(tmp_path):
    shutil.copy(HOME / "python/tests/releases/49a17966/privacy.json", tmp_path)
    for spent in 100, 150:
        with open_ledger(tmp_path) as ledger:
            assert (ledger.account.unit, ledger.account.gradients) == ("patient", spent)
            assert ledger.charge(0.05, 1.75, 50)


def test_an_outcome_of_0_4_0_has_the_scores_that_it_printed():
    outcome = Outcome.read(HOME / "tools/src/test/resources/releases/49a17966/short")
    assert (outcome.step, round(outcome.scores["r2"], 4)) == (2, 0.5424)


@pytest.mark.parametrize("name", ["source", "ensemble"])
def test_an_outcome_of_0_7_0_has_its_findings_about_sources(name):
    outcome = Outcome.read(STORED_070 / name)
    assert (outcome.step, outcome.sources["suspects"]) == (2, ["C"])
    assert "C" in outcome.suspects
    assert sorted(source["name"] for source in outcome.sources["ranking"]) == list("ABCDEFGH")


def test_a_home_of_0_7_0_opens_and_keeps_its_format_under_a_budget(tmp_path):
    home = shutil.copytree(STORED_070 / "own-bias/a-home", tmp_path / "home")
    home.chmod(0o700)
    before = json.loads((home / "site.json").read_text())
    assert (before["format"], before.pop("sealed")) == (4, False)
    Home(home, "0" * 16).mark_budget()
    assert json.loads((home / "site.json").read_text()) == before | {"privacy-budget": True}


def test_saved_tensors_of_0_4_0_start_a_run_with_their_labels(federation):
    shutil.copy(HOME / "python/tests/releases/49a17966/initial.safetensors", federation.folder)
    member = federation.invite("a")
    server = federation.listen("--aggregator average --nb-workers 1 --max-step 1")
    with pytest.raises(GarrisonError, match="labels differ"):
        list(Site(*member, labels=["yes", "no"]))
    for one in (site := Site(*member, labels=["no", "yes"])):
        one.send({"w": one.tensors["w"] + 2}, 0.5)
    finish(server)
    assert site.tensors["w"].tolist() == [3, 4]


def test_saved_arrays_of_0_5_0_reach_a_site_in_their_order(federation):
    stored = HOME / "python/tests/releases/0532cd6c/ordered.safetensors"
    shutil.copy(stored, federation.folder / "initial.safetensors")
    member = federation.invite("a")
    server = federation.listen("--aggregator average --nb-workers 1 --max-step 1")
    for round in (site := Site(*member)):
        round.send({name: array + 2 for name, array in round.tensors.items()})
    finish(server)
    assert [(k, array.tolist()) for k, array in site.tensors.items()] == [("z", [3, 4]), ("a", [5])]
