"""Comparisons with axes, tuning and several processes."""

import csv
import functools
import signal
import sys
import threading
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pytest
import torch
from conftest import HOME, finish, read_until
from test_simulation import SETS, TEST, blobs, median, net
from torch.nn.functional import cross_entropy
from torch.utils.data import TensorDataset

from garrison import GarrisonError, compare
from garrison._simulations.grid import expand

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")
TRAIN = blobs(400, 1)
SHORT = {"test": TEST, "attacks": "reverse", "seeds": 1, "max_step": 6, "evaluation_delta": 6}
SETTINGS = {"scale": 1}


def cells(defences=None, **options):
    return expand(Path("grid"), defences or {"a": {}}, options)


def numbers(figure):
    return list(csv.DictReader(figure.with_suffix(".csv").read_text("utf-8").splitlines()))


def test_lists_are_axes_unless_the_option_takes_a_list():
    lists = {"attacks": ["a", "b"], "pre_aggregators": ["c", "d"], "byzantine_ids": [0, 1]}
    lists |= {"optimizer_args": ["e:1", "g:2"], "test": SETS, "trusted_examples": list(TEST)}
    found = cells(f=range(1, 3), lr=np.array([0.5, 1]), max_step=[7], **lists)
    names = ["a, f=1, lr=0.5", "a, f=1, lr=1.0", "a, f=2, lr=0.5", "a, f=2, lr=1.0"]
    assert [cell.name for cell in found] == names
    assert found[2].arguments == {"f": 2, "lr": 0.5, "max_step": 7, **lists}
    assert cells(f=[1])[0].folder == Path("grid/1")


def test_a_cell_keeps_its_folder_when_the_grid_grows():
    small = {cell.folder for cell in cells(f=[1, 2], partition=["a,b:1", "a:b,1"])}
    large = {cell.folder for cell in cells(partition=["c", "a:b,1", "a,b:1"], f=[3, 2, 1])}
    assert len(small) == 4 and small < large


def test_functions_on_an_axis_get_names_of_their_own():
    values = [functools.partial(median, alpha=0.1), median, lambda: 1, lambda: 2]
    labels = [cell.keys["partition"] for cell in cells(partition=values)]
    assert labels == ["median(alpha=0.1)", "median", "lambda-3", "lambda-4"]


def test_a_defence_may_fix_or_replace_what_is_tuned():
    defences = {"usual": {}, "fixed": {"lr": 3}, "own": {"tune": {"aggregator": ["x", ["y", "z"]]}}}
    usual, fixed, own = cells(defences, tune={"lr": [1, 2], "seeds": 2}, seed=5)
    tried = usual.arguments_of(1, tuning=True)
    assert (tried["lr"], tried["seeds"], tried["validation_share"]) == (2, 2, 0.1)
    assert tried["seed"] >= 5 + 9999
    assert usual.arguments_of(1, tuning=False) == {"seed": 5, "lr": 2, "report_dir": Path("grid/1")}
    assert not fixed.tuning_arguments and fixed.arguments_of(0, tuning=False)["lr"] == 3
    assert own.arguments_of(1, tuning=False)["aggregator"] == ["y", "z"]


@pytest.mark.parametrize(
    "options, message",
    [
        ({"f": []}, "^f: expected at least one"),
        ({"f": [1, 1]}, "^f: has 1 twice"),
        ({"f": range(10**9)}, "^f: over 100,000"),
        ({"seeds": [1, 2]}, "^seeds: cannot be an axis"),
        ({"tune": [0.1]}, "^tune: expected a dictionary"),
        ({"tune": {"lr": 0.1}}, "^tune: lr: expected a list"),
        ({"tune": {"lr": [1, 2]}, "lr": 1}, "^lr: is also under tune"),
        ({"tune": {"lr": [1, 2], "validation": 0}}, "^tune: validation: expected"),
        ({"tune": {"test": [TEST]}}, "^tune: test: cannot be tuned"),
        ({"defences": {"a": {"lr": [1, 2]}}}, '^defence "a": lr: only compare itself'),
        ({"processes": 0}, "^processes: expected"),
    ],
)
def test_a_wrong_grid_is_refused_before_anything_starts(options, message):
    with pytest.raises(GarrisonError, match=message):
        compare(net(), SETS, cross_entropy, **{"defences": ["median"]} | options)
    assert not Path("comparison").exists()


def test_a_tuned_grid_has_the_numbers_of_single_comparisons():
    usual = SHORT | {"defences": ["median"], "nb_workers": 5}
    found = compare(net(), TRAIN, cross_entropy, **usual, f=[0, 2], tune={"lr": [1e-4, 0.5]})
    assert [(row["f"], row["lr"]) for row in found.tuning if row["chosen"]] == [(0, 0.5), (2, 0.5)]
    assert list(found.red_teams) == ["median, f=0", "median, f=2"]
    single = compare(net(), TRAIN, cross_entropy, **usual, f=2, lr=0.5)
    for table in "scores", "history", "detection":
        expected = [{"f": 2} | row for row in getattr(single, table)]
        assert expected and [row for row in getattr(found, table) if row["f"] == 2] == expected
    worst = [(row["f"], row["mean"]) for row in found.scores if row["attack"] == "worst"]
    drawn = numbers(found.folder / "grid-curves.pdf")
    assert [(int(row["f"]), float(row["mean"])) for row in drawn] == worst
    assert (found.folder / "grid-map.png").exists()


@long
def test_figures_begin_at_the_clean_run_and_follow_their_conditions():
    options = SHORT | {"attacks": ["reverse", "nan"], "nb_workers": 5, "lr": 0.5}
    partitions = ["iid", "dirichlet,alpha:1"]
    found = compare(
        net(), TRAIN, cross_entropy, **options, defences=[median], f=[0, 1], partition=partitions
    )
    means = {(row["f"], row["partition"], row["attack"]): row["mean"] for row in found.scores}
    curve = found.plot("a.pdf", x="f", where={"attack": "reverse", "partition": partitions[1]})
    expected = [means[0, partitions[1], "none"], means[1, partitions[1], "reverse"]]
    assert [float(row["mean"]) for row in numbers(curve)] == expected
    rejected = found.heat_map("b.png", metric="rejected-liars", where={"f": 1, "partition": "iid"})
    shown = {row["attack"]: row["mean"] for row in numbers(rejected)}
    assert shown == {"none": "", "nan": "1.0000", "reverse": "0.0000"}
    assert {row["step"] for row in numbers(found.plot("c.svg", where={"f": 1}))} == {"0", "6"}
    with pytest.raises(GarrisonError, match="expected one of"):
        found.plot("d.pdf", x="alpha")


@long
def test_tuning_ignores_the_test_examples_and_knows_which_way_a_score_is_better():
    def errors(model, data):
        inputs, targets = data.tensors
        return {"errors": (model(inputs).argmax(1) != targets).float().mean()}

    def tuned(test):
        options = SHORT | {"test": test, "evaluate": errors, "metric": "min:errors", "f": 1}
        tune = {"lr": [1e-4, 0.5]}
        return compare(net(), SETS, cross_entropy, **options, defences=["median"], tune=tune).tuning

    rows = tuned(TEST)
    assert [row["chosen"] for row in rows] == [False, True]
    assert rows[0]["validation"] > rows[1]["validation"] > 0
    # On these, the model that learns nothing is the better one
    assert tuned(TensorDataset(TEST.tensors[0], (TEST.tensors[1] + 1) % 8)) == rows


@long
def test_a_cell_that_cannot_run_is_named_before_the_first_run():
    with pytest.raises(GarrisonError, match='^defence "krum", f=2: aggregator: krum'):
        compare(net(), SETS, cross_entropy, **SHORT, defences=["krum", "median"], f=[1, 2], lr=1)
    assert not Path("comparison").exists()


@long
def test_one_jvm_serves_defences_whose_rows_lie_in_pytorchs_memory(monkeypatch):
    def losses():
        options = SHORT | {"metric": "loss", "f": 1, "lr": 0.5, "worker_momentum": 0.5}
        found = compare(net(), SETS, cross_entropy, **options, defences=["median", scaled, "caf"])
        return [row["mean"] for row in found.scores]

    on_heap = losses()
    monkeypatch.setenv("GARRISON_ROWS", "device")
    # The two places round differently, and the tables have four digits
    assert losses() == pytest.approx(on_heap, abs=2e-3)


SCRIPT = """
import abc, dataclasses, enum, functools, json, sys
import garrison, numpy as np, torch
from torch import nn

torch.manual_seed(0)
torch.set_float32_matmul_precision("high")
labels = torch.arange(400) % 4
points = 3 * torch.eye(4)[labels] + torch.randn(400, 4)
data = torch.utils.data.TensorDataset(points, labels)
train, test = torch.utils.data.random_split(data, [300, 100])

class Kind(enum.Enum):
    SOFT = 0.1

class Net(nn.Module):
    def __init__(self):
        super().__init__()
        self.second, self.first = nn.Linear(8, 4), nn.Sequential(nn.Linear(4, 8), nn.Dropout(0.1))
    def forward(self, x):
        assert torch.get_float32_matmul_precision() == "high"
        return self.second(self.act(self.first(x)))
    def act(self, x):
        return x.relu()

class Base(abc.ABC):
    @abc.abstractmethod
    def __call__(self, rows): ...

@dataclasses.dataclass
class Smooth(Base):
    share: float
    centre: float = 0
    def __call__(self, rows):
        self.centre = self.share * self.centre + np.median(rows, axis=0)
        return self.centre

class Flip:
    def forge(self, view):
        return -view.honest.mean(axis=0)

def stripes(n, width):
    return [np.flatnonzero(np.arange(300) // width % n == k) for k in range(n)]

found = garrison.compare(
    Net(), train,
    lambda out, y: nn.functional.cross_entropy(out, y, label_smoothing=Kind.SOFT.value),
    test=test, model_fn=Net, defences={"ours": Smooth(0.5)}, attacks=[Flip()], f=1, nb_workers=4,
    partition=[functools.partial(stripes, width=k) for k in (1, 3)], tune={"lr": [0.01, 0.5]},
    seeds=1, max_step=int(sys.argv[3]), processes=int(sys.argv[1]), report_dir=sys.argv[2],
)
json.dump([found.history, found.tuning, found.scores], open(sys.argv[2] + ".json", "w"))
"""


@long
def test_a_script_without_a_guard_has_the_same_numbers_and_resumes_with_any_processes(start):
    def run(processes, folder):
        finish(start(sys.executable, "-c", SCRIPT, processes, folder, 5))
        return Path(f"{folder}.json").read_text()

    def times():
        return {file: file.stat().st_mtime_ns for file in Path("two").rglob("result.json")}

    expected = run(1, "one")
    assert run(2, "two") == expected
    made = times()
    assert len(made) == 12 and run(1, "two") == expected and times() == made


@long
def test_ctrl_c_ends_the_processes(start):
    script = start(sys.executable, "-c", SCRIPT, 2, "long", 10**8)
    read_until(script, "^Candidates")
    script.send_signal(signal.SIGINT)
    # The pipe ends only when the other processes, which share it, have ended too
    assert "KeyboardInterrupt" in script.stdout.read() and script.wait() == -signal.SIGINT


def scaled(rows):
    return SETTINGS["scale"] * median(rows)


def failing(rows):
    raise ZeroDivisionError("the rule's own")


def spread(rule):
    options = SHORT | {"defences": [rule, "median"], "f": 1, "lr": 0.5, "processes": 2}
    return compare(net(), SETS, cross_entropy, **options)


def test_what_cannot_be_sent_is_named():
    lock = threading.Lock()
    with pytest.raises(GarrisonError, match="^aggregator: cannot be sent .*lock.* processes=1"):
        spread(lambda rows: lock and median(rows))


@long
def test_a_modules_variable_that_another_process_would_miss_is_refused(monkeypatch):
    monkeypatch.setitem(SETTINGS, "scale", 2)
    with pytest.raises(GarrisonError, match="^aggregator: is not the same in another process"):
        spread(scaled)


@long
def test_an_exception_comes_back_with_its_trace():
    with pytest.raises(ZeroDivisionError, match="(?s)the rule's own.*in failing"):
        spread(failing)


@pytest.mark.parametrize(
    "device, visible, expected",
    [
        ("cuda:0", None, ["0,1,2", "1,2,0", "2,0,1", "0,1,2"]),
        ("cuda:0", "7,5,6", ["7,5,6", "5,6,7", "6,7,5", "7,5,6"]),
        ("cuda:1", None, [None] * 4),
        ("cpu", None, [None] * 4),
    ],
)
def test_processes_take_the_cards_in_turn(monkeypatch, device, visible, expected):
    from garrison._simulations.processes import _cards

    monkeypatch.delenv("CUDA_VISIBLE_DEVICES", raising=False)
    if visible:
        monkeypatch.setenv("CUDA_VISIBLE_DEVICES", visible)
    monkeypatch.setattr(torch.cuda, "device_count", lambda: 3)
    model = net()
    model.parameters = lambda: iter([SimpleNamespace(device=torch.device(device))])
    assert [_cards(model, k).get("CUDA_VISIBLE_DEVICES") for k in range(4)] == expected


@long
def test_the_example_draws_its_figures(start):
    source = (HOME / "examples/pytorch/grid.py").read_text("utf-8")
    for full, short in ("max_step=60, seeds=3", "max_step=2, seeds=1"), ("0.1, 0.3, 1", "1"):
        assert full in source
        source = source.replace(full, short)
    finish(start(sys.executable, "-c", source))
    assert len(numbers(Path("grid/grid-curves.pdf"))) == 27 and Path("liars.pdf").exists()


@long
def test_a_killed_comparison_leaves_no_data_behind(start, monkeypatch, tmp_path):
    (scratch := tmp_path / "scratch").mkdir()
    monkeypatch.setenv("TMPDIR", str(scratch))
    script = start(sys.executable, "-c", SCRIPT, 2, "long", 10**8)
    read_until(script, "^Checking")
    script.kill()
    # The pipe ends when the other processes have ended too
    script.stdout.read()
    assert [*scratch.glob("garrison-*")] == []


UNPACKED = """
import contextlib, pathlib, sys, torch
from torch import backends as b
from garrison._simulations import parcel, teams

if sys.argv[1] == "pack":
    b.cuda.enable_flash_sdp(False)
    b.cuda.allow_fp16_bf16_reduction_math_sdp(True)
    b.cuda.matmul.allow_bf16_reduced_precision_reduction = False, False
    b.mha.set_fastpath_enabled(False)
    b.mkldnn.conv.fp32_precision = b.mkldnn.rnn.fp32_precision = "bf16"
    b.mkldnn.deterministic = True
    torch.set_flush_denormal(True)
    parcel.pack(teams.Study(None, None, [], False), pathlib.Path("study"))
else:
    parcel.unpack(pathlib.Path("study"), contextlib.ExitStack())
print(
    b.cuda.flash_sdp_enabled(), b.cuda.fp16_bf16_reduction_math_sdp_allowed(),
    b.cuda.matmul.allow_bf16_reduced_precision_reduction_split_k, b.mha.get_fastpath_enabled(),
    b.mkldnn.conv.fp32_precision, b.mkldnn.rnn.fp32_precision, b.mkldnn.deterministic,
    (torch.tensor(1e-30) * 1e-10).item(),
)
"""


def test_another_process_takes_over_the_kernels_and_their_precision(start):
    ours, theirs = (finish(start(sys.executable, "-c", UNPACKED, verb)) for verb in ("pack", "no"))
    assert theirs == ours == "False True False False bf16 bf16 True 0.0\n"


def test_without_evaluations_on_the_way_the_history_has_the_first_and_the_last():
    options = SHORT | {"evaluation_delta": -1, "f": 1, "lr": 0.5}
    found = compare(net(), SETS, cross_entropy, **options, defences=["median"])
    assert [row["step"] for row in found.history] == [0, 6, 0, 6]
