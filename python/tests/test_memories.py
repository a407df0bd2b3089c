"""The clients' states stay in Python, and go to the disk for checkpoints or when they are many."""

import re
from pathlib import Path

import pytest
import torch
from test_client_state import slowing
from test_simulation import flat, net
from test_worker_isolation import changing, frozen_body, run

from garrison import GarrisonError
from garrison._bridge.connection import Connection
from garrison._simulations import memories

long = pytest.mark.long
pytestmark = pytest.mark.usefixtures("simulations")


def test_states_outgrow_the_heap_and_reach_a_checkpoint(monkeypatch):
    monkeypatch.setenv("GARRISON_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx64m")
    rounds = []

    def client(model, data, state):
        state["rounds"] = state.get("rounds", torch.zeros(2**22)) + 1
        rounds.append(int(state["rounds"][-1]))

    for _ in range(2):
        run(net(), client=client, max_step=1, checkpoint_dir="run")
    assert rounds == [1] * 5 + [2] * 5


def test_states_on_the_disk_give_the_same_bits_and_leave_few_files(monkeypatch):
    files, keep = [], memories.Memories.keep

    def counting(self, *given):
        keep(self, *given)
        assert all(kept.contents is None for kept in self._kept.values())
        files.append(len(list(self._folder.glob("memory-*"))))

    options = {"client": changing, "max_step": 12, "participation": 4}
    expected = flat(run(frozen_body(), **options).model.parameters())
    monkeypatch.setattr(memories, "_IN_MEMORY", 0)
    monkeypatch.setattr(memories.Memories, "keep", counting)
    found = run(frozen_body(), checkpoint_dir="run", checkpoint_delta=1, **options)
    assert flat(found.model.parameters()).equal(expected)
    # Each worker's own, and those of the state that is kept and of one that is being saved
    assert 5 <= max(files) <= 3 * 5
    stored = [
        {file.name.split(".")[1] for file in Path("run").glob(f"*.{end}")}
        for end in ("zip", "index")
    ]
    assert stored[0] == stored[1] - {"ckpt-0"}


@long
@pytest.mark.parametrize("damage", ["changed", "missing"])
def test_a_checkpoint_without_its_states_is_passed_over(damage, capsys):
    options = {"client": slowing, "checkpoint_dir": "run", "max_step": None}
    run(net(), until_step=2, checkpoint_delta=1, **options)
    file = Path("run/model.ckpt-2.clients.zip")
    file.write_bytes(Path("run/model.ckpt-1.clients.zip").read_bytes())
    if damage == "missing":
        file.unlink()
    found = run(net(), until_step=3, **options)
    assert re.search("passed over.*clients.zip", "".join(capsys.readouterr()))
    assert flat(found.model.parameters()).equal(flat(run(net(), client=slowing).model.parameters()))


@pytest.mark.timeout(120)
def test_memory_that_runs_out_within_a_call_ends_the_run_with_its_cause(monkeypatch):
    """Python announces a text that the heap cannot hold, and then waits for the JVM to read on."""
    monkeypatch.setenv("GARRISON_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx256m")
    write, calls = Connection.write, []

    def announcing(jvm, *values, rows=()):
        if values != ("",) or len(calls) != 7:
            return write(jvm, *values, rows=rows)
        write(jvm, 2**30)
        while True:
            jvm.read_int()

    monkeypatch.setattr(Connection, "write", announcing)
    with pytest.raises(GarrisonError, match="memory ran out: the Java heap"):
        run(net(), client=lambda *_: calls.append(1))
