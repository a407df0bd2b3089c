"""An export, loaded with another seed, is the model that was scored."""

import json
import runpy
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import cache
from pathlib import Path

import peft
import pytest
import tiny_models
import torch
from conftest import HOME, free_port, read_until
from tiny_models import IMAGES, LABELS, TEXT, load, outputs

import garrison.torch
from garrison import GarrisonError, Site
from garrison.torch import save

EXAMPLE = runpy.run_path(HOME / "examples/pytorch/fine_tune.py")
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}


class Server:
    """One JVM serves all runs, each from `initial` to `out` in the current folder."""

    def __init__(self, folder):
        self.folder, self.address, self.jvm = folder, f"127.0.0.1:{free_port()}", None
        invite = f"site invite zurich liar --federation fed --address {self.address}"
        subprocess.run([HOME / "bin/garrison", *invite.split()], cwd=folder, check=True)

    def site(self, *model, name="zurich", **options):
        return Site(
            self.folder / f"{name}.invite", self.folder / name, *model, max_wait=0, **options
        )

    def joining(self, kind):
        home, data = self.folder / "zurich", f"{kind}-data"
        return f"join {home}.invite --home {home} --model {kind} --train {data} --test {data}"

    @contextmanager
    def run(self, sites=1, arguments=""):
        java = ["java", "-XX:TieredStopAtLevel=1", "-cp", HOME / "runner/target/garrison/lib/*"]
        self.jvm = self.jvm or subprocess.Popen(
            [*java, HOME / "python/tests/Runs.java"], text=True, **PIPES
        )
        print(
            f"--sites {self.folder}/fed --listen {self.address} --step-timeout none --lr 1",
            f"--nb-workers {sites} --min-sites {sites} --aggregator average --max-step 2",
            f"--experiment tensors,file:{Path.cwd()}/initial{arguments}",
            f"--checkpoint-dir - --export-dir {Path.cwd()}/out",
            file=self.jvm.stdin,
            flush=True,
        )
        try:
            assert "listening" in (said := read_until(self.jvm, "listening for|^status")), said
            yield
            assert (said := read_until(self.jvm, "^status")).endswith("status 0\n"), said
        except BaseException:
            self.stop()
            raise

    def stop(self):
        if self.jvm:
            self.jvm.kill()
            self.jvm.communicate()
            self.jvm = None


@cache
def shared_server(base):
    """Each module that imports `real` gets its own copy of that fixture, but the same server."""
    (base / "federation").mkdir()
    return Server(base / "federation")


@pytest.fixture(scope="session")
def real(tmp_path_factory):
    yield (server := shared_server(tmp_path_factory.getbasetemp()))
    server.stop()


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def example(words, status=0):
    assert EXAMPLE["main"](words.split()) == status


def plain(kind):
    tiny_models.write(kind)
    return load(kind, 0)


def adapted(kind, **options):
    return peft.get_peft_model(plain(kind), peft.LoraConfig(**options))


def shift(site):
    """Changes all that the site gets, whatever its data."""
    for round in site:
        round.send({name: tensor * 1.1 + 0.01 for name, tensor in round.tensors.items()})


def assert_adapters_give(expected, kind, *folders):
    for folder in folders:
        loaded = peft.PeftModel.from_pretrained(load(kind, 7), folder)
        # PyTorch's default tolerance, since its kernels depend on the weights' alignment
        torch.testing.assert_close(outputs(kind, loaded), expected)


@pytest.mark.quick("bert", "resnet")
@pytest.mark.parametrize("kind", [*TEXT, *IMAGES])
def test_the_example_exports_what_was_scored_beside_a_liar(kind, real, monkeypatch, caplog):
    def test(classifier, examples):
        scored.append(outputs(kind, classifier.model))
        return original(classifier, examples)

    scored, original = [], EXAMPLE["Classifier"].test
    monkeypatch.setattr(EXAMPLE["Classifier"], "test", test)
    tiny_models.write(kind)
    example(f"init initial --model {kind}")
    # MobileNet reads attributes that LoRA's convolutions lack
    assert ("will also hold" in caplog.text) == (kind == "mobilenet_v1")
    with ThreadPoolExecutor() as threads, real.run(sites=2):
        liar = threads.submit(shift, real.site(name="liar"))
        example(real.joining(kind))
        liar.result()
    assert not torch.allclose(scored[0], scored[-1]) and "verified" not in caplog.text
    for folder in Path("out"), real.folder / "zurich/adapter":
        assert_adapters_give(scored[-1], kind, folder)
        assert json.loads((folder / "labels.json").read_bytes()) == LABELS


def test_the_example_refuses_other_labels_and_predicts_with_the_exports(real, capsys):
    tiny_models.write("roberta")
    example("init initial --model roberta")
    Path("sorted.txt").write_text("\n".join(sorted(LABELS)), "utf-8")
    with real.run():
        example(f"{real.joining('roberta')} --labels sorted.txt", 2)
        assert "output 0 is 'no' at the site and 'yes' at the server" in capsys.readouterr().err
        example(real.joining("roberta"))
    Path("labels.txt").unlink()
    example(f"predict {real.folder}/zurich/adapter good")
    assert "the adapter is of run " in (said := capsys.readouterr().err) and "older" not in said
    example("predict out good --labels sorted.txt", 2)


@pytest.mark.quick("t5-*")
@pytest.mark.parametrize(
    "kind, options, lacking",
    [
        ("t5", {"task_type": "SEQ_CLS"}, "classification_head"),
        ("resnet", {"target_modules": ["convolution"], "modules_to_save": ["classifier"]}, "mean"),
    ],
)
def test_an_adapter_gains_what_peft_leaves_out(kind, options, lacking, real, caplog):
    save(model := adapted(kind, **options), "initial")
    with real.run():
        shift(real.site(model))
    assert_adapters_give(outputs(kind, model), kind, "out")
    assert lacking in caplog.text and "modules_to_save" in caplog.text
    garrison.torch.export(torch.nn.DataParallel(model), "own")
    assert_adapters_give(outputs(kind, model), kind, "own")


@pytest.mark.quick("roberta")
@pytest.mark.parametrize("kind", ["roberta", "vit", "dinov2"])
def test_an_adapter_gains_the_base_weights_that_a_run_changes(kind, real):
    save(
        model := adapted(kind, target_modules="all-linear", modules_to_save=["classifier"]),
        "initial",
    )
    with real.run(arguments=",marks:false"):
        shift(real.site(model))
    assert_adapters_give(outputs(kind, model), kind, "out")


@pytest.mark.quick("vit")
@pytest.mark.parametrize("kind", ["t5", "vit"])
def test_a_whole_model_loads_with_its_labels(kind, real):
    save(model := plain(kind), "initial", labels=LABELS)
    with real.run():
        shift(real.site(model, labels=LABELS))
    garrison.torch.export(model, "own", labels=LABELS)
    for folder in "out", "own":
        loaded = load(kind, 7, folder)
        torch.testing.assert_close(loaded.state_dict(), model.state_dict(), rtol=0, atol=0)
        assert loaded.config.id2label == dict(enumerate(LABELS))


def test_a_folders_labels_and_renamed_tensors_are_named_as_causes(real):
    (model := plain("vit")).config.id2label = dict(enumerate(LABELS))
    model.save_pretrained("initial")
    with real.run():
        with pytest.raises(GarrisonError, match="Transformers probably renames"):
            shift(real.site(model))
        with pytest.raises(GarrisonError, match="labels differ"):
            shift(real.site(labels=sorted(LABELS)))
        shift(real.site(labels=LABELS))


@pytest.mark.parametrize("head", [torch.nn.Linear(8, 5), torch.nn.Identity()])
def test_a_layer_that_the_loader_would_not_build_is_refused_by_name(head, caplog):
    garrison.torch.export(model := plain("bert"), "own")
    before = {file: file.read_bytes() for file in Path("own").iterdir()}
    model.classifier = head
    with pytest.raises(GarrisonError, match="(not restore|adds) 'classifier.weight'"):
        garrison.torch.export(model, "own")
    assert before == {file: file.read_bytes() for file in Path("own").iterdir()}
    save(model, "initial")
    assert "classifier.weight" in caplog.text
    assert (b"config.json" in Path("initial").read_bytes()) == isinstance(head, torch.nn.Identity)


def test_verifying_changes_nothing_and_says_if_the_base_has_no_files(caplog):
    model = adapted("roberta", task_type="SEQ_CLS")
    model.add_adapter("spare", peft.LoraConfig(task_type="SEQ_CLS"))
    before, random = outputs("roberta", model), torch.get_rng_state()
    caplog.clear()
    save(model, "initial")
    assert not caplog.text
    Path("roberta/model.safetensors").unlink()
    save(model, "again")
    assert "cannot be loaded anew" in caplog.text and "not verified" not in caplog.text
    assert Path("initial").read_bytes() == Path("again").read_bytes()
    assert torch.equal(random, torch.get_rng_state())
    assert torch.equal(before, outputs("roberta", model))
