"""A stored result is reused only if the code and the values that made it are unchanged."""

import re
import sys
import types

import pytest
import torch
from test_simulation import SETS, TEST, flat, net
from torch.nn.functional import cross_entropy

from garrison import redteam, simulate
from garrison._bridge.fingerprints import settings_hash
from garrison._simulations.reach import Reach

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")

SCRIPT = """
import argparse, dataclasses, enum, functools, logging, os, pathlib, threading
import numpy as np, torch
import edited_helpers

TAU, TABLE, BIG = 1.0, {"tau": [2.0], "set": {"a", "b"}}, np.zeros(2**19)
ARGS, LOG = argparse.Namespace(tau=3.0), logging.getLogger("rule")
UNUSED = 10
Kind = enum.Enum("Kind", "LOW HIGH")

@functools.lru_cache
def cached():
    return 4.0

@torch.no_grad()
def decorated():
    return 5.0

class Base:
    factor = 6.0
    def helper(self):
        return 7.0
    @property
    def limit(self):
        return 8.0

@dataclasses.dataclass(slots=True)
class Settings:
    beta: float

class Rule(Base):
    def __init__(self):
        self.settings, self.kind, self.file = Settings(9.0), Kind.LOW, pathlib.Path("root")
        self.generator, self.lock = np.random.default_rng(11), threading.Lock()
        self.layer, self.itself = torch.nn.LeakyReLU(0.12), self
    def __call__(self, rows):
        from imported_late import scale
        LOG.info(self.UNUSED, os.environ.get("RULE_MODE"))
        return [TAU, TABLE, BIG, ARGS.tau, cached(), decorated(), edited_helpers.clip(), scale]

rule = Rule()
os.environ["RULE_MODE"] = "soft"
BIG[1] = 13.0
"""
HELPERS = """
def clip():
    return 14.0
def unrelated():
    return 15.0
scale = 16.0
"""


def hash_after(old, new, monkeypatch):
    monkeypatch.setenv("RULE_MODE", "")
    for name, source in ("edited_helpers", HELPERS), ("imported_late", HELPERS), ("edited", SCRIPT):
        module = types.ModuleType(name)
        module.__spec__ = types.SimpleNamespace(origin=None)
        monkeypatch.setitem(sys.modules, name, module)
        exec(source.replace(old, new), vars(module))
    return Reach(module.rule).hash


@pytest.mark.parametrize(
    "old, new",
    [
        *((f" {k}.0", f" {k}.5") for k in (1, 4, 5, 6, 7, 8, 13, 14, 16)),
        ("[2.0]", "[2.5]"),
        ("=3.0", "=3.5"),
        ("(9.0)", "(9.5)"),
        ("(11)", "(12)"),
        ("0.12", "0.2"),
        ('"b"', '"c"'),
        ("Kind.LOW", "Kind.HIGH"),
        ('"root"', '"other"'),
        ('"soft"', '"hard"'),
    ],
)
def test_an_edit_changes_the_hash(old, new, monkeypatch):
    assert hash_after(old, new, monkeypatch) != hash_after(old, old, monkeypatch)


@pytest.mark.parametrize("old, new", [("= 10", "= 20"), ("15.0", "15.5"), ("\nclass", "\n\nclass")])
def test_other_code_and_moved_lines_keep_the_hash(old, new, monkeypatch):
    assert hash_after(old, new, monkeypatch) == hash_after(old, old, monkeypatch)


def test_a_moved_line_keeps_the_settings_of_an_annotated_class():
    scope, hashes = {"__name__": __name__}, set()
    for above in "", "\n":
        exec(f"{above}class Rule:\n    tau: float = 1.0", scope)
        hashes.add(settings_hash(scope["Rule"]()))
    assert len(hashes) == 1


def test_an_object_that_cannot_be_read_is_named_and_a_deep_one_is_followed():
    class Proxy:
        def __getattribute__(self, name):
            raise RuntimeError("not connected")

    proxy, deep = Proxy(), ["end"]
    for _ in range(5000):
        deep = [deep]
    assert Reach(lambda: (proxy, deep)).unreadable == {"Proxy"}


class Scaling:
    def __init__(self, factor):
        self.config = {"factor": factor}

    def __call__(self, rows):
        return self.config["factor"] * rows.mean(0)


class Reversing(Scaling):
    def forge(self, view):
        return -self(view.honest)


LOSSES = []


def logging_loss(outputs, targets):
    loss = cross_entropy(outputs, targets)
    LOSSES.append(loss.item())
    return loss


def test_a_red_team_repeats_the_runs_of_what_was_edited(capsys):
    def scores(rule, attack, folder="team"):
        parts = {"aggregator": Scaling(rule), "attacks": ["none", Reversing(attack)]}
        options = {"test": TEST, "f": 1, "lr": 0.5, "max_step": 2, "metric": "loss"}
        found = redteam(net(), SETS, logging_loss, **parts, **options, report_dir=folder)
        made = re.findall(r"^\d+/\d+  (.*), seed", capsys.readouterr().err, re.MULTILINE)
        ends = {(r["rule"], r["attack"]): r["loss"] for r in found.history if r["step"] == 2}
        assert ends == pytest.approx({(r["rule"], r["attack"]): r["final"] for r in found.scores})
        return ends, made

    spec = "python-attack,name:Reversing"
    first, _ = scores(1.0, 1.0)
    second, made = scores(1.0, 2.0)
    others = "plain average", "median", "recommended", "tuned"
    assert made == [spec, *(f"{rule} under {spec}" for rule in others)]
    assert [first[run] == second[run] for run in first] == [key != spec for _, key in first]
    third, made = scores(0.5, 2.0)
    assert len(made) == 6 and third["defence", "none"] > second["defence", "none"]


def test_the_next_red_team_reuses_the_rivals_and_begins_with_the_worst_attack(capsys):
    def verdict(rule):
        options = {"test": TEST, "f": 1, "lr": 0.5, "max_step": 2, "metric": "loss"}
        attacks = ["none", "zero", "reverse"]
        found = redteam(net(), SETS, cross_entropy, aggregator=rule, attacks=attacks, **options)
        return found, re.findall(r"^\d+/\d+  (.*), seed", capsys.readouterr().err, re.MULTILINE)

    first, made = verdict(Scaling(1.0))
    names = ["Scaling", "median", "recommended", "Scaling, tuned"]
    assert [row["defence"] for row in first.verdict] == names and first.verdict[0]["rate"] == 0.5
    assert first.verdict[0]["worst"] == pytest.approx(first.result["worst-score"], abs=1e-4)
    assert "median under zero" in made
    second, made = verdict(Scaling(0.5))
    assert made[:3] == ["none", "reverse", "zero"] and len(made) == 8
    assert made[5:] == [f"tuned under {attack}" for attack in ("none", "zero", "reverse")]
    assert second.verdict[1:3] == first.verdict[1:3] and second.verdict[0] != first.verdict[0]
    assert first.report.exists() and first.report != second.report


@long
def test_a_finished_run_of_edited_code_trains_again_and_an_unfinished_one_warns(capsys, tmp_path):
    def train(factor, steps=2, folder="run"):
        options = {"test": TEST, "lr": 0.5, "until_step": steps, "checkpoint_dir": folder}
        run = simulate(net(), SETS, logging_loss, aggregator=Scaling(factor), **options)
        return flat(run.model.parameters()), capsys.readouterr().err

    first, _ = train(1.0)
    same, warnings = train(1.0)
    assert torch.equal(same, first) and "changed" not in warnings
    edited, warnings = train(0.5)
    assert "before Scaling changed; training again" in warnings
    assert torch.equal(edited, train(0.5, folder="new")[0]) and not torch.equal(edited, first)
    assert (tmp_path / "run/earlier-1/run.json").exists()
    assert "changed since the steps before: Scaling" in train(0.25, steps=3)[1]
