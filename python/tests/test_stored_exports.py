"""A release's export loads, and its record still tells its own files from the user's."""

import shutil
from pathlib import Path

import pytest
import torch
import transformers as T
from tiny_models import SIZES, WORDS

from garrison.torch import export

RELEASES = Path(__file__).parent / "releases"


def tokenizer(word):
    return T.BertTokenizer({token: k for k, token in enumerate([*WORDS[:5], word])})


def classifier(word):
    """Returns a model whose base, in the current folder, has a tokenizer of only this word."""
    torch.manual_seed(0)
    config = T.BertConfig(vocab_size=6, max_position_embeddings=32, **SIZES)
    T.BertModel(config).save_pretrained(word)
    tokenizer(word).save_pretrained(word)
    return T.AutoModelForSequenceClassification.from_pretrained(word)


def tokens():
    return T.AutoTokenizer.from_pretrained("export").tokenize("tea coffee milk")


@pytest.fixture(autouse=True, params=["93f77dac", "1c6281ef"])
def stored_export(request, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(RELEASES / request.param / "export", "export")


def test_it_loads_with_its_labels_and_tokenizer():
    scores = T.pipeline("text-classification", "export")("tea", top_k=None)
    assert sorted(score["label"] for score in scores) == ["no", "tea"]
    assert tokens() == ["tea", "[UNK]", "[UNK]"]


def test_another_model_replaces_the_tokenizer_that_the_release_wrote():
    export(classifier("coffee"), "export")
    assert tokens() == ["[UNK]", "coffee", "[UNK]"]


def test_a_tokenizer_that_the_user_saved_since_stays():
    tokenizer("milk").save_pretrained("export")
    export(classifier("coffee"), "export")
    assert tokens() == ["[UNK]", "[UNK]", "milk"]
