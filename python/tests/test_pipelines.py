"""An export works in Transformers' pipeline as the scored model does."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import peft
import pytest
import tiny_models
import torch
import transformers as T
from conftest import HOME
from safetensors import safe_open
from test_exports import adapted, assert_adapters_give, in_own_folder, real, shift  # noqa: F401
from tiny_models import LABELS

from garrison import GarrisonError
from garrison.torch import export, save

TEXTS = ["good", "bad bad", "bad good good"]
ANSWERS = """
import json, sys
import numpy as np
from PIL import Image
from transformers import pipeline

def answers(task, model, **parts):
    ask = pipeline(task, model, device="cpu", **parts)
    if task == "automatic-speech-recognition":
        return [ask(np.sin(np.arange(8000, dtype="f4") / k)) for k in (3, 30)]
    if task == "image-classification":
        return ask([Image.new("RGB", (9, 9), colour) for colour in ("red", "blue")])
    options = {"top_k": None} if task == "text-classification" else {}
    return ask(["good", "bad bad", "bad good good"], **options)

if __name__ == "__main__":
    print(json.dumps([answers(*case) for case in json.loads(sys.argv[1])]))
"""


def classifier():
    tiny_models.write("bert")
    model = T.AutoModelForSequenceClassification.from_pretrained(
        "bert", id2label=dict(enumerate(LABELS))
    )
    for weight in model.parameters():
        # The usual small weights give nearly one answer for all texts
        weight.data.normal_(0, 0.5)
    model.save_pretrained("bert")
    model = T.AutoModelForSequenceClassification.from_pretrained("bert")
    return "text-classification", model, {"tokenizer": T.AutoTokenizer.from_pretrained("bert")}


def adapter_with_a_new_head():
    _, _, parts = classifier()
    model = T.AutoModelForSequenceClassification.from_pretrained(
        "bert", id2label=dict(enumerate("abcd")), ignore_mismatched_sizes=True
    )
    adapter = peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS"))
    return "text-classification", adapter, parts


def generator():
    tiny_models.write("gpt2")
    model = T.AutoModelForCausalLM.from_pretrained("gpt2")
    model.generation_config.update(
        do_sample=False,
        num_beams=2,
        max_new_tokens=3,
        min_new_tokens=3,
        suppress_tokens=[0, 1, 2, 4],
    )
    return "text-generation", model, {"tokenizer": T.AutoTokenizer.from_pretrained("gpt2")}


def image_classifier():
    tiny_models.write("vit")
    model = T.AutoModelForImageClassification.from_pretrained("vit", num_labels=3)
    processor = T.AutoImageProcessor.from_pretrained("vit", image_std=[0.1, 0.2, 0.3])
    return "image-classification", model, {"image_processor": processor}


def recognizer():
    """Whisper, set to German."""
    special = "endoftext startoftranscript en de translate transcribe startofprev notimestamps"
    special = [f"<|{name}|>" for name in special.split()]
    ids = {token: k for k, token in enumerate([*"abcdefgh", *special])}
    tokenizer = T.WhisperTokenizer(ids, [], extra_special_tokens=special[1:])
    sizes = dict(d_model=16, encoder_layers=1, decoder_layers=1, max_source_positions=50)
    sizes |= dict(encoder_attention_heads=2, decoder_attention_heads=2, init_std=1.0)
    ends = dict(pad_token_id=8, bos_token_id=8, eos_token_id=8, decoder_start_token_id=9)
    config = T.WhisperConfig(vocab_size=len(ids), begin_suppress_tokens=None, **sizes, **ends)
    torch.manual_seed(0)
    model = T.WhisperForConditionalGeneration(config)
    model.generation_config = T.GenerationConfig(
        **ends,
        max_new_tokens=6,
        suppress_tokens=list(range(8, len(ids))),
        is_multilingual=True,
        lang_to_id={"<|en|>": 10, "<|de|>": 11},
        task_to_id={"translate": 12, "transcribe": 13},
        no_timestamps_token_id=15,
        language="german",
        task="transcribe",
    )
    parts = {"tokenizer": tokenizer, "feature_extractor": T.WhisperFeatureExtractor(chunk_length=1)}
    return "automatic-speech-recognition", model, parts


def rounded(answers):
    """PyTorch's kernels depend on the weights' alignment."""
    return json.loads(json.dumps(answers), parse_float=lambda x: pytest.approx(float(x), abs=1e-5))


def test_a_fresh_process_gets_the_scored_models_answers(real, caplog, monkeypatch):  # noqa: F811
    exec(ANSWERS, scope := {"__name__": "answers"})
    cases, expected, top = [], [], Path.cwd()
    for build in classifier, adapter_with_a_new_head, generator, image_classifier, recognizer:
        (top / build.__name__).mkdir()
        monkeypatch.chdir(top / build.__name__)
        task, model, parts = build()
        # These have the tokenizer of their own folder
        given = None if task.startswith("text") else list(parts.values())
        caplog.clear()
        save(model, "initial", processor=given)
        assert not [record for record in caplog.records if record.name == "garrison"]
        with real.run():
            shift(real.site(model))
        export(model, "own", processor=given)
        scored = scope["answers"](task, model.eval(), **parts)
        assert scored[0] != scored[1]
        cases += [(task, str(Path.cwd() / folder)) for folder in ("out", "own")]
        expected += 2 * [scored]
    fresh = [sys.executable, "-c", ANSWERS, json.dumps(cases)]
    got = json.loads(subprocess.run(fresh, stdout=subprocess.PIPE, check=True).stdout)
    for case, one, scored in zip(cases, got, expected, strict=True):
        assert one == rounded(scored), case
    for folder in "out", "own":
        loaded = T.WhisperForConditionalGeneration.from_pretrained(folder)
        assert loaded.generation_config.language == "german"


def test_a_folder_of_save_pretrained_keeps_its_tokenizer(real):  # noqa: F811
    _, model, parts = classifier()
    model.save_pretrained("initial")
    parts["tokenizer"].save_pretrained("initial")
    with real.run():
        shift(real.site(model))
    assert T.AutoTokenizer.from_pretrained("out")(TEXTS) == parts["tokenizer"](TEXTS)


@pytest.mark.parametrize("build", [classifier, adapter_with_a_new_head])
def test_equal_tensors_with_other_outputs_are_reported(build, caplog):
    _, model, _ = build()
    next(
        one for name, one in model.named_modules() if name.endswith("pooler")
    ).activation = torch.nn.ReLU()
    for write in save, export:
        caplog.clear()
        write(model.train(), write.__name__)
        assert "gives other outputs" in caplog.text and model.training


def test_code_stays_out_of_the_export(caplog):
    class WithCode(T.BertTokenizer):
        def save_pretrained(self, folder):
            super().save_pretrained(folder)
            Path(folder, "tokenization.py").write_text("print('code')")

    _, model, _ = classifier()
    export(model, "own", processor=WithCode.from_pretrained("bert"))
    assert "tokenization.py" in caplog.text and not list(Path("own").rglob("*.py"))
    with pytest.raises(GarrisonError, match="processor: expected a tokenizer"):
        save(model, "initial", processor="bert")


def test_a_missing_or_outdated_tokenizer_is_reported(caplog):
    _, model, parts = classifier()
    parts["tokenizer"].add_tokens(["new"])
    model.resize_token_embeddings(8)
    export(model, "own")
    assert "another vocabulary" in caplog.text
    caplog.clear()
    export(model, "own", processor=parts["tokenizer"])
    assert not caplog.text and "new" in T.AutoTokenizer.from_pretrained("own").get_vocab()
    save(T.BertForSequenceClassification(T.BertConfig(**tiny_models.SIZES)), "initial")
    assert "no tokenizer" in caplog.text
    assert safe_open("initial", "np").metadata()["garrison.format"] == "2"


def test_an_adapter_has_its_base_model_only_if_the_bases_own_folder_differs():
    _, model, _ = adapter_with_a_new_head()
    export(model, "own")
    assert Path("own/base_model.safetensors").exists()
    same = T.AutoModelForSequenceClassification.from_pretrained("bert")
    export(peft.get_peft_model(same, peft.LoraConfig(task_type="SEQ_CLS")), "own")
    assert not {"base_model.safetensors", "config.json"} & {f.name for f in Path("own").iterdir()}


def test_a_pipeline_gets_the_base_tensors_that_an_adapter_has_gained():
    task, model, parts = classifier()
    model = peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS")).eval()
    model.get_base_model().bert.pooler.dense.bias.data += 1
    export(model, "own")
    assert Path("own/base_model.safetensors").exists()
    assert T.pipeline(task, "own")(TEXTS) == rounded(T.pipeline(task, model, **parts)(TEXTS))


def test_the_initial_file_has_the_same_bytes_each_time():
    _, model, parts = classifier()
    parts["tokenizer"](TEXTS, truncation=True, max_length=4)
    for name in "first", "second":
        save(model, name, processor=parts["tokenizer"])
    assert Path("first").read_bytes() == Path("second").read_bytes()


@pytest.mark.parametrize("include_base", [None, True, False])
def test_a_base_model_is_announced_or_chosen(include_base, real, capsys):  # noqa: F811
    # This adapter has new labels, and gains the base model's random pooler.
    model = adapted("bert", task_type="SEQ_CLS")
    options = {} if include_base is None else {"include_base": include_base}
    save(model, "initial", labels=LABELS, **options)
    with real.run():
        shift(real.site(model))
    export(model, "own", labels=LABELS, **options)
    announcements = capsys.readouterr().err.count("includes the whole base model")
    assert announcements == (2 if include_base is None else 0)
    for folder in "out", "own":
        assert json.loads(Path(folder, "labels.json").read_bytes()) == LABELS
        for name in "base_model.safetensors", "config.json":
            assert Path(folder, name).exists() == (include_base is not False)
    assert_adapters_give(tiny_models.outputs("bert", model), "bert", "out", "own")


def test_include_base_acts_or_is_reported(caplog):
    _, model, _ = classifier()
    export(model, "whole", include_base=False)
    assert "include_base is ignored" in caplog.text
    model = peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS"))
    for include_base in True, False:
        export(model, "own", include_base=include_base)
        assert Path("own/base_model.safetensors").exists() == include_base
    with pytest.raises(GarrisonError, match="include_base: expected True"):
        save(model, "initial", include_base="false")


def test_an_adapters_initial_file_of_0_5_0_ends_as_a_pipeline(real):  # noqa: F811
    shutil.copy(HOME / "python/tests/releases/0532cd6c/adapter.safetensors", "initial")
    assert safe_open("initial", "np").metadata()["garrison.format"] == "4"
    with real.run():
        shift(site := real.site())
    loaded = T.pipeline("text-classification", "out")
    assert loaded.tokenizer.tokenize("good tea") == ["good", "[UNK]"]
    assert {answer["label"] for answer in loaded("good", top_k=None)} == set(LABELS)
    factors = {name: tensor for name, tensor in loaded.model.named_parameters() if "lora_" in name}
    assert len(factors) == 4
    for name, tensor in factors.items():
        assert tensor.tolist() == site.tensors[f"base_model.model.{name}"].tolist()
