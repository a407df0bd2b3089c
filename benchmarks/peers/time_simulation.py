#!/usr/bin/env -S python3 -B
"""Times a step of garrison.simulate beside a plain PyTorch loop and ByzFL, which take turns.

All train the same model on tensors in memory, with 16 workers, batches of 32 and Multi-Krum. In a
round, ten clients with four million weights do almost no work, and the server takes their mean. A
peer keeps the form that was fastest in a short trial. Starts and warm-ups are left out: Garrison's
processor time, which includes the JVM's, is the difference between a long call and a short one.
"""

import argparse
import io
import os
import tempfile
import time
from collections.abc import Callable
from contextlib import redirect_stdout
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from statistics import median
from typing import Any, NamedTuple

import torch
from processes import BIN
from tables import print_head, print_row, shares, with_version
from time_rules import calls_ms
from time_steps import build, training_step
from torch import nn
from torch.utils.data import DataLoader, TensorDataset

N, F, BATCH, RATE, CLIENTS, WIDTH = 16, 3, 32, 0.01, 10, 2000
Step = Callable[[], None]


class Cost(NamedTuple):
    """Milliseconds of a step."""

    wall: float
    processor: float


def processor_ms() -> float:
    return 1000 * sum(os.times()[:4])


def images(count: int) -> Any:
    return TensorDataset(torch.rand(count, 1, 28, 28), torch.arange(count) % 10)


def simulated(model: nn.Module, data: Any, steps: int, **options: Any) -> Cost:
    def call(length: int) -> tuple[Any, float]:
        start, test = processor_ms(), TensorDataset(*data[:20])
        with tempfile.TemporaryDirectory() as folder, redirect_stdout(io.StringIO()):
            common = {"max_step": length, "evaluation_delta": -1, "checkpoint_dir": folder, "no_progress": True}
            run = import_module("garrison").simulate(model, data, nn.CrossEntropyLoss(), test=test, **common, **options)
        return run.steps, processor_ms() - start

    warm_up = steps // 4
    (_, short), (rows, long) = call(warm_up), call(warm_up + steps)
    return Cost(1000 * (rows[-1]["wall_time_s"] - rows[warm_up - 1]["wall_time_s"]) / steps, (long - short) / steps)


def simulated_steps(model: str, steps: int) -> Cost:
    return simulated(build(model)[0], images(5000), steps, aggregator="multi-krum", nb_workers=N, f=F, batch_size=BATCH, lr=RATE)


def wide_net() -> nn.Module:
    return nn.Sequential(nn.Linear(WIDTH, WIDTH), nn.Linear(WIDTH, 4))


def idle_client(model: Any, data: Any) -> None:
    with torch.no_grad():
        model[1].weight.add_(torch.randn(4, WIDTH), alpha=1e-3)
        model[0].weight.mul_(0.999)


def simulated_rounds() -> Cost:
    data = TensorDataset(torch.randn(40, WIDTH), torch.arange(40) % 4)
    return simulated(wide_net(), data, 40, aggregator="average", nb_workers=CLIENTS, client=idle_client)


def plain_round() -> Step:
    model = wide_net()
    weights = [weight.detach().view(-1) for weight in model.parameters()]
    sizes, start = [len(weight) for weight in weights], torch.cat(weights)
    rows = torch.empty(CLIENTS, len(start))

    def step() -> None:
        for row in rows:
            for weight, old in zip(weights, start.split(sizes)):
                weight.copy_(old)
            idle_client(model, None)
            for weight, old, delta in zip(weights, start.split(sizes), row.split(sizes)):
                torch.sub(weight, old, out=delta)
        start.add_(rows.mean(0))

    return step


def byzfl_step(model: str) -> Step:
    byzfl = import_module("byzfl")
    # ByzFL finds models only by their names in its own module
    setattr(import_module("byzfl.fed_framework.models"), model, lambda: build(model)[0])
    common = {"model_name": model, "device": "cpu"}
    client = {"loss_name": "CrossEntropyLoss", "momentum": 0.0, "nb_labels": 10}
    idle = {"LabelFlipping": False, "store_per_client_metrics": False}
    loaders = [DataLoader(images(320), BATCH, shuffle=True) for _ in range(N)]
    clients = [byzfl.Client({**common, **client, **idle, "training_dataloader": data}) for data in loaders]
    server = byzfl.Server(
        {
            **common,
            "test_loader": loaders[0],
            "optimizer_name": "SGD",
            "learning_rate": RATE,
            "weight_decay": 0.0,
            "milestones": [],
            "learning_rate_decay": 1.0,
            "aggregator_info": {"name": "MultiKrum", "parameters": {"f": F}},
            "pre_agg_list": [],
        }
    )

    def step() -> None:
        weights, rows = server.get_dict_parameters(), []
        for worker in clients:
            worker.set_model_state(weights)
            worker.compute_gradients()
            rows.append(worker.get_flat_gradients())
        server.update_model_with_gradients(rows)

    return step


def plain_forms(model: str, *forms: str) -> dict[str, Callable[[], Step]]:
    return {form: partial(training_step, model, N, F, BATCH, "multi-krum", form) for form in forms}


def timed(make: Callable[[], Step], seconds: float) -> Cost:
    calls_ms(step := make(), 0.5, 2)
    wall, processor = time.perf_counter(), processor_ms()
    count = len(calls_ms(step, seconds, 3))
    return Cost(1000 * (time.perf_counter() - wall) / count, (processor_ms() - processor) / count)


MLP, CNN = partial(simulated_steps, "mlp", 1200), partial(simulated_steps, "cnn", 48)
# Garrison's side, and the forms of the peer
WORKS: dict[str, tuple[Callable[[], Cost], dict[str, Callable[[], Step]]]] = {
    "mlp": (MLP, plain_forms("mlp", "loop", "vmap")),
    "cnn": (CNN, plain_forms("cnn", "loop", "vmap", "channels-last")),
    "mlp-byzfl": (MLP, {with_version("byzfl"): partial(byzfl_step, "mlp")}),
    "round": (simulated_rounds, {"loop": plain_round}),
}


def compare(work: str, turns: int) -> None:
    simulation, forms = WORKS[work]
    form = min(forms, key=lambda name: timed(forms[name], 1))
    ours, theirs = zip(*((simulation(), timed(forms[form], 3)) for _ in range(turns)))
    cells = []
    for kind in range(len(Cost._fields)):
        own, peer = ([cost[kind] for cost in side] for side in (ours, theirs))
        cells += [f"{median(own):.1f} / {median(peer):.1f}", shares(peer, own)]
    print_row(f"`{work}`", form, *cells)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--turns", type=int, default=5, help="default 5")
    parser.add_argument("--works", nargs="+", choices=WORKS, default=WORKS, help="default all")
    options = parser.parse_args()
    if options.turns < 1:
        parser.error(f"--turns: expected at least 1, got {options.turns}")
    if "mlp-byzfl" in options.works and not find_spec("byzfl"):
        parser.error("not installed: byzfl; install it, or leave mlp-byzfl out of --works")
    os.environ["GARRISON_HOME"] = str(BIN.parent)
    print_head("work", "peer", "ms of `simulate` / peer", "speed-up (range)", "their processor ms", "speed-up (range)")
    for work in options.works:
        compare(work, options.turns)


if __name__ == "__main__":
    main()
