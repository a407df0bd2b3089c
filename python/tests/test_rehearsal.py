"""garrison site rehearse, with real scripts and a real server."""

import json
import os
import signal
import sys

import numpy as np
import pytest
import torch
from conftest import BRIEF_JVM, HOME, finish, read_until, result
from safetensors.numpy import load_file

import garrison
from garrison import GarrisonError

LOOP = """
import os, subprocess
import numpy as np
import garrison

k = garrison.site_number()
x = np.random.default_rng(k).normal(size=(200, 30))
y = x @ np.arange(30) / 10
# Neither this child nor the site itself may outlive the rehearsal
child = subprocess.Popen(["sleep", "1000"])
print(os.getpid(), child.pid, file=open("pids", "a"), flush=True)

def loss(tensors):
    return float(np.mean((x @ tensors["w"] - y) ** 2))

site = garrison.Site({"w": np.zeros(30)}, evaluate=loss)
for round in site:
    w = round.tensors["w"]
    if (k, round.step) == (1, 2):
        exec(os.environ.get("AT_ROUND_3", ""))
    round.send({"w": w - 0.5 * x.T @ (x @ w - y) / len(x)})
print(k, garrison.site_count(), file=open("ends", "a"))
"""
PAUSE = "open('paused', 'w').close(); open('go').read()"
LIAR = "--sites 4 --f 1 --liars 1 --rounds 10"

TRAINER = """
import garrison.transformers
import transformers as T

T.set_seed(0)
words = "[PAD] [UNK] [CLS] [SEP] [MASK] good bad".split()
tokenizer = T.BertTokenizer({word: k for k, word in enumerate(words)})
sizes = dict(hidden_size=16, num_hidden_layers=1, num_attention_heads=1, intermediate_size=16)
config = T.BertConfig(vocab_size=7, id2label={0: "good", 1: "bad"}, **sizes)
rows = [{**tokenizer(config.id2label[k % 2]), "labels": k % 2} for k in range(960)]
trainer = T.Trainer(
    T.BertForSequenceClassification(config),
    T.TrainingArguments("output", learning_rate=0.01, use_cpu=True, save_steps=20),
    train_dataset=rows[garrison.site_number() :: garrison.site_count()],
    eval_dataset=rows[:10],
    processing_class=tokenizer,
    callbacks=[T.EarlyStoppingCallback()],
)
garrison.transformers.train(trainer)
trainer.save_model()
"""

LIGHTNING = """
import garrison.lightning
import lightning as L
import torch
from torch.utils.data import DataLoader, TensorDataset

class Line(L.LightningModule):
    def __init__(self):
        super().__init__()
        self.fc, self.own = torch.nn.Linear(30, 1), torch.nn.Linear(1, 1)
    def training_step(self, batch):
        return torch.nn.functional.mse_loss(self.fc(batch[0]), batch[1])
    def validation_step(self, batch):
        self.log("val_loss", self.training_step(batch))
    def configure_optimizers(self):
        return torch.optim.SGD(self.parameters(), 0.05)

torch.manual_seed(garrison.site_number())
x = torch.randn(320, 30)
loader = DataLoader(TensorDataset(x, x.sum(1, keepdim=True)), 32, shuffle=True)
trainer = L.Trainer(max_epochs=4, accelerator="cpu")
garrison.lightning.fit(trainer, Line(), loader, loader, save_options={"local": ["own"]})
trainer.save_checkpoint("trained.ckpt")
"""

FLOWER_CLIENT = """
import garrison.flower
import numpy as np
from flwr.client import NumPyClient

x = np.random.default_rng(garrison.site_number()).normal(size=(200, 30))

class Client(NumPyClient):
    def get_parameters(self, config):
        return [np.zeros(30)]
    def fit(self, arrays, config):
        return [arrays[0] - 0.5 * x.T @ x @ (arrays[0] - 1) / len(x)], len(x), {}
    def evaluate(self, arrays, config):
        return float(np.mean((x @ (arrays[0] - 1)) ** 2)), len(x), {}

garrison.flower.join(Client(), "zurich.invite", "site-home")
"""

FLOWER_APP = """
import garrison.flower
import numpy as np
from flwr.app import ArrayRecord, Message, MetricRecord, RecordDict
from flwr.clientapp import ClientApp

app = ClientApp()

def read(message, context):
    assert context.node_config["num-partitions"] == 3
    x = np.random.default_rng(context.node_config["partition-id"]).normal(size=(200, 30))
    return x, message.content["arrays"].to_numpy_ndarrays()[0]

@app.train()
def train(message, context):
    x, w = read(message, context)
    arrays = ArrayRecord([w - 0.5 * x.T @ x @ (w - 1) / len(x)])
    return Message(RecordDict({"arrays": arrays}), reply_to=message)

@app.evaluate()
def evaluate(message, context):
    x, w = read(message, context)
    metrics = MetricRecord({"loss": float(np.mean((x @ (w - 1)) ** 2))})
    return Message(RecordDict({"metrics": metrics}), reply_to=message)

garrison.flower.join(app, model=[np.zeros(30)])
"""

DDP = """
import garrison, garrison.torch
import torch

torch.distributed.init_process_group("gloo")
model = torch.nn.parallel.DistributedDataParallel(torch.nn.Linear(30, 1))
torch.manual_seed(2 * garrison.site_number() + torch.distributed.get_rank())
x, optimizer = torch.randn(200, 30), torch.optim.SGD(model.parameters(), 0.25)
for round in garrison.Site(model):
    garrison.torch.set_tensors(model, round.tensors)
    optimizer.zero_grad()
    torch.nn.functional.mse_loss(model(x), x.sum(1, keepdim=True)).backward()
    optimizer.step()
    round.send(model)
torch.distributed.destroy_process_group()
"""


@pytest.fixture
def rehearse(tmp_path, start):
    def rehearse(script, options, launcher="", **variables):
        (tmp_path / "train.py").write_text(script)
        command = f"site rehearse {options} --".split() + [sys.executable, *launcher.split()]
        command.append("train.py")
        environment = {**os.environ, **BRIEF_JVM, **variables}
        # A shell's background jobs ignore SIGINT, and their children would inherit that
        before = signal.signal(signal.SIGINT, signal.default_int_handler)
        try:
            return start(HOME / "bin/garrison", *command, cwd=tmp_path, env=environment)
        finally:
            signal.signal(signal.SIGINT, before)

    return rehearse


def suspects(folder):
    workers = json.loads((folder / "rehearsal/run/outcome.json").read_bytes())["workers"]
    return [worker["name"] for worker in workers if worker["faulty"]]


def survivors(folder):
    """Of the processes that LOOP has listed. One that only awaits its parent has ended."""

    def runs(pid):
        try:
            with open(f"/proc/{pid}/stat") as stat:
                return stat.read().rpartition(") ")[2][0] not in "ZX"
        except (FileNotFoundError, ProcessLookupError):
            return False

    return list(filter(runs, (folder / "pids").read_text().split()))


def test_a_crash_ends_the_rehearsal_and_the_same_command_names_the_liar(rehearse, tmp_path):
    said = finish(rehearse(LOOP, LIAR, AT_ROUND_3="1 / 0"), 1)
    assert (
        'train.py", line' in said and "ZeroDivisionError: division by zero\nerror: site-1" in said
    )
    assert not survivors(tmp_path) and not (tmp_path / "rehearsal/export").exists()
    said = finish(rehearse(LOOP, LIAR, https_proxy="no proxy"))
    assert "resuming after round" in said and "--aggregator anchored" in said and "warn" not in said
    assert suspects(tmp_path) == ["site-3"] and not survivors(tmp_path)
    # The initial loss is about 85
    assert float(result(said)["loss"]) < 1
    assert (tmp_path / "ends").read_text() == "3 4\n2 4\n1 4\n0 4\n"
    assert load_file(tmp_path / "rehearsal/export/model.safetensors")["w"].shape == (30,)
    assert "other settings" in finish(rehearse(LOOP, "--sites 5"), 2)
    assert "an earlier train.py" in finish(rehearse(LOOP + "# edited", LIAR), 2)


CONSTANT = """
import numpy as np
import garrison

change = [1, 3, 100][garrison.site_number()]
for round in garrison.Site({"w": np.zeros(4)}):
    round.send({"w": round.tensors["w"] + change})
"""


def test_the_server_forges_the_liars_update_from_the_honest_ones(rehearse, tmp_path):
    options = "--sites 3 --liars 1 --rounds 2 --aggregator average --attack empire,epsilon:5"
    assert "not tested: attacks other than empire" in finish(rehearse(CONSTANT, options))
    # In each round, the mean of 1, 3 and -5 times their mean is -2
    assert load_file(tmp_path / "rehearsal/export/model.safetensors")["w"].tolist() == [-4] * 4


@pytest.mark.long
def test_a_rehearsal_under_drift_resumes_and_learns(rehearse):
    options = f"{LIAR} --attack drift"
    finish(rehearse(LOOP, options, AT_ROUND_3="1 / 0"), 1)
    assert "other settings" in finish(rehearse(LOOP, f"{LIAR} --attack little"), 2)
    said = finish(rehearse(LOOP, options))
    assert "resuming after round" in said and float(result(said)["loss"]) < 1


@pytest.mark.long
@pytest.mark.parametrize("end", [signal.SIGINT, signal.SIGKILL])
def test_a_signal_leaves_no_process_and_the_resumed_model_is_the_same(end, rehearse, tmp_path):
    for name in "paused", "go":
        os.mkfifo(tmp_path / name)
    first = rehearse(LOOP, LIAR, AT_ROUND_3=PAUSE)
    with open(tmp_path / "paused") as paused:
        paused.read()
    assert "another rehearsal" in finish(rehearse(LOOP, LIAR), 2)
    # A terminal signals the whole group
    os.killpg(first.pid, end)
    if end == signal.SIGINT:
        read_until(first, "stopping after this round")
        (tmp_path / "go").write_text("")
        assert "the same command resumes" in finish(first, 130)
        assert not survivors(tmp_path)
    else:
        finish(first, -end)
    assert "resuming after round" in finish(rehearse(LOOP, LIAR))
    assert not survivors(tmp_path)
    assert "is complete" in (again := finish(rehearse(LOOP, LIAR))) and "starting" not in again
    finish(rehearse(LOOP, f"{LIAR} --dir whole,1"))
    resumed, whole = (
        tmp_path / f"{one}/export/model.safetensors" for one in ("rehearsal", "whole,1")
    )
    np.testing.assert_array_equal(load_file(resumed)["w"], load_file(whole)["w"])


@pytest.mark.long
def test_the_script_runs_unchanged_at_a_real_site(rehearse, federation, start, tmp_path):
    finish(rehearse(LOOP, "--sites 1 --rounds 3"))
    federation.invite("zurich")
    federation.experiment = "--experiment tensors,file:rehearsal/initial.safetensors"
    server = federation.listen("--nb-workers 1 --aggregator average --max-step 3 --export-dir out")
    variables = {**os.environ, "GARRISON_INVITATION": "zurich.invite"}
    assert start(sys.executable, "train.py", cwd=tmp_path, env=variables).wait() == 0
    finish(server)
    rehearsed = load_file(tmp_path / "rehearsal/export/model.safetensors")["w"]
    for folder in "out", "site-home":
        real = load_file(tmp_path / folder / "model.safetensors")["w"]
        np.testing.assert_array_equal(real, rehearsed)


@pytest.mark.long
def test_a_trainer_ends_with_a_named_liar_and_a_pipeline(rehearse, tmp_path):
    from transformers import pipeline

    said = finish(rehearse(TRAINER, "--sites 3 --liars 1"))
    assert suspects(tmp_path) == ["site-2"] and said.count("early stopping is ignored") == 1
    for folder in "rehearsal/export", "output":
        answers = pipeline("text-classification", str(tmp_path / folder))(["good", "bad"])
        assert [answer["label"] for answer in answers] == ["good", "bad"]
    assert not list(tmp_path.glob("output/checkpoint-*"))


@pytest.mark.long
@pytest.mark.parametrize("name", ["LIGHTNING", "FLOWER_CLIENT", "FLOWER_APP"])
def test_other_libraries_learn_beside_a_liar(name, rehearse, tmp_path):
    said = finish(rehearse(globals()[name], "--sites 3 --liars 1"))
    # The initial loss is about 30
    assert suspects(tmp_path) == ["site-2"] and float(result(said)["loss"]) < 1
    assert "site_number" not in said and not (tmp_path / "site-home").exists()
    assert not any(
        "own" in key for key in load_file(tmp_path / "rehearsal/export/model.safetensors")
    )


@pytest.mark.long
def test_a_site_may_have_two_processes(rehearse, tmp_path):
    finish(rehearse(DDP, "--sites 2", "-m torch.distributed.run --standalone --nproc-per-node 2"))
    weight = load_file(tmp_path / "rehearsal/export/model.safetensors")["weight"]
    # Each round about halves the distance to the solution
    np.testing.assert_allclose(weight, 1, atol=0.1)


@pytest.mark.long
def test_a_script_that_takes_no_share_is_warned_and_one_that_leaves_is_named(rehearse):
    script = "import garrison, numpy\nfor round in garrison.Site({'w': numpy.zeros(1)}): break"
    said = finish(rehearse(script, "--sites 2"), 1)
    assert "has not called garrison.site_number()" in said and "ended before the run" in said


def test_outside_a_rehearsal_a_site_has_all_its_data_and_needs_an_invitation(monkeypatch):
    assert (garrison.site_number(), garrison.site_count()) == (0, 1)
    with pytest.raises(GarrisonError, match="GARRISON_INVITATION"):
        garrison.Site(torch.nn.Linear(1, 1))
    for value in "1", "-1", "one":
        monkeypatch.setenv("GARRISON_SITE_NUMBER", value)
        with pytest.raises(GarrisonError, match="GARRISON_SITE_NUMBER: expected"):
            garrison.site_number()


@pytest.mark.parametrize(
    "outputs, label, kind",
    [(1, 0.5, "regression"), (2, [0.0, 1.0], "multi_label_classification"), (2, 1, None)],
)
def test_a_trainers_export_has_the_kind_of_problem_that_its_first_step_will_set(
    outputs, label, kind, tmp_path, monkeypatch
):
    import transformers as T
    from tiny_models import SIZES

    from garrison._rehearsal.transformers_trainer import rehearsing

    monkeypatch.setenv("GARRISON_REHEARSAL", str(tmp_path))
    model = T.BertForSequenceClassification(T.BertConfig(vocab_size=7, num_labels=outputs, **SIZES))
    arguments = T.TrainingArguments(str(tmp_path / "own"), use_cpu=True)
    trainer = T.Trainer(model, arguments, train_dataset=[{"input_ids": [1], "labels": label}])
    with rehearsing(trainer, {}):
        assert model.config.problem_type == kind
    assert arguments.output_dir == str(tmp_path / "own")
