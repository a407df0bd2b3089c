"""An export keeps the user's own files in its folder, and replaces those of an earlier export."""

import shutil
from pathlib import Path

import peft
import pytest
import transformers as T
from test_exports import in_own_folder, real, shift  # noqa: F401
from test_pipelines import classifier, generator, image_classifier, recognizer
from tiny_models import SIZES, WORDS

from garrison import GarrisonError
from garrison.torch import export, save


def contents(folder):
    return {file.name: file.read_bytes() for file in Path(folder).iterdir()}


def cased_tokenizer():
    return T.AutoTokenizer.from_pretrained("bert", do_lower_case=False)


def tokens(text):
    return T.pipeline("text-classification", "own").tokenizer.tokenize(text)


@pytest.mark.parametrize("is_adapter", [False, True])
@pytest.mark.parametrize("has_earlier_export", [False, True])
def test_a_saved_tokenizer_stays(is_adapter, has_earlier_export, caplog):
    _, model, _ = classifier()
    if is_adapter:
        model = peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS"))
    if has_earlier_export:
        export(model, "own")
    cased_tokenizer().save_pretrained("own")
    for _ in range(2):
        export(model, "own")
        assert tokens("good GOOD") == ["good", "[UNK]"]
    assert "own keeps its own tokenizer" in caplog.text


def test_the_files_that_a_model_was_loaded_from_are_not_replaced():
    _, model, _ = classifier()
    Path("link").symlink_to(Path(model.name_or_path).absolute())
    before = contents("link")
    with pytest.raises(GarrisonError, match="this call reads"):
        save(model, "link/model.safetensors")
    with pytest.raises(GarrisonError, match="this call reads"):
        export(model, "link")
    with pytest.raises(GarrisonError, match="this call reads"):
        export(peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS")), "link")
    assert contents("link") == before


def test_a_model_from_an_earlier_export_replaces_that_export():
    _, model, _ = classifier()
    export(model, "own")
    earlier = contents("own")["model.safetensors"]
    loaded = type(model).from_pretrained("own")
    next(loaded.parameters()).data += 1
    export(loaded, "own")
    assert contents("own")["model.safetensors"] != earlier


def test_a_saved_copy_of_the_bases_tokenizer_brings_no_warning_and_no_base_model(caplog):
    _, model, parts = classifier()
    parts["tokenizer"].save_pretrained("own")
    caplog.clear()
    export(peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS")), "own")
    assert not caplog.text and "base_model.safetensors" not in contents("own")


def test_a_linked_vocabulary_stays_and_is_not_mixed_with_the_bases_tokenizer():
    _, model, _ = classifier()
    Path("words").write_text("\n".join([*WORDS[:5], "tea", "milk"]))
    Path("own").mkdir()
    Path("own/vocab.txt").symlink_to("../words")
    export(model, "own")
    assert tokens("tea good") == ["tea", "[UNK]"] and Path("own/vocab.txt").is_symlink()


def test_a_chat_template_alone_gets_the_bases_tokenizer():
    _, model, _ = classifier()
    Path("own").mkdir()
    Path("own/chat_template.jinja").write_text("mine")
    export(model, "own")
    assert tokens("good") == ["good"] and contents("own")["chat_template.jinja"] == b"mine"


def test_a_saved_image_processor_stays():
    _, model, parts = image_classifier()
    parts["image_processor"].save_pretrained("own")
    before = contents("own")
    export(model, "own")
    assert before.items() < contents("own").items()


def test_a_saved_tokenizer_gets_the_bases_feature_extractor():
    _, model, parts = recognizer()
    export(model, "base", processor=list(parts.values()))
    parts["tokenizer"].model_max_length = 99
    parts["tokenizer"].save_pretrained("own")
    export(type(model).from_pretrained("base"), "own")
    assert T.AutoTokenizer.from_pretrained("own").model_max_length == 99
    assert T.AutoFeatureExtractor.from_pretrained("own").chunk_length == 1


def test_a_given_tokenizer_replaces_the_folders_and_outlasts_the_next_export():
    _, model, parts = classifier()
    parts["tokenizer"].save_pretrained("own")
    for processor in cased_tokenizer(), None, None:
        export(model, "own", processor=processor)
        assert tokens("GOOD") == ["[UNK]"]


@pytest.mark.parametrize("is_given", [False, True])
def test_another_models_export_replaces_the_whole_exported_tokenizer(is_given):
    _, model, _ = classifier()
    for _ in range(2):
        export(model, "own", processor=cased_tokenizer() if is_given else None)
    model.save_pretrained("other")
    Path("other/vocab.txt").write_text("\n".join([*WORDS[:5], "tea", "milk"]))
    export(type(model).from_pretrained("other"), "own")
    assert tokens("tea good") == ["tea", "[UNK]"]


def test_saved_generation_settings_stay_and_only_an_exports_are_replaced(caplog):
    def exported_beams(model):
        export(model, "own")
        return T.GenerationConfig.from_pretrained("own").num_beams or 1

    _, changed, _ = generator()
    unchanged = T.AutoModelForCausalLM.from_pretrained("gpt2")
    T.GenerationConfig(num_beams=5).save_pretrained("own")
    assert exported_beams(unchanged) == 5
    assert_refused(changed, "generation_config.json")
    Path("own/generation_config.json").unlink()
    assert [exported_beams(model) for model in (changed, unchanged)] == [2, 1]
    assert caplog.text.count("keeps its own generation_config.json") == 1


def test_an_export_replaces_damaged_weights():
    _, model, _ = classifier()
    export(model, "own")
    Path("own/model.safetensors").write_text("damaged")
    export(model, "own")
    assert tokens("good") == ["good"]


def test_an_export_has_the_same_bytes_each_time_and_starts_a_run(real):  # noqa: F811
    _, model, _ = classifier()
    export(model, "own")
    shutil.copytree("own", "initial")
    export(model, "own")
    assert contents("own") == contents("initial")
    with real.run():
        shift(real.site(model))
    assert contents("out")["tokenizer.json"] == contents("own")["tokenizer.json"]


def as_adapter(model):
    return peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS"))


def assert_refused(model, cause, **options):
    before = contents("own")
    with pytest.raises(GarrisonError, match=f"no export wrote its .*{cause}"):
        export(model, "own", **options)
    assert contents("own") == before


@pytest.mark.parametrize("kind", ["whole", "shards", "adapter", "adapter_over_whole"])
@pytest.mark.parametrize("has_earlier_export", [False, True])
def test_another_saved_model_is_not_replaced(kind, has_earlier_export):
    _, model, _ = classifier()
    if kind == "adapter":
        model = as_adapter(model)
    if has_earlier_export:
        export(model, "own")
    model.save_pretrained("own", **({"max_shard_size": "2KB"} if kind == "shards" else {}))
    assert_refused(as_adapter(model) if kind == "adapter_over_whole" else model, "safetensors")


@pytest.mark.parametrize("name", ["config.json", "model.safetensors", "labels.json"])
def test_a_users_file_with_the_name_of_an_exports_is_not_replaced(name):
    _, model, _ = classifier()
    Path("own").mkdir()
    Path("own", name).write_text("mine")
    assert_refused(model, name, labels=[f"class {k}" for k in range(model.config.num_labels)])


def test_an_export_without_a_tokenizer_replaces_itself_and_keeps_the_users_labels():
    config = T.BertConfig(vocab_size=6, max_position_embeddings=32, **SIZES)
    model = T.BertForSequenceClassification(config)
    export(model, "own", labels=["no", "yes"])
    export(model, "own")
    assert "labels.json" not in contents("own")
    Path("own/labels.json").write_text("mine")
    export(model, "own")
    assert contents("own")["labels.json"] == b"mine"
