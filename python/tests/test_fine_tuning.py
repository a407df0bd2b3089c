"""Tiny random models of Hugging Face's libraries, with real sites and no download."""

import copy
import runpy
from concurrent.futures import Future
from pathlib import Path
from threading import Thread

import numpy as np
import peft
import pytest
import torch
import transformers
from conftest import HOME, finish, result
from safetensors.torch import load_file
from transformers import AutoModelForCausalLM, GPT2Config

from garrison import GarrisonError, Site, simulate
from garrison.torch import freeze_lora_a, get_tensors, save, set_tensors

TOKENS = torch.arange(8)[None]
RUN = "--aggregator average --max-step 2 --export-dir out"


def gpt(seed=0):
    torch.manual_seed(seed)
    config = GPT2Config(
        vocab_size=16, n_positions=8, n_embd=8, n_layer=1, n_head=1, bos_token_id=0, eos_token_id=0
    )
    return AutoModelForCausalLM.from_config(config).eval()


def lora(base, seed=0):
    torch.manual_seed(seed)
    return peft.get_peft_model(base, peft.LoraConfig(r=2, fan_in_fan_out=True)).eval()


def logits(model):
    return model(TOKENS).logits


def train(site, model, loss_of=lambda model: model(TOKENS, labels=TOKENS).loss):
    optimizer = torch.optim.SGD(model.parameters(), 0.1)
    for round in site:
        set_tensors(model, round.tensors)
        optimizer.zero_grad()
        (loss := loss_of(model)).backward()
        optimizer.step()
        round.send(model, loss.item())


def lying(site):
    """Starts a site that changes every tensor, each in another way."""

    def lie():
        random = np.random.default_rng(0)
        try:
            for round in site:
                round.send({n: t + random.random(t.shape) for n, t in round.tensors.items()}, 0)
            ended.set_result(site.tensors)
        except Exception as error:
            ended.set_exception(error)

    ended = Future()
    Thread(target=lie, daemon=True).start()
    return ended


def test_an_adapter_trains_and_loads_and_a_liar_changes_nothing_frozen(federation, tmp_path):
    first, model, other = lora(gpt()), lora(gpt(), seed=1), lora(gpt(seed=1))
    for each in first, model, other:
        freeze_lora_a(each)
    save(first, tmp_path / "initial.safetensors")
    zurich, bern = federation.invite("zurich"), federation.invite("bern")
    server = federation.listen(f"{RUN} --nb-workers 2 --min-sites 2")
    with pytest.raises(GarrisonError, match="another base model"):
        list(Site(*zurich, other, max_wait=0))
    liar = lying(Site(*bern, max_wait=0))
    train(site := Site(*zurich, model, max_wait=0), model)
    assert "another base model" in finish(server)
    before, after = first.state_dict(), load_file(tmp_path / "out/model.safetensors")
    changed = [name for name in before if not torch.equal(before[name], after[name])]
    assert changed == list(site.tensors) == [name for name in before if "lora_B" in name]
    np.testing.assert_equal(liar.result(), dict(get_tensors(model)))
    model.save_pretrained(tmp_path / "own")
    for folder in "out", "own":
        loaded = peft.PeftModel.from_pretrained(gpt(), tmp_path / folder)
        assert torch.equal(logits(loaded), logits(model))
    assert not torch.equal(logits(first), logits(model))


def test_freezing_a_keeps_the_outputs_of_a_trained_adapter():
    model = lora(gpt())
    set_tensors(model, {n: t + 1 for n, t in get_tensors(model).items() if "lora_B" in n})
    before = logits(model)
    freeze_lora_a(model, seed=7)
    assert torch.equal(logits(model), before)
    with pytest.raises(GarrisonError, match="no LoRA layer"):
        freeze_lora_a(gpt())


@pytest.mark.long
def test_a_liar_unties_nothing(federation, tmp_path):
    save(gpt(), tmp_path / "initial.safetensors")
    site = Site(*federation.invite("bern"), get_tensors(gpt()), max_wait=0)
    server = federation.listen(f"{RUN} --nb-workers 1")
    lying(site).result()
    finish(server)
    loaded, model = AutoModelForCausalLM.from_pretrained(tmp_path / "out"), gpt()
    model.load_state_dict(load_file(tmp_path / "out/model.safetensors"))
    assert loaded.lm_head.weight is loaded.transformer.wte.weight
    assert torch.equal(logits(loaded), logits(model))
    assert not torch.equal(logits(loaded), logits(gpt()))


@pytest.mark.long
@pytest.mark.parametrize("dtype", [torch.bfloat16, torch.float16])
def test_shards_in_half_precision_go_in_and_a_model_comes_out(dtype, federation, tmp_path):
    gpt().to(dtype).save_pretrained(tmp_path / "initial.safetensors", max_shard_size=600)
    model = gpt().to(dtype).float().requires_grad_(False)
    model.transformer.h.requires_grad_()
    wrapped = torch.nn.DataParallel(torch.compile(model, backend="eager"))
    site = Site(*federation.invite("zurich"), wrapped, max_wait=0)
    server = federation.listen(f"{RUN} --nb-workers 1 --experiment-args train:*.h")
    train(site, model)
    finish(server)
    loaded = AutoModelForCausalLM.from_pretrained(tmp_path / "out")
    torch.testing.assert_close(loaded.state_dict(), model.to(dtype).state_dict(), rtol=0, atol=0)


@pytest.mark.long
def test_an_adapters_folder_goes_in_and_comes_out(federation, tmp_path):
    (model := lora(gpt())).save_pretrained(tmp_path / "initial.safetensors")
    site = Site(*federation.invite("zurich"), model, max_wait=0)
    server = federation.listen(f"{RUN} --nb-workers 1")
    train(site, model)
    assert "base models are not compared" in finish(server)
    loaded = peft.PeftModel.from_pretrained(gpt(), tmp_path / "out")
    assert torch.equal(logits(loaded), logits(model))


@pytest.mark.long
@pytest.mark.parametrize("dtype", [torch.bfloat16, torch.float16])
def test_a_narrow_site_under_opacus_keeps_its_own_head(dtype, federation, tmp_path):
    from opacus import GradSampleModule

    torch.manual_seed(0)
    first = torch.nn.Sequential(*(torch.nn.Linear(200, 200) for _ in range(3)))
    first[0].requires_grad_(False)
    first.register_buffer("mask", torch.tensor([-torch.inf, torch.nan, -0.0, 1e-7, 7e4]))
    save(first, tmp_path / "initial.safetensors", local="2", frozen="mask")
    model = copy.deepcopy(first)
    model[2] = torch.nn.Linear(200, 1)
    torch.nn.init.zeros_(model[2].bias)
    wrapped = GradSampleModule(model.to(dtype))
    site = Site(*federation.invite("zurich"), wrapped, max_wait=0)
    server = federation.listen(f"{RUN} --nb-workers 1")
    train(site, wrapped, lambda model: model(torch.ones(1, 200, dtype=dtype)).sum())
    finish(server)
    assert model[2].bias == torch.tensor(-0.2, dtype=dtype)
    assert site.tensors.keys() == {"_module.1.weight", "_module.1.bias"}
    assert "2.weight" not in load_file(tmp_path / "out/model.safetensors")


@pytest.mark.long
@pytest.mark.parametrize("private", [False, True])
def test_the_example_goes_from_texts_to_a_loaded_model(
    private, federation, tmp_path, monkeypatch, capsys
):
    def example(words):
        assert main([*words.split(), "--model", "tiny"]) == 0
        return capsys.readouterr().out

    main = runpy.run_path(HOME / "examples/pytorch/fine_tune.py")["main"]
    monkeypatch.chdir(tmp_path)
    words = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "good", "bad"]
    transformers.BertTokenizer({word: k for k, word in enumerate(words)}).save_pretrained("tiny")
    torch.manual_seed(0)
    config = transformers.BertConfig(
        vocab_size=7,
        hidden_size=24,
        num_hidden_layers=1,
        intermediate_size=8,
        initializer_range=0.3,
    )
    transformers.BertModel(config).save_pretrained("tiny")
    (tmp_path / "labels.txt").write_text("yes\nno\n")
    (tmp_path / "texts.csv").write_text("text,label\n" + "good good,yes\nbad,no\n" * 4)
    example("init initial.safetensors")
    federation.invite("zurich")
    privacy = " --privacy rate:0.5,noise:5,clip:1,delta:1e-5 --batch-size 4" * private
    server = federation.listen(
        f"--aggregator average --max-step 10 --export-dir out --nb-workers 1{privacy}"
    )
    budget = " --privacy-budget epsilon:8,delta:1e-5" * private
    example(f"join zurich.invite --home zurich --train texts.csv --test texts.csv{budget}")
    scores, said = result(finish(server)), example("predict out good --test texts.csv")
    assert said == example("predict zurich/adapter good --test texts.csv")
    if private:
        assert float(scores["epsilon"]) < 8
    else:
        assert said == f"yes\tgood\nloss={float(scores['loss']):.4f} accuracy=1.0000\n"


@pytest.mark.long
@pytest.mark.usefixtures("simulations")
def test_a_simulation_speaks_of_the_base_model_only_if_it_exports_one(capsys):
    texts = [{"input_ids": TOKENS[0], "labels": TOKENS[0]}] * 8

    def warnings(**options):
        usual = {"nb_workers": 2, "aggregator": "average", "lr": 0.1, "batch_size": 2}
        simulate(lora(gpt()), texts, None, test=texts, max_step=1, **usual, **options)
        return capsys.readouterr().err

    assert "include_base" not in warnings(checkpoint_dir="run")
    assert "give include_base=False" in warnings(checkpoint_dir="run", export_dir="whole")
    assert "include_base" not in warnings(export_dir="alone", include_base=False)
    assert Path("whole/base_model.safetensors").exists()
    assert Path("alone/adapter_model.safetensors").exists()
    assert not Path("alone/base_model.safetensors").exists()
