"""Rows that stay in PyTorch's memory. The processor stands in for a GPU."""

import copy
import functools
import re
import threading
from pathlib import Path

import numpy as np
import pytest
import torch
from conftest import HOME
from torch import nn
from torch.utils.data import TensorDataset

import garrison
from garrison import Attack, GarrisonError, PreAggregator, Rule
from garrison._bridge.connection import Connection
from garrison._bridge.program import Program
from garrison._device import passes
from garrison._device.buffers import Buffers
from garrison._device.choice import has_few_passes, keeps_rows
from garrison._device.memory import Memory
from garrison._simulations.shared_rows import SharedRows
from garrison._simulations.step_gradients import StepGradients

pytestmark = pytest.mark.usefixtures("simulations")
CPU = torch.device("cpu")
X = torch.randn(260, 60, generator=torch.Generator().manual_seed(0))
DATA, D = TensorDataset(X, X[:, :3].argmax(1)), 61 * 50 + 2 * 50 + 51 * 3
loss = nn.CrossEntropyLoss()
STANDARD = [
    "resonance",
    "shrink-ascent",
    "influence",
    "absent-class",
    "rewind",
    "hidden-label-flip",
]
STANDARD += ["huge", "ascent", "shrink", "drift", "rop", "mimic", "nan", "silent"]
STANDARD += ["hidden-backdoor,target:0"]


@pytest.fixture(autouse=True)
def on_device(monkeypatch):
    monkeypatch.setenv("GARRISON_ROWS", "device")


@pytest.fixture
def on_heap(monkeypatch):
    def call(function, *arguments, **keywords):
        with monkeypatch.context() as patch:
            patch.setenv("GARRISON_ROWS", "heap")
            return function(*arguments, **keywords)

    return call


@pytest.fixture
def crossed(monkeypatch):
    """Gets the length of every array that travels to the JVM or from it."""
    lengths, write, read = [], Connection._write_rows, Connection.read_row

    def counted(row):
        lengths.append(row.size)
        return row

    monkeypatch.setattr(Connection, "_write_rows", lambda jvm, rows: write(jvm, map(counted, rows)))
    monkeypatch.setattr(Connection, "read_row", lambda jvm, row: read(jvm, counted(row)))
    matrix = SharedRows.matrix

    def shared(file, count, length):
        lengths.append(count * length)
        return matrix(file, count, length)

    monkeypatch.setattr(SharedRows, "matrix", shared)
    return lengths


def vectors(lengths):
    """Counts the whole vectors, and starts again."""
    count = sum(length // D for length in lengths)
    lengths.clear()
    return count


def net():
    torch.manual_seed(0)
    layers = nn.Linear(60, 50), nn.BatchNorm1d(50), nn.Dropout(0.1), nn.Tanh(), nn.Linear(50, 3)
    return nn.Sequential(*layers)


def trained(loss=loss, model=None, **options):
    options = {"nb_workers": 7, "max_step": 3, "checkpoint_dir": "-", "batch_size": 8} | options
    run = garrison.simulate(model or net(), DATA, loss, test=DATA, **options)
    return torch.cat([tensor.flatten() for tensor in run.model.state_dict().values()])


def rows(step=0, n=9):
    return torch.randn(n, D, generator=torch.Generator().manual_seed(step))


def assert_close(found, expected):
    # Both spaces round each of a few dozen operations
    torch.testing.assert_close(found, expected, rtol=1e-4, atol=1e-5)


@pytest.mark.long
def test_the_memory_keeps_the_contract_of_devices(monkeypatch):
    # Rows then have several blocks, and a shorter last one
    monkeypatch.setattr(passes, "_AT_ONCE_ON_CPU", 0)
    memory = Memory(CPU)
    memory._buffers.columns = 512
    built = HOME / "aggregators/target"
    path = f"{built}/classes:{built}/test-classes:{(built / 'classpath.txt').read_text()}"
    java = ["java", "-XX:TieredStopAtLevel=1", "-ea", "--add-modules=jdk.incubator.vector"]
    program = Program([])
    program._command = [*java, "-cp", path, str(Path(__file__).with_name("TorchContract.java"))]
    with torch.autocast("cpu"):
        assert program.run(memory.answer)
    assert re.search(r"^passed [6-9]\d, failed 0$", program.text, re.MULTILINE)


def test_a_sum_neither_overflows_nor_loses_a_tiny_weight():
    huge = torch.full((3,), 3e38)
    assert passes.weighted_sum([1, 1, -1], [huge] * 3, Buffers(CPU)).equal(huge)
    assert_close(passes.weighted_sum([1e-44], [huge], Buffers(CPU)) * 1e6, torch.full((3,), 3.0))


def test_the_choice_of_the_space(monkeypatch):
    assert keeps_rows(CPU, 1)
    assert not keeps_rows(torch.device("mps"), 10**7)
    monkeypatch.delenv("GARRISON_ROWS")
    assert [keeps_rows(torch.device("cuda"), length) for length in (100, 10**7)] == [False, True]
    assert not keeps_rows(CPU, 10**7)
    assert [keeps_rows(CPU, length, True) for length in (10**5, 10**7)] == [False, True]
    assert all(has_few_passes({"aggregator": rule}) for rule in ("average", "multi-krum", np.mean))
    assert not has_few_passes({"aggregator": "average", "attack": "shrink"})
    assert not has_few_passes({"f": 1})
    monkeypatch.setenv("GARRISON_ROWS", "card")
    with pytest.raises(GarrisonError, match="expected device or heap"):
        Rule("median", 9, 1)(rows())


def client(model, data):
    loss(model(data[:][0]), data[:][1]).backward()
    torch.optim.SGD(model.parameters(), 0.1).step()


def proximal(outputs, targets, model, start):
    pairs = zip(model.parameters(), start, strict=True)
    return loss(outputs, targets) + sum(((now - old) ** 2).sum() for now, old in pairs)


MEDIAN = {"aggregator": "median", "lr": 0.1}
CASES = {
    "recommended": {"f": 1, "attack": "little", "lr": 0.1},
    "momentum": MEDIAN | {"optimizer": "momentum,nesterov:true,weight-decay:0.1"},
    "decay": MEDIAN | {"optimizer": "sgdw,weight-decay:0.5,undecayed:3"},
    "adam": MEDIAN | {"optimizer": "rmsprop", "lr": 1e-7},
    "local": MEDIAN | {"local_steps": 2, "local_learning_rate": 0.1, "loss": proximal},
    "client": {"aggregator": "average", "client": client},
}


@pytest.mark.quick("recommended")
@pytest.mark.parametrize("case", CASES)
def test_weights_agree_with_the_heaps_and_only_a_few_vectors_travel(case, on_heap, crossed):
    options = CASES[case] | {"max_step": 6}
    expected = on_heap(trained, **options)
    assert vectors(crossed) > 6 * 6
    assert_close(trained(**options), expected)
    # The first weights, the last ones, and a vector of decays
    assert vectors(crossed) <= (3 * 6 if case == "adam" else 6)


@pytest.mark.long
def test_no_standard_attack_makes_the_traffic_grow_with_the_workers(crossed, monkeypatch):
    before_steps, compute = [], StepGradients.compute

    def counting(gradients, weights, state, batches, *more, **keywords):
        if batches.count > 1:
            before_steps.append(vectors(crossed))
        return compute(gradients, weights, state, batches, *more, **keywords)

    def traffic(n):
        """That of each run's second step. Two runs of the averages come last."""
        options = {"nb_workers": n, "f": 2, "max_step": 3, "lr": 0.1, "batch_size": 8, "seeds": 1}
        garrison.redteam(
            net(), DATA, loss, test=DATA, trigger=torch.neg, attacks=STANDARD, **options
        )
        return sorted(before_steps[::-3][2 : 2 + len(STANDARD)])

    monkeypatch.setattr(StepGradients, "compute", counting)
    few, many = traffic(7), traffic(11)
    assert len(few) == len(STANDARD)
    assert many == few


@pytest.mark.long
def test_a_run_that_fails_in_python_saves_its_rows_and_resumes_to_the_same_weights(capsys):
    failing = threading.Event()

    def stage(rows, server):
        if server.step == 3 and failing.is_set():
            raise ZeroDivisionError
        return rows

    options = {"model": nn.Linear(60, 3), "f": 1, "lr": 0.1, "optimizer": "momentum"}
    options |= {"aggregator": [stage, "median"], "max_step": None, "until_step": 6}
    whole = trained(**options | {"checkpoint_dir": "whole"})
    failing.set()
    with pytest.raises(ZeroDivisionError):
        trained(**options | {"checkpoint_dir": "run"})
    failing.clear()
    capsys.readouterr()
    resumed = trained(**options | {"checkpoint_dir": "run"})
    assert re.search(r"resum.* step 3\b", "".join(capsys.readouterr()))
    assert resumed.equal(whole)
    # The workers' momenta are stored only between steps
    options = {"f": 1, "lr": 0.1, "max_step": None, "until_step": 6}
    options |= {"aggregator": "clipping,threshold:1 winsorize caf", "worker_momentum": 0.9}
    whole = trained(**options | {"checkpoint_dir": "momenta"})
    assert trained(**options | {"checkpoint_dir": "parts", "until_step": 2}).isfinite().all()
    assert trained(**options | {"checkpoint_dir": "parts"}).equal(whole)


def test_memory_stays_level_from_step_to_step():
    rule, counts = Rule("server-momentum winsorize caf", 9, 2), []
    for step in range(6):
        rule(rows(step))
        memory = rule._lending.memory
        counts.append(len(memory._vectors) + sum(map(len, memory._buffers._spare.values())))
    assert counts[3:] == [counts[3]] * 3


@pytest.mark.parametrize("spec", ["winsorize caf", "server-momentum centered-clipping", "anchored"])
def test_a_rule_leaves_tensors_where_they_lie_and_keeps_none_of_them(spec, on_heap, crossed):
    rule, twin, given = Rule(spec, 9, 2), Rule(spec, 9, 2), rows()
    for step in range(3):
        given.copy_(rows(step))
        given[1, 5] = torch.nan
        expected = on_heap(twin, given)
        assert vectors(crossed) == 10
        found = rule(given)
        assert vectors(crossed) == 0
        assert_close(found, expected)
        assert rule.excluded == twin.excluded
        found.zero_()
    stored = copy.deepcopy(rule)
    expected = on_heap(twin, rows(3))
    assert_close(stored(rows(3)), expected)
    assert_close(torch.from_numpy(rule(rows(3).numpy())), expected)


def test_a_result_is_no_view_of_a_given_row():
    given = rows()
    Rule("krum", 9, 2)(given).zero_()
    PreAggregator("clipping,threshold:1000", 9, 2)(given).zero_()
    assert given.equal(rows())


def test_state_dicts_and_rules_that_read_arrays_work_on_tensors(on_heap):
    torch.manual_seed(0)
    given = [nn.BatchNorm1d(4).state_dict() | {"w": torch.randn(2, 3).half()} for _ in range(9)]
    for spec in "multi-krum", "majority-vote":
        assert_close(Rule(spec, 9, 2)(given), on_heap(Rule(spec, 9, 2), given))


def test_attacks_forge_tensors_where_they_lie(on_heap, crossed):
    def forged():
        rule = Rule("multi-krum", 11, 2)
        attack = Attack("optimal-little", 11, 2, against=rule)
        rule(torch.cat([attack(rows()), rows()]))
        return attack(rows(1))

    found = forged()
    assert vectors(crossed) <= 2
    assert_close(found, on_heap(forged))
    assert Attack("little", 9, 0)(rows()).shape == (0, D)


def test_a_rule_goes_on_after_an_error():
    def picky(rows):
        return rows[0] if len(rows) == 9 else 1 / 0

    rule = Rule(["winsorize", picky], 9, 1)
    first = rule(rows())
    with pytest.raises(ZeroDivisionError):
        rule(rows(n=8))
    with pytest.raises(garrison.NotEnoughRows):
        rule(rows(n=2))
    assert rule(rows()).equal(first)


@garrison.takes_tensors
def nearest(rows, f):
    return rows[torch.linalg.vector_norm(rows, dim=1).argsort()[: len(rows) - f].sort().values]


@garrison.takes_tensors
class Shrunk:
    def __call__(self, rows, server):
        return torch.add(rows.mean(dim=0), server.parameters, alpha=0.1)


@garrison.takes_tensors
def opposite(view):
    tried = view.honest.mean(dim=0).neg()
    return torch.lerp(tried, view.defence(tried), 0.5) + torch.sign(view.previous) / 100


def test_the_guides_rule_on_tensors_bounds_a_huge_row():
    scope = {"garrison": garrison}
    guide = (HOME / "docs/simulation.md").read_text()
    exec(re.search("@garrison.takes_tensors[^`]*", guide)[0], scope)  # noqa: S102, RUF100
    given = rows()
    given[0], given[1] = 3e38, 0
    assert Rule(scope["clipped"], 9, 1)(given).norm() < given[2].norm()


def test_an_interrupted_rule_with_state_says_so_and_goes_on_from_a_saved_one():
    rule = Rule(["server-momentum", lambda rows: rows[8]], 9, 1)
    rule(rows())
    state, expected = rule.state_dict(), rule(rows(1))
    with pytest.raises(IndexError):
        rule(rows(n=8))
    with pytest.raises(GarrisonError, match="load a state_dict"):
        rule(rows(1))
    rule.load_state_dict(state)
    assert rule(rows(1)).equal(expected)


def test_own_parts_get_tensors_in_the_users_loop(on_heap):
    def call(given):
        return Rule([functools.partial(nearest), lambda rows: np.median(rows, axis=0)], 9, 2)(given)

    expected = nearest(rows(), 2).median(0).values
    assert call(rows()).equal(expected)
    assert on_heap(call, rows()).equal(expected)
    assert np.array_equal(call(rows().numpy()), expected)
    assert Attack(opposite, 11, 2, against="median")(rows()).shape == (2, D)
    with pytest.raises(GarrisonError, match="decorate a function of your own"):
        garrison.takes_tensors(len)


@pytest.mark.long
def test_own_parts_on_tensors_train_as_those_on_arrays(on_heap, crossed):
    def shrunk(rows, server):
        assert isinstance(rows, np.ndarray)
        return rows.mean(axis=0) + 0.1 * server.parameters

    options = {"f": 2, "attack": opposite, "lr": 0.1, "nb_workers": 20}
    expected = on_heap(trained, aggregator=[nearest, Shrunk()], **options)
    for rule in Shrunk(), shrunk:
        crossed.clear()
        assert_close(trained(aggregator=[nearest, rule], **options), expected)
        # Only the answers of the views travel
        assert vectors(crossed) < 3 * 18
