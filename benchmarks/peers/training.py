"""Times Garrison's training steps, on random images of the shapes of MNIST and CIFAR-10."""

import csv
import random
import shutil
import struct
from pathlib import Path
from typing import NamedTuple

from processes import BIN, Timing, garrison


class Training(NamedTuple):
    """The forms are those of time_steps.py."""

    model: str
    n: int
    f: int
    batch: int
    steps: int
    forms: list[str]


TRAININGS = [
    Training("mlp", 12, 2, 25, 4000, ["loop", "vmap"]),
    Training("cnn", 12, 2, 25, 120, ["loop", "channels-last", "vmap"]),
    Training("cnnet", 7, 1, 32, 80, ["loop", "channels-last"]),
    Training("cifar-resnet18", 6, 1, 16, 6, ["loop", "channels-last"]),
]
# The final evaluation is not timed, so it is kept short
EXAMPLES = {"train": 5000, "test": 20}


def grey_images(folder: Path) -> str:
    draws = random.Random(0)
    for part, count in zip(["train", "t10k"], EXAMPLES.values()):
        pixels, labels = draws.randbytes(784 * count), bytes(i % 10 for i in range(count))
        Path(folder, f"{part}-images-idx3-ubyte").write_bytes(struct.pack(">4i", 0x803, count, 28, 28) + pixels)
        Path(folder, f"{part}-labels-idx1-ubyte").write_bytes(struct.pack(">2i", 0x801, count) + labels)
    return f"mnist,data-dir:{folder}"


def colour_images(folder: Path) -> str:
    import numpy

    draws, file = numpy.random.default_rng(0), folder / "images.npz"
    inputs = {f"x_{part}": draws.integers(256, size=(n, 32, 32, 3), dtype="uint8") for part, n in EXAMPLES.items()}
    numpy.savez(file, **inputs, **{f"y_{part}": numpy.arange(n) % 10 for part, n in EXAMPLES.items()})
    return f"npz,file:{file},scale:false"


def train(
    training: Training, folder: Path, changes: dict[str, object] | None = None, programs: Path = BIN
) -> tuple[list[dict[str, str]], float]:
    """Returns the lines of the run's metrics.csv, and its peak megabytes."""
    run = folder / training.model
    options = {
        "dataset": colour_images(folder) if training.model.startswith(("cifar", "cnnet")) else grey_images(folder),
        "model": training.model,
        "nb-workers": training.n,
        "f": training.f,
        "batch-size": training.batch,
        "aggregator": "multi-krum",
        "lr": 0.01,
        "max-step": training.steps,
        "evaluation-delta": -1,
        "checkpoint-dir": run,
        **(changes or {}),
    }
    if run.exists():
        # An earlier release may refuse to overwrite it
        shutil.rmtree(run)
    words = [f"--{name}" if value is True else f"--{name}={value}" for name, value in options.items() if value is not None]
    ended = garrison("train", "--no-progress", *words, programs=programs)
    return list(csv.DictReader((run / "metrics.csv").read_text().splitlines())), ended.megabytes


def garrison_step(
    training: Training, folder: Path, changes: dict[str, object] | None = None, programs: Path = BIN
) -> Timing:
    """The mean of all steps, by the wall clock, so with the records and checksums that every run keeps."""
    lines, megabytes = train(training, folder, changes, programs)
    first = sum(float(value) for name, value in lines[0].items() if name.endswith("_ms"))
    others = 1000 * (float(lines[-1]["wall_time_s"]) - float(lines[0]["wall_time_s"]))
    return Timing((first + others) / len(lines), megabytes)
