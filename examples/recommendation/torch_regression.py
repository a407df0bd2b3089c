"""Scores the recommended defence on a PyTorch regression with two large labels, by R² in percent.

A grid cannot hold a PyTorch model, so this is the one setting that default.json lacks.
"""

from importlib import import_module
from statistics import mean
from typing import Any

garrison = import_module("garrison")
torch = import_module("torch")

SEEDS = (51, 52, 53)
STEPS = 300
WORKERS = 5
TRAINING_ROWS = 4000


def throws(count: int) -> tuple[Any, Any]:
    """Draws standardized speeds, angles and winds, with the range and the height in cm."""
    inputs = torch.randn(count, 3)
    speed, angle = 7 + inputs[:, 0], 0.7 + 0.2 * inputs[:, 1]
    distance = 10.2 * speed**2 * (2 * angle).sin() + 20 * inputs[:, 2]
    height = 5.1 * (speed * angle.sin()) ** 2
    return inputs, torch.stack([distance, height], 1) + 15 * torch.randn(count, 2)


def score(seed: int, **options: object) -> float:
    """Trains a small net, and returns the mean R² of its two outputs."""
    torch.manual_seed(seed)
    nn, data = torch.nn, torch.utils.data
    inputs, labels = throws(TRAINING_ROWS)
    test_inputs, test_labels = throws(1000)
    run = garrison.simulate(
        nn.Sequential(nn.Linear(3, 32), nn.ReLU(), nn.Linear(32, 2)),
        [data.TensorDataset(inputs[k::WORKERS], labels[k::WORKERS]) for k in range(WORKERS)],
        nn.MSELoss(),
        test=data.TensorDataset(test_inputs, test_labels),
        f=1,
        max_step=STEPS,
        seed=seed,
        evaluation_delta=-1,
        checkpoint_dir="-",
        **options,
    )
    errors = (run.model(test_inputs).detach() - test_labels).square().mean(0)
    return float(100 * (1 - errors / test_labels.var(0)).mean())


def main() -> None:
    settings: dict[str, dict[str, object]] = {
        "no attack": {},
        "drift": {"attack": "drift"},
        "ascent": {"attack": "ascent"},
    }
    for rate in (0.0001, 0.0003, 0.001, 0.003):
        schedule = f"polynomial,initial-rate:{rate},end-rate:0,decay-step:{STEPS}"
        settings[f"average at {rate}"] = {"aggregator": "average", "lr": schedule}
    scores = {
        name: mean(score(seed, **options) for seed in SEEDS) for name, options in settings.items()
    }
    for name, value in scores.items():
        print(f"R² with {name}: {value:.1f}")


if __name__ == "__main__":
    main()
