"""Steps on a GPU beside ByzFL's and plain PyTorch's, and what a defence and an attack add to them."""

import argparse
import json
import os
import sys
from collections import defaultdict
from pathlib import Path
from statistics import median

from processes import CORES, peer, run
from tables import print_head, print_row, shares, with_version
from training import Training, train

MODELS = ["cifar-resnet18", "cnn", "mlp"]
FORMS = ["loop", "loop-graph", "channels-last", "channels-last-graph", "vmap", "vmap-graph"]
# Only the second half is timed, since the first has the choice and compilation of kernels
STEPS = 40
KRUM: dict[str, object] = {"worker-momentum": 0.9}
RECOMMENDED: dict[str, object] = {"aggregator": None}
RESONANCE: dict[str, object] = {"attack": "resonance", "nb-real-byz-workers": 3}
RUNS: dict[str, dict[str, object]] = {
    "Multi-Krum": KRUM,
    "`average`": {"aggregator": "average"},
    "the recommended defence": RECOMMENDED,
    "Multi-Krum under `resonance`": KRUM | RESONANCE,
    "the recommended defence under `resonance`": RECOMMENDED | RESONANCE,
}
ROWS = [
    ("Multi-Krum", "ByzFL"),
    ("Multi-Krum", "the fastest plain loop"),
    ("the recommended defence", "`average`"),
    ("Multi-Krum under `resonance`", "Multi-Krum"),
    ("the recommended defence under `resonance`", "the recommended defence"),
]


def add_options(parser: argparse.ArgumentParser) -> None:
    group = parser.add_argument_group("for the table gpu")
    group.add_argument("--net", choices=MODELS, help=f"default {MODELS[0]}")


def check_options(parser: argparse.ArgumentParser, options: argparse.Namespace) -> None:
    if options.net and options.table != "gpu":
        parser.error("--net goes with the table gpu")


def pytorch_card() -> str:
    """Its name, or nothing. Another process asks, so that this one holds none of the card's memory."""
    ended = run([sys.executable, "-c", "import torch; print(torch.cuda.get_device_name() if torch.cuda.is_available() else '')"])
    if ended.status:
        sys.exit("error: PyTorch does not start; the reason is above")
    return ended.out.strip()


def garrison_ms(training: Training, folder: Path, changes: dict[str, object], card: str) -> float:
    lines, _ = train(training, folder, changes | {"use-gpu": True, "evaluation-period": -1})
    used = json.loads((folder / training.model / "run.json").read_text())["machine"].get("gpu", "")
    if used != card:
        sys.exit(f"error: Garrison computes on {used or 'the processor'}, and PyTorch on {card or 'the processor'}; see docs/gpus.md")
    ends = [float(line["wall_time_s"]) for line in lines[STEPS // 2 - 1 :]]
    return 1000 * (ends[-1] - ends[0]) / (len(ends) - 1)


def peers_ms(training: Training, forms: list[str]) -> dict[str, float]:
    """Of the forms that ran. A form that fails, as vmap may for lack of memory, has said why."""
    found = peer("time_gpu_steps.py", training[:4], forms, CORES)
    times = {form: timing.ms for form, timing in found.items() if timing}
    if "byzfl" not in times or len(times) < 2:
        sys.exit("error: a peer failed in time_gpu_steps.py; the reason is above")
    return times


def on_gpu(turns: int, folder: Path, model: str | None) -> None:
    training = Training(model or MODELS[0], 16, 3, 32, STEPS, FORMS)
    # This is bin/launch's default, and both sides inherit it
    precision = "float32" if os.environ.setdefault("NVIDIA_TF32_OVERRIDE", "0") == "0" else "TF32"
    card = pytorch_card()
    times: dict[str, list[float]] = defaultdict(list)
    forms: dict[str, float] = {}
    for _ in range(turns):
        for name, changes in RUNS.items():
            times[name].append(garrison_ms(training, folder, changes, card))
            print(f"{name}: {times[name][-1]:,.2f} ms", file=sys.stderr)
        found = peers_ms(training, ["byzfl", *([min(forms, key=forms.__getitem__)] if forms else FORMS)])
        times["ByzFL"].append(found.pop("byzfl"))
        times["the fastest plain loop"].append(min(found.values()))
        forms = forms or found
    print_head(f"step of `{training.model}`", "beside", "ms", "the other's ms", "speed-up (range)")
    for ours, theirs in ROWS:
        medians = (f"{median(times[name]):,.2f}" for name in (ours, theirs))
        print_row(ours, theirs, *medians, shares(times[theirs], times[ours]))
    print(f"\nAll ran on {card or 'the processor'} in {precision}, with n = {training.n}, f = {training.f} and batches of {training.batch}.")
    print(f"The peers are {with_version('byzfl')} and {with_version('torch')}.")
    print("The plain loop's forms, in ms:", "; ".join(f"{form} {ms:,.2f}" for form, ms in forms.items()))
