import csv
import json
import runpy
import shutil
import struct
import subprocess

import keras
import numpy as np
import pytest
import tensorflow as tf
from conftest import HOME, result
from keras import layers as L
from keras_models import MODELS, SHAPED, build, compiled, seq

from garrison import GarrisonError
from garrison.keras import export, load_weights
from garrison.keras.__main__ import main

# Their draws depend on the run's seed, so only the export's own check can compare their step
RANDOM = {"conv_dropout", "lstm_dropout", "random_flip", "random_rotation"}
RAW = {"rescaling", "normalized_table"}
SGD = "--aggregator average --nb-workers 1 --learning-rate 0.1"


@pytest.fixture(scope="module")
def train():
    java = ["java", "-XX:TieredStopAtLevel=1", "-cp", HOME / "runner/target/garrison/lib/*"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen([*java, HOME / "python/tests/Runs.java"], text=True, **pipes) as jvm:

        def train(model, data, folder, status=0, steps=1, options=SGD):
            outputs = f"--checkpoint-dir {folder}/run --export-dir {folder}/out"
            experiment = f"--experiment saved-model,path:{model},data:({data})"
            print(experiment, options, "--max-step", steps, outputs, file=jvm.stdin, flush=True)
            output = ""
            for line in jvm.stdout:
                output += line
                if line.startswith("status "):
                    break
            assert output.endswith(f"status {status}\n"), output
            return output

        yield train


def examples(kind, folder):
    """One batch, for training and tests: its experiment, raw and scaled inputs, and targets."""
    random = np.random.default_rng(5)
    if kind == "images":
        x, y = random.integers(0, 256, (32, 28, 28, 1), "u1"), np.arange(32, dtype="u1") % 10
        for part in "train", "t10k":
            images, labels = struct.pack(">4i", 2051, 32, 28, 28), struct.pack(">2i", 2049, 32)
            (folder / f"{part}-images-idx3-ubyte").write_bytes(images + x.tobytes())
            (folder / f"{part}-labels-idx1-ubyte").write_bytes(labels + y.tobytes())
        return f"mnist,data-dir:{folder}", x, x / 255, y.astype(int)
    ids = random.integers(0, 256, (32, 8)) * (random.random((32, 8)) < 0.8)
    if kind == "text":
        y = np.roll(ids, 1, 1)
        np.savez(folder / "data.npz", x_train=ids, y_train=y, x_test=ids, y_test=y)
        return f"npz,file:{folder}/data.npz,classes:256", ids, ids, y
    x = ids if kind == "tokens" else random.normal(50, 10, (32, 4))
    y = x @ [1, 2, 0, 1] if kind == "values" else (x[:, 0] > x[:, 1]).astype(int)
    np.savetxt(folder / "data.csv", np.c_[x, y], "%.9g", ",")
    return (
        f"csv,file:{folder}/data.csv,test-file:{folder}/data.csv,label:last",
        x,
        x if kind == "tokens" else (x - x.mean(0)) / x.std(0),
        (y - y.mean()) / y.std() if kind == "values" else y,
    )


def flat(variables):
    return np.concatenate([v.numpy().ravel() for v in variables])


@pytest.mark.quick("batchnorm")
@pytest.mark.filterwarnings("ignore:the model was trained on standardized")
@pytest.mark.parametrize("name", [name for name in MODELS if name != "constraint"])
def test_a_step_equals_that_of_keras_and_scores_the_same_there(name, train, tmp_path):
    """The MobileNets take half a minute, for their 150 layers."""
    model = build(name)
    data, raw, scaled, y = examples(MODELS[name][0], tmp_path)
    x = (raw if name in RAW else scaled).astype("float32")
    if name in ("no_channel", "flat"):
        x = x.reshape(32, *model.input_shape[1:])
    everything, before = flat(model.variables), flat(model.trainable_variables)
    export(model, tmp_path / "model")
    assert np.array_equal(flat(model.variables), everything)
    scores = result(train(tmp_path / "model", data, tmp_path))

    sparse = keras.losses.SparseCategoricalCrossentropy(name not in ("softmax", "normalized_table"))
    loss = model.loss or {"sigmoid": "binary_crossentropy", "regression": "mse"}.get(name, sparse)
    targets = np.eye(10)[y] if name == "one_hot" else y
    model.compile(keras.optimizers.SGD(0.1), loss, run_eagerly=True)
    model.train_on_batch(x, targets)
    theirs = flat(model.trainable_variables) - before
    load_weights(model, tmp_path / "run")
    if name not in RANDOM:
        ours = flat(model.trainable_variables) - before
        error = np.linalg.norm(ours - theirs) / np.linalg.norm(theirs)
        print(f"{name}: the updates differ by {error:.1e}")
        # Rounding, which 52 normalizations over few values amplify
        assert error < (0.05 if name == "mobilenet" else 1e-4)

    trained = flat(model.weights)
    model.trainable_variables[0].assign(model.trainable_variables[0] * 0)
    load_weights(model, tmp_path / "out")
    assert np.array_equal(flat(model.weights), trained)
    outputs = model(x, training=False)
    value = model.compute_loss(x, tf.constant(targets), outputs) - sum(model.losses)
    # The result line has four decimals
    assert float(scores["loss"]) == pytest.approx(float(value), rel=1e-3, abs=1e-4)
    if MODELS[name][0] != "values":
        threshold = {"sigmoid": 0.5, "logit": 0}.get(name)
        said = np.argmax(outputs, -1) if threshold is None else outputs.numpy()[:, 0] > threshold
        assert float(scores["top1-X-acc"]) == pytest.approx(np.mean(said == y), abs=1e-4)


CORRECTED = "--nb-workers 3 --aggregator average --lr 0.1 --class-weights balanced-training"
# Each run's reading of the table, and its further options
RUNS = {
    "corrected": ("drop:note+clinic", ""),
    "by_source": ("drop:note", "--source clinic"),
    "with_text": ("drop:clinic,text:note,text-buckets:64", ""),
    # The liar makes every step worse, so an early model is kept
    "kept_best": (
        "drop:note+clinic",
        "--keep-best --validation-share 0.2 --validation-delta 2"
        " --local-attack blind-inversion,factor:10 --nb-local-byz-workers 1",
    ),
}


@pytest.mark.quick("kept_best")
@pytest.mark.filterwarnings("ignore:the model was trained on standardized")
@pytest.mark.parametrize("kind", RUNS)
def test_a_run_and_its_export_give_the_scored_probabilities(kind, train, tmp_path):
    ill = np.arange(300) % 10 == 0
    x = (np.random.default_rng(5).random(300) + ill / 2).round(3)
    rows = (f"{x[i]},{'hello' * (i % 2)},c{i % 3},{ill[i]:d}\n" for i in range(300))
    (table := tmp_path / "data.csv").write_text("x,note,clinic,ill\n" + "".join(rows))
    texts = np.zeros((300, 64 if kind == "with_text" else 0))
    if texts.size:
        # The MurmurHash3 of "hello"
        texts[1::2, 0x248BFA47 % 64] = 4
    keras.utils.set_random_seed(1)
    model = seq((1 + texts.shape[1],), L.BatchNormalization(), L.Dense(2))
    export(model, tmp_path / "model")
    reading, more = RUNS[kind]
    data = f"csv,file:{table},test-file:{table},label:ill,{reading}"
    options = f"{CORRECTED} --predictions {tmp_path}/scored.csv {more}".strip()
    output = train(tmp_path / "model", data, tmp_path, steps=6, options=options)
    assert "probabilities: corrected" in output
    assert (int(result(output).get("best-step", 6)) < 6) == (kind == "kept_best")

    lines = (tmp_path / "scored.csv").read_text().splitlines()
    scored = [float(row["probability_1"]) for row in csv.DictReader(lines)]
    column = json.loads((tmp_path / "run/schema.json").read_text())["columns"][0]
    inputs = np.c_[(x - column["mean"]) / column["deviation"], texts]
    for folder in "run", "out":
        model.set_weights([0 * weight for weight in model.get_weights()])
        load_weights(model, tmp_path / folder)
        # A float's rounding
        np.testing.assert_allclose(tf.nn.softmax(model(inputs))[:, 1], scored, atol=1e-5)

    for file in tmp_path / "run/run.json", tmp_path / "out/schema.json":
        for number, cause in (99, "has format 99.*upgrade"), (0, "damaged"), ("next", "damaged"):
            file.write_text(json.dumps(json.loads(file.read_text()) | {"format": number}))
            with pytest.raises(GarrisonError, match=cause):
                load_weights(model, file.parent)


def arrays(folder, x, y):
    np.savez(folder / "data.npz", x_train=x, y_train=y, x_test=x, y_test=y)
    return f"npz,file:{folder}/data.npz"


@pytest.mark.quick("multilabel")
@pytest.mark.parametrize("name", SHAPED)
def test_the_model_decides_the_shape_of_its_targets(name, train, tmp_path):
    keras.utils.set_random_seed(1)
    make, loss, targets = SHAPED[name]
    model = make()
    model.compile(keras.optimizers.SGD(0.1), loss, run_eagerly=True)
    shape = (6, 4, 1) if "unet" in name else model.input_shape[1:]
    x = np.random.default_rng(5).random((32, *shape), "float32")
    y, before = targets(x), flat(model.weights)
    export(model, tmp_path / "model")
    output = train(tmp_path / "model", arrays(tmp_path, x, y), tmp_path, steps=3)
    for _ in range(3):
        model.train_on_batch(x, y)
    theirs = flat(model.weights) - before
    load_weights(model, tmp_path / "out")
    error = np.linalg.norm(flat(model.weights) - before - theirs) / np.linalg.norm(theirs)
    print(f"{name}: three steps differ by {error:.1e}")
    # Rounding, and then the four decimals of the result line
    assert error < 1e-4
    scores, said = result(output), model(x).numpy()
    assert float(scores["loss"]) == pytest.approx(model.evaluate(x, y, verbose=0), abs=1e-4)
    assert "perplexity" not in output
    served = tf.saved_model.load(str(tmp_path / "out"))
    predicted = served.signatures["raw"](inputs=x)["prediction"].numpy().astype(float)
    if "autoencoder" in name or "forecast" in name:
        assert "top1-X-acc" not in scores
    else:
        said = said.argmax(-1) if "categorical" in loss else said > 0.5
        right = said == (y.argmax(-1) if "one_hot" in name else y)
        assert float(scores["top1-X-acc"]) == pytest.approx(right.mean(), abs=1e-4)
    np.testing.assert_allclose(predicted, said.reshape(32, -1), atol=1e-5)


@pytest.mark.long
def test_targets_of_another_shape_or_range_are_refused(train, tmp_path):
    make, loss, _ = SHAPED["unet_binary"]
    export(compiled(make(), loss), tmp_path / "model")
    for y, cause in (
        (np.ones((32, 4, 6)), "expected 6x4 targets per example, got the shape [4, 6]"),
        (np.ones(32), "the shape of the model's output"),
        (np.full((32, 6, 4), 255), "divide masks"),
    ):
        data = arrays(tmp_path, np.ones((32, 6, 4)), y)
        assert cause in train(tmp_path / "model", data, tmp_path, status=2)
    export(compiled(dense(), "mse"), tmp_path / "model")
    table = examples("values", tmp_path)[0]
    assert "takes 3 targets per example" in train(tmp_path / "model", table, tmp_path, status=2)


@pytest.mark.long
def test_statistics_are_the_batchs_whatever_the_momentum(train, tmp_path):
    data, _, x, _ = examples("images", tmp_path)
    first, second = L.BatchNormalization(momentum=0.6), L.BatchNormalization(momentum=0.9997)
    model = seq((784,), first, second, L.Dense(10))
    export(model, tmp_path / "model")
    train(tmp_path / "model", data, tmp_path)
    load_weights(model, tmp_path / "run")
    variance = x.var(0).ravel()
    np.testing.assert_allclose(first.moving_variance.numpy(), variance, 1e-4)
    np.testing.assert_allclose(second.moving_variance.numpy(), variance / (variance + 1e-3), 1e-4)


@pytest.mark.long
def test_only_the_exported_model_takes_the_weights(train, tmp_path):
    def net(width):
        return seq((4,), L.Dense(width, trainable=False), L.Dense(1))

    model = net(3)
    export(model, tmp_path / "model")
    train(tmp_path / "model", examples("values", tmp_path)[0], tmp_path)
    for folder in "run", "out":
        for other, cause in (net(3), "other frozen"), (net(5), "other trainable"):
            with pytest.raises(GarrisonError, match=cause):
                load_weights(other, tmp_path / folder)
        with pytest.raises(GarrisonError, match="already holds"):
            export(model, tmp_path / folder)
    with pytest.warns(match="standardized values of its (label|columns)") as warned:
        load_weights(model, tmp_path / "run")
    assert len(warned) == 2
    (tmp_path / "out/variables/variables.data-00000-of-00001").write_bytes(b"x")
    for folder, cause in ("model", "no trained"), ("none", "no checkpoint"), ("out", "damaged"):
        with pytest.raises(GarrisonError, match=cause):
            load_weights(model, tmp_path / folder)


def test_an_export_replaces_only_an_earlier_one(tmp_path):
    model = compiled(seq((4,), L.Dense(3, activation="softmax")), "sparse_categorical_crossentropy")
    other = tf.Module()
    other.weight = tf.Variable(7.0)
    double = tf.function(lambda x: 2 * x).get_concrete_function(tf.TensorSpec([]))
    tf.saved_model.save(other, str(tmp_path / "other"), {"double": double})
    tf.train.Checkpoint(other).write(str(tmp_path / "weights/variables/variables"))
    for folder in "other", "weights":
        with pytest.raises(GarrisonError, match="already holds"):
            export(model, tmp_path / folder)
    for _ in range(2):
        export(model, tmp_path / "own")


def test_a_damaged_run_gives_no_other_weights(train, tmp_path):
    model = compiled(seq((4,), L.Dense(3, activation="softmax")), "sparse_categorical_crossentropy")
    export(model, tmp_path / "model", raw_inputs=True)
    table = tmp_path / "table.csv"
    table.write_text(
        "a,b,c,d,y\n" + "".join(f"{k % 9},{k % 7},{k % 5},{k % 4},c{k % 3}\n" for k in range(60))
    )
    train(tmp_path / "model", f"csv,file:{table},label:y", tmp_path)
    run = tmp_path / "run"
    load_weights(model, run)

    schema = (run / "schema.json").read_text()
    (run / "schema.json").write_text(schema.replace('"c1"', '"c3"'))
    with pytest.raises(GarrisonError, match=r"schema\.json: is damaged"):
        load_weights(model, run)
    (run / "schema.json").write_text(schema)
    for folder, prefix, cause in [
        ("run", "model.ckpt-1", "is damaged or was edited"),
        ("run", "model.ckpt-2", "is no checkpoint of this run"),
        ("out", "variables/variables", "is damaged or was edited"),
    ]:
        mixed = shutil.copytree(tmp_path / folder, tmp_path / "mixed")
        for ending in ".index", ".data-00000-of-00001":
            shutil.copy(run / f"model.ckpt-0{ending}", mixed / (prefix + ending))
        with pytest.raises(GarrisonError, match=f"{prefix}.index: {cause}"):
            load_weights(model, mixed)
        shutil.rmtree(mixed)
    for name in "model.ckpt-1.index", "checkpoint":
        (run / name).unlink()
        with pytest.raises(GarrisonError, match="model.ckpt-1, is missing"):
            load_weights(model, run)


def functional(body, inputs=1):
    x = [keras.Input((4,)) for _ in range(inputs)]
    return keras.Model(x if inputs > 1 else x[0], body(*x))


def twice(x):
    layer = L.BatchNormalization()
    return layer(layer(x))


def dense(*more):
    return seq((4,), L.Dense(3), *more)


REFUSED = {
    "constraint NonNeg": lambda: build("constraint"),
    "2 inputs": lambda: functional(lambda a, b: L.Dense(2)(a + b), 2),
    "one output": lambda: functional(lambda x: [L.Dense(2)(x), L.Dense(2)(x)]),
    "once per step": lambda: functional(twice),
    "changes when": lambda: dense(L.SpectralNormalization(L.Dense(2))),
    "mixed_float16": lambda: dense(L.Dense(2, dtype="mixed_float16")),
    "from_logits=True": lambda: compiled(dense(), "sparse_categorical_crossentropy"),
    "say what the loss takes": lambda: compiled(dense(), lambda y, said: (y - said) ** 2),
    "loss_weights": lambda: compiled(dense(L.Dense(1)), "mse", loss_weights=[2.0]),
    "reduction": lambda: compiled(dense(L.Dense(1)), keras.losses.Huber(reduction="sum")),
    "without a seed": lambda: dense(L.Lambda(lambda x: x + tf.random.normal([3]), (3,))),
    "SeedGenerator": lambda: dense(L.Lambda(lambda x: x + keras.random.normal([3]), (3,))),
    "as a graph": lambda: dense(L.Lambda(lambda x: x + x.numpy(), (3,))),
    "no trainable": lambda: keras.Sequential([L.Dense(2)]),
}


@pytest.mark.long
@pytest.mark.parametrize("cause", REFUSED)
def test_refuses_by_name_and_writes_nothing(cause, tmp_path):
    with pytest.raises(GarrisonError, match=cause) as refusal:
        export(REFUSED[cause](), tmp_path / "model")
    assert "\n" not in str(refusal.value)
    assert not list(tmp_path.iterdir())


@pytest.mark.long
def test_the_runner_names_the_command_that_exports(train, tmp_path, capsys):
    model, data = build("one_hot"), examples("images", tmp_path)[0]
    model.save(tmp_path / "net.keras")
    model.export(str(tmp_path / "plain"))
    for wrong in "net.keras", "plain":
        assert "python -m garrison.keras" in train(tmp_path / wrong, data, tmp_path, status=2)
    assert main([f"{tmp_path}/net.keras", f"{tmp_path}/model"]) == 0
    assert "loss categorical_crossentropy" in capsys.readouterr().out
    assert "is ignored" in train(tmp_path / "model", data + ",objective:hinge", tmp_path)
    (tmp_path / "net.keras").write_text("text")
    assert main([f"{tmp_path}/net.keras", f"{tmp_path}/model"]) == 2
    assert capsys.readouterr().err.count("\n") == 1


@pytest.mark.long
def test_the_example_trains(train, tmp_path, monkeypatch):
    monkeypatch.setattr("sys.argv", ["export.py", f"{tmp_path}/model"])
    runpy.run_path(str(HOME / "examples/keras/export.py"), run_name="__main__")
    output = train(tmp_path / "model", examples("images", tmp_path)[0], tmp_path)
    assert result(output)["step"] == "1"
