"""make_formats.py FOLDER: run it with a release's package, to store the formats new in 0.5.0."""

import shutil
import sys
import tempfile
from contextlib import chdir
from pathlib import Path

import numpy as np
import peft
import torch
import transformers

import garrison.flower
import garrison.torch

sys.path.append(str(Path(__file__).parents[1]))
import test_ddp
import tiny_models

folder = Path(sys.argv[1]).absolute()
folder.mkdir(exist_ok=True)
arrays = {"z": np.float32([1, 2]), "a": np.float32([3])}
garrison.flower.save(arrays, folder / "ordered.safetensors", state=[])

with tempfile.TemporaryDirectory() as scratch, chdir(scratch):
    torch.manual_seed(0)
    config = transformers.BertConfig(vocab_size=7, max_position_embeddings=32, **tiny_models.SIZES)
    transformers.BertModel(config).save_pretrained("bert")
    tokenizer = transformers.BertTokenizer({w: k for k, w in enumerate(tiny_models.WORDS)})
    model = peft.get_peft_model(tiny_models.load("bert", 0), peft.LoraConfig(task_type="SEQ_CLS"))
    file = folder / "adapter.safetensors"
    garrison.torch.save(model, file, labels=tiny_models.LABELS, processor=tokenizer)

    # The server breaks off after two rounds of a site with two processes.
    test_ddp.launch(Path(scratch), [f"{kind}-restart" for kind in test_ddp.TRAINERS])
    for kind in test_ddp.TRAINERS:
        shutil.copyfile(f"{kind}-restart/home/{kind}-progress.pt", folder / f"{kind}-progress.pt")
