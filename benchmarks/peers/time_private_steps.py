"""time_private_steps.py MODEL BATCH MODE...: prints the milliseconds of a step of DP-SGD in Opacus.

The inputs are in memory and no DataLoader runs. The noise comes from PyTorch's fast, ordinary generator.
The mode `site` is the step of Garrison's PyTorch site instead, with its cryptographic generator.
PEERS_HOME names the clone of another Garrison for that. `lone` is that step with `batched=False`.
"""

import os
import statistics
import sys
import warnings
from collections.abc import Callable
from pathlib import Path
from typing import Any

import torch
from time_rules import calls_ms
from time_steps import EXAMPLES, build
from torch import nn
from torch.utils.data import DataLoader, TensorDataset

MINILM, TOKENS = "sentence-transformers/all-MiniLM-L6-v2", 16
SITE_MODES = ("site", "lone")


def opacus_cnn() -> nn.Module:
    first = [nn.Conv2d(1, 16, 8, 2, padding=3), nn.ReLU(), nn.MaxPool2d(2, 1)]
    second = [nn.Conv2d(16, 32, 4, 2), nn.ReLU(), nn.MaxPool2d(2, 1)]
    return nn.Sequential(
        *first, *second, nn.Flatten(), nn.Linear(512, 32), nn.ReLU(), nn.Linear(32, 10)
    )


class AdaptedMiniLm(nn.Module):  # type: ignore[misc]
    def __init__(self) -> None:
        import peft
        import transformers

        super().__init__()
        base = transformers.AutoModel.from_pretrained(MINILM, attn_implementation="eager")
        self.body, self.head = peft.get_peft_model(base, peft.LoraConfig()), nn.Linear(384, 10)

    def forward(self, tokens: torch.Tensor) -> torch.Tensor:
        return self.head(self.body(input_ids=tokens).last_hidden_state.mean(1))


def net_and_inputs(model: str) -> tuple[nn.Module, torch.Tensor]:
    if model == "minilm-lora":
        return AdaptedMiniLm().train(), torch.randint(1000, 9000, (EXAMPLES, TOKENS))
    if model == "table":
        net = nn.Sequential(nn.Linear(30, 64), nn.ReLU(), nn.Linear(64, 10))
        return net, torch.randn(EXAMPLES, 30)
    net = opacus_cnn() if model == "opacus-cnn" else build(model)[0]
    return net, torch.rand(EXAMPLES, 1, 28, 28)


def site_step(net: nn.Module, data: TensorDataset, batch: int, lone: bool) -> Callable[[], None]:
    home = os.environ.get("PEERS_HOME") or Path(__file__).resolve().parents[2]
    sys.path.insert(0, str(Path(home, "python/src")))
    from garrison._sites.privacy import noise
    from garrison._sites.privacy.torch_learner import TorchLearner

    # Not every release has this argument
    options: dict[str, Any] = {"batched": False} if lone else {}
    learner = TorchLearner(
        net, data, lambda model, one: nn.functional.cross_entropy(model(one[0]), one[1]), **options
    )
    # A server sends no frozen weights
    tensors = {name: net.state_dict()[name].numpy().copy() for name in learner.places}

    def step() -> None:
        learner.load(tensors)
        total = learner.clipped_sum(noise.sample(EXAMPLES, batch / EXAMPLES), 1.5)
        noise.add_noise(total, 1.3 * 1.5)
        for name, place in learner.places.items():
            tensors[name] -= 0.01 / batch * total[place].reshape(tensors[name].shape)

    return step


def private_step(model: str, batch: int, mode: str) -> Callable[[], None]:
    net, xs = net_and_inputs(model)
    ys = torch.randint(10, (EXAMPLES,))
    if mode in SITE_MODES:
        return site_step(net, TensorDataset(xs, ys), batch, mode == "lone")
    # Opacus must not count towards the site's memory
    from opacus import PrivacyEngine

    net, optimizer, *rest = PrivacyEngine().make_private(
        module=net,
        optimizer=torch.optim.SGD(net.parameters(), 0.01),
        data_loader=DataLoader(TensorDataset(xs, ys), batch),
        criterion=nn.CrossEntropyLoss(),
        noise_multiplier=1.3,
        max_grad_norm=1.5,
        grad_sample_mode=mode,
        poisson_sampling=False,
    )
    loss = rest[0] if mode == "ghost" else nn.functional.cross_entropy

    def step() -> None:
        picked = (torch.rand(EXAMPLES) < batch / EXAMPLES).nonzero().flatten()
        optimizer.zero_grad(set_to_none=True)
        loss(net(xs[picked]), ys[picked]).backward()
        optimizer.step()

    return step


def main() -> None:
    warnings.simplefilter("ignore", UserWarning)
    for mode in sys.argv[3:]:
        step = private_step(sys.argv[1], int(sys.argv[2]), mode)
        # oneDNN prepares its kernels anew for each batch size
        calls_ms(step, 0 if mode in SITE_MODES else 1.5, 2)
        print("ms", statistics.median(calls_ms(step, 1, 2)), flush=True)


if __name__ == "__main__":
    main()
