"""Folders of tiny random models without heads, as on the hub, with examples for them."""

from pathlib import Path

import numpy as np
import torch
import transformers
from PIL import Image

LABELS = ["yes", "no", "später"]
WORDS = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "good", "bad"]
SIZES = dict(hidden_size=8, num_hidden_layers=1, num_attention_heads=2, intermediate_size=8)
STAGES = dict(hidden_sizes=[8, 8], depths=[1, 1])
TEXT = {
    "bert": SIZES,
    "roberta": SIZES,
    "mpnet": SIZES,
    "deberta-v2": SIZES,
    "llama": SIZES,
    "distilbert": dict(dim=8, n_layers=1, n_heads=2, hidden_dim=8),
    "gpt2": dict(n_embd=8, n_layer=1, n_head=2),
    "t5": dict(d_model=8, d_kv=4, d_ff=8, num_layers=1, num_heads=2, decoder_start_token_id=0),
    "bart": dict(d_model=16, encoder_layers=1, decoder_layers=1),
}
IMAGES = {
    "vit": dict(SIZES, image_size=32),
    "dinov2": dict(SIZES, image_size=32, patch_size=16),
    "swin": dict(image_size=32, embed_dim=8, depths=[1], num_heads=[2], window_size=2),
    "resnet": dict(STAGES, embedding_size=8),
    "convnext": dict(STAGES, num_stages=2),
    "mobilenet_v1": dict(depth_multiplier=0.01, initializer_range=0.5),
}


def write(kind):
    """Writes `kind`, `kind`-data and labels.txt into the current folder."""
    torch.manual_seed(1)
    Path("labels.txt").write_text("\n".join(LABELS), "utf-8")
    if kind in TEXT:
        tokens = dict(vocab_size=7, pad_token_id=0, bos_token_id=2, eos_token_id=3)
        config = transformers.AutoConfig.for_model(kind, **TEXT[kind], **tokens)
        transformers.BertTokenizer(
            {word: k for k, word in enumerate(WORDS)},
            model_input_names=["input_ids", "attention_mask"],
        ).save_pretrained(kind)
        Path(f"{kind}-data").write_text("text,label\ngood good,yes\nbad,no\n")
    else:
        config = transformers.AutoConfig.for_model(kind, **IMAGES[kind])
        Path(kind).mkdir()
        Path(kind, "preprocessor_config.json").write_text(
            '{"image_processor_type": "ViTImageProcessor", "size": 32}'
        )
        for k, label in enumerate(LABELS):
            (folder := Path(f"{kind}-data", label)).mkdir(parents=True)
            pixels = np.random.default_rng(k).integers(0, 256, (9, 9), "u1")
            Image.fromarray(pixels).save(folder / "a.PNG")
            (folder / "._a.PNG").write_text("what macOS leaves")
    # A BERT that was trained on masked words lacks the pooler inside its body
    loader = transformers.AutoModelForMaskedLM if kind == "bert" else transformers.AutoModel
    loader.from_config(config).save_pretrained(kind)


def load(kind, seed, folder=None):
    torch.manual_seed(seed)
    task = "Sequence" if kind in TEXT else "Image"
    loader = getattr(transformers, f"AutoModelFor{task}Classification")
    return loader.from_pretrained(folder) if folder else loader.from_pretrained(kind, num_labels=3)


@torch.no_grad()
def outputs(kind, model):
    if kind in TEXT:
        return model.eval()(input_ids=torch.tensor([[2, 5, 6, 3]])).logits
    return model.eval()(pixel_values=torch.linspace(-3, 3, 3072).reshape(1, 3, 32, 32)).logits
