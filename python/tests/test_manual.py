"""The manual's PyTorch sites, as they are written."""

import os
import re
import sys
from pathlib import Path

import pytest
import torch
from conftest import HOME, finish, result
from transformers import AutoModelForSequenceClassification

pytestmark = pytest.mark.long

TRAINER = """
from transformers import BertConfig, BertForSequenceClassification
from transformers import Trainer, TrainingArguments, set_seed

set_seed(0)
config = BertConfig(
    vocab_size=8, hidden_size=16, num_hidden_layers=1, num_attention_heads=1, intermediate_size=16
)
rows = [{"input_ids": [1 + k % 2, 3 + k % 5], "labels": k % 2} for k in range(160)]
trainer = Trainer(
    BertForSequenceClassification(config),
    TrainingArguments("output", learning_rate=0.02, use_cpu=True, disable_tqdm=True),
    train_dataset=rows,
    eval_dataset=rows[:10],
)
"""


def follow(federation, page, script, beginning=""):
    """Saves a page's first Python block as `script`, and runs its first block of commands."""
    text = (HOME / "docs" / page).read_text().replace("127.0.0.1:7443", federation.address)
    source = re.search("```python\n(.*?)```", text, re.DOTALL)[1]
    session = re.search("```console\n(.*?)```", text, re.DOTALL)[1]
    (federation.folder / script).write_text(beginning + source)
    commands = "\n".join([*re.findall(r"^\$ (.*)", session, re.MULTILINE), "wait $!"])
    path = f"{HOME / 'bin'}:{Path(sys.executable).parent}:{os.environ['PATH']}"
    # A server that outlived a failed site would keep the output open
    cleanup = "trap 'kill $(jobs -p)' ERR\n"
    shell = federation.start(
        "bash", "-ec", cleanup + commands, cwd=federation.folder, env={**os.environ, "PATH": path}
    )
    return finish(shell)


def test_a_trainer_script_joins(federation):
    output = follow(federation, "existing-code.md", "train.py", TRAINER)
    assert result(output)["step"] == "10"
    assert "Site site-3 is opposed or oversized" in output
    export = federation.folder / "rehearsal/export"
    model = AutoModelForSequenceClassification.from_pretrained(export)
    assert model(torch.tensor([[1, 3], [2, 3]])).logits.argmax(1).tolist() == [0, 1]


def test_a_private_site_trains_within_its_budget(federation):
    output = follow(federation, "reference/privacy.md", "private.py")
    assert result(output)["step"] == "50"
    assert 2.9 < float(result(output)["epsilon"]) <= 3
    assert "training accuracy" in output
