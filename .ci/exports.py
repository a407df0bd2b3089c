"""Trains, deletes the training data, and asks every way to predict for the run's own score."""

import csv
import importlib
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

# Imported by name, so that the type check needs neither
np = importlib.import_module("numpy")
tf = importlib.import_module("tensorflow")

GARRISON = Path(__file__).resolve().parent.parent / "bin/garrison"
DATA = Path(os.environ.get("GARRISON_DATA_DIR", "data")).resolve()


class Case(NamedTuple):
    """Training data lie in the folder "train", which is deleted before any prediction."""

    experiment: str
    examples: str
    raw: dict[str, Any]
    truth: list[str]


def garrison(command: str) -> str:
    return subprocess.check_output([GARRISON, *command.split()], text=True)


def read_csv(file: Path) -> list[list[str]]:
    with file.open(newline="", encoding="utf-8") as text:
        return list(csv.reader(text))


def table(header: list[str], rows: list[list[str]], label: str) -> Case:
    names = header or [str(k) for k in range(len(rows[0]))]
    rows = [row for row in rows if row[names.index(label)] not in ("", "NA")]
    test = rows[::5]
    train = [row for k, row in enumerate(rows) if k % 5]
    for file, part in ("train/rows.csv", train), ("test.csv", test):
        with open(file, "w", newline="", encoding="utf-8") as text:
            csv.writer(text).writerows([header, *part] if header else part)
    cells = {name: [row[k] for row in test] for k, name in enumerate(names)}
    truth = cells.pop(label)
    files = "file:train/rows.csv,test-file:test.csv"
    spec = f"csv,{files},label:{label if header else 'last'},missing:mean"
    return Case(spec, "test.csv", {k: column(v) for k, v in cells.items()}, truth)


def column(cells: list[str]) -> Any:
    try:
        return np.array(["nan" if c in ("", "NA") else c for c in cells], np.float32)
    except ValueError:
        return np.array([cell.encode() for cell in cells])


def invented(regression: bool) -> Case:
    draw = random.Random(1)
    rows = []
    for k in range(500):
        area, town = draw.gauss(90, 20), draw.choice(["Århus", "Bonn", "a, b"])
        price = 2000 * area + 9000 * len(town)
        noise = [f"{draw.random():.3f}" if k % 7 else "" for _ in range(6)]
        label = f"{price:.2f}" if regression else ["low", "high"][price > 220_000]
        rows.append([f"{area:.1f}", town, *noise, label])
    return table(
        ["Area (m²)", "class", "a b", "a_b", "A_b", "self", "From", "2nd", "y"],
        rows,
        "y",
    )


def penguins() -> Case:
    header, *rows = read_csv(DATA / "tables/penguins.csv")
    return table(header, rows, "species")


def photos() -> Case:
    draw = np.random.default_rng(1)
    # Barely different classes: a loss near 0 would hide wrongly resized images
    seen, pixels = both = draw.integers(0, 200, (2, 40, 45, 61, 3), dtype=np.uint8)
    both[:, 20:, :, :, 0] += 3
    truth = ["grey"] * 20 + ["red"] * 20
    for folder, images in (
        ("train/train", seen),
        ("train/val", pixels),
        ("test", pixels),
    ):
        for k, name in enumerate(truth):
            tf.io.write_file(f"{folder}/{name}/{k:02}.png", tf.io.encode_png(images[k]))
    spec = "imagenet,data-dir:train,image-size:28,model:cnn-norm,batch-size:4"
    return Case(spec, "test", {"pixels": pixels}, truth)


def check_text() -> None:
    """A model of text has no single answer, but its export works like the others."""
    Path("text").write_text("the quick brown fox " * 20)
    garrison(
        "train --experiment text,path:text,length:8 --aggregator average --nb-workers 1"
        " --learning-rate 1 --max-step 5 --no-progress --checkpoint-dir - --export-dir export"
    )
    answers = by_python({"inputs": np.array([list(b"the quic")], np.float32)})
    for answer in answers.values():
        np.testing.assert_allclose(
            answer["probabilities"], answers["Python"]["probabilities"], atol=1e-6
        )
    print("text: " + ", ".join(answers) + " agree")


def cifar10(preprocessing: str) -> Case:
    shutil.copytree(DATA / "cifar10", "train", dirs_exist_ok=True)
    names = [
        line.split(":")[1] for line in Path("train/labels.txt").read_text().split()
    ]
    pixels, truth = [], []
    for k, record in enumerate(tf.data.TFRecordDataset("train/cifar10_test.tfrecord")):
        features = tf.train.Example.FromString(record.numpy()).features.feature
        image = features["image/encoded"].bytes_list.value[0]
        tf.io.write_file(f"test/{k:05}.jpg", image)
        pixels.append(tf.io.decode_jpeg(image, 3, dct_method="INTEGER_ACCURATE"))
        truth.append(names[features["image/class/label"].int64_list.value[0]])
    spec = f"cifar10,data-dir:train,model:mlp,preprocessing:{preprocessing}"
    return Case(spec, "test", {"pixels": np.stack(pixels)}, truth)


def by_python(raw: dict[str, Any]) -> dict[str, Any]:
    if Path("export/raw-inputs.json").exists():
        keys = json.loads(Path("export/raw-inputs.json").read_text("utf-8"))
        raw = {key: raw[name] for name, key in keys.items()}
    tensors = {key: tf.constant(value) for key, value in raw.items()}
    loaded = tf.saved_model.load("export")
    assert loaded.variables, "the export shows no variables"
    tf.saved_model.save(loaded, "again", dict(loaded.signatures))
    again = tf.saved_model.load("again")
    converted = tf.lite.TFLiteConverter.from_saved_model("export").convert()
    lite = tf.lite.Interpreter(model_content=converted)

    shape = loaded.signatures["serving_default"].inputs[0].shape[1:]
    inputs = np.random.default_rng(1).random((3, *shape), np.float32)
    for key, value in loaded.signatures["serving_default"](tf.constant(inputs)).items():
        for other in (
            again.signatures["serving_default"],
            lite.get_signature_runner("serving_default"),
        ):
            np.testing.assert_allclose(other(inputs=inputs)[key], value, atol=1e-4)
    return {
        "Python": loaded.signatures["raw"](**tensors),
        "saved again": again.signatures["raw"](**tensors),
        "TFLite": lite.get_signature_runner("raw")(**raw),
    }


def by_garrison(model: str, examples: str) -> dict[str, Any]:
    garrison(f"predict {model} --input {examples} --output out.csv")
    header, *rows = read_csv(Path("out.csv"))
    cells = np.array(rows)
    shares = cells[:, [name.startswith("probability_") for name in header]]
    return {"prediction": cells[:, 0], "probabilities": shares.astype(float)}


def check(name: str, case: Case) -> None:
    printed = garrison(
        f"train --experiment {case.experiment} --aggregator average --nb-workers 2"
        " --learning-rate 0.02 --max-step 100 --evaluation-delta -1 --no-progress"
        " --checkpoint-dir run --export-dir export"
    )
    result = dict(word.split("=") for word in printed.splitlines()[-1].split()[1:])
    shutil.rmtree("train")
    label = json.loads(Path("export/schema.json").read_text("utf-8"))["label"]
    answers = {
        f"predict {model}": by_garrison(model, case.examples)
        for model in ("run", "export")
    }
    for way, answer in (answers | by_python(case.raw)).items():
        predicted = np.asarray(answer["prediction"])
        if "classes" in label:
            own = [label["classes"].index(truth) for truth in case.truth]
            shares = np.asarray(answer["probabilities"])[range(len(own)), own]
            scores = {
                "top1-X-acc": np.mean(predicted.astype(str) == case.truth),
                "loss": -np.log(shares).mean(),
            }
        else:
            errors = predicted.astype(float) - np.array(case.truth, float)
            scores = {"loss": np.mean((errors / label["deviation"]) ** 2)}
        for key, score in scores.items():
            print(
                f"{name}, {way}: {key} {score:.4f}, in the run {result[key]}",
                flush=True,
            )
            assert abs(score - float(result[key])) < 6e-5


# For each case, what it needs in GARRISON_DATA_DIR
CASES: dict[str, tuple[str, Callable[[], Case]]] = {
    "table": ("", lambda: invented(regression=False)),
    "regression": ("", lambda: invented(regression=True)),
    "photos": ("", photos),
    "spambase": (
        "spambase/spambase.data",
        lambda: table([], read_csv(DATA / "spambase/spambase.data"), "57"),
    ),
    "penguins": ("tables/penguins.csv", penguins),
    "cifar10": ("cifar10/cifar10_test.tfrecord", lambda: cifar10("standard")),
    "cifarnet": ("cifar10/cifar10_test.tfrecord", lambda: cifar10("cifarnet")),
}


def main() -> None:
    for name in sys.argv[1:] or [*CASES, "text"]:
        needs, make = ("", None) if name == "text" else CASES[name]
        if needs and not (DATA / needs).exists():
            print(f"--- {name} is skipped: no {needs} in GARRISON_DATA_DIR")
            continue
        with tempfile.TemporaryDirectory() as folder:
            os.chdir(folder)
            os.mkdir("train")
            if make:
                check(name, make())
            else:
                check_text()
            os.chdir(GARRISON.parent)


if __name__ == "__main__":
    main()
