"""Simulations that are drawn at random, beside a plain loop with one module for each worker.

GARRISON_DRAWS=500 runs that many draws, and GARRISON_DRAWS=100-199 these.
"""

import copy
import os
import random
from types import SimpleNamespace

import ingredients
import pytest
import torch

from garrison import GarrisonError, simulate

pytestmark = pytest.mark.usefixtures("simulations")
SIZE, STEPS, RATE = 9, 5, 0.2


def seeds():
    first, _, last = os.environ.get("GARRISON_DRAWS", "6").rpartition("-")
    return list(range(int(first), int(last) + 1) if first else range(int(last)))


def draw(seed):
    """Each call builds the same objects anew."""
    torch.manual_seed(seed)
    draws, switch = random.Random(seed), ingredients.Switch()
    has_tokens, switch.workers = draws.random() < 0.3, draws.randint(3, 6)
    return SimpleNamespace(
        switch=switch,
        model=ingredients.draw_model(draws, switch, has_tokens),
        sets=ingredients.draw_sets(draws, has_tokens, switch.workers + 1, SIZE),
        loss=ingredients.draw_loss(draws, switch),
        client=ingredients.draw_client(draws) if draws.random() < 0.4 else None,
        evaluate=ingredients.spoils if draws.random() < 0.3 else None,
    )


def plain_loop(case):
    """Returns the server's tensors. A batch has all of a worker's examples."""
    sets = case.sets[:-1]
    tensors = case.model.state_dict(keep_vars=True)
    weights = {name for name, _ in case.model.named_parameters(remove_duplicate=False)}
    shared = [name for name in tensors if tensors[name].requires_grad or name not in weights]
    server = {name: tensors[name].detach().clone() for name in tensors}
    models = [copy.deepcopy(case.model, {id(case.switch): case.switch}) for _ in sets]
    losses, states = [copy.deepcopy(case.loss) for _ in sets], [{} for _ in sets]
    for step in range(STEPS):
        sent = []
        for worker, model in enumerate(models):
            model.load_state_dict({name: server[name] for name in shared}, strict=False)
            model.zero_grad()
            if case.client:
                round = SimpleNamespace(step=step)
                case.client(model.train(), sets[worker], states[worker], worker, round)
                states[worker] = copy.deepcopy(states[worker])
                sent.append(copy.deepcopy(model.state_dict()))
                continue
            x, y = ingredients.whole(sets[worker])
            losses[worker](model(x), y, model).backward()
            sent.append(copy.deepcopy(model.state_dict()))
            for name, weight in model.named_parameters(remove_duplicate=False):
                if weight.grad is not None:
                    sent[-1][name] = server[name] - RATE * weight.grad
        for name in shared:
            mean = torch.stack([own[name].double() for own in sent]).mean(0)
            server[name] = (mean if server[name].is_floating_point() else mean.round()).to(
                server[name]
            )
        case.switch.is_on = step >= 1
    return server


def simulated(case):
    def average(rows, server):
        ingredients.Switch.is_on = server.step >= 1
        return rows.mean(0)

    options = {"batch_size": SIZE, "lr": RATE} if case.client is None else {"lr": 1}
    if len(case.model.state_dict()) > len([*case.model.named_parameters(remove_duplicate=False)]):
        options["state_aggregator"] = "average"
    try:
        return simulate(
            case.model,
            case.sets[:-1],
            case.loss,
            test=case.sets[-1],
            client=case.client,
            evaluate=case.evaluate,
            aggregator=average,
            no_plugin_checks=True,
            max_step=STEPS,
            evaluation_delta=2,
            checkpoint_dir="-",
            **options,
        )
    finally:
        ingredients.Switch.is_on = False


def contents(case):
    """All that the user gave, as far as it can be compared."""
    layers = [layer for layer in case.model.modules() if isinstance(layer, ingredients.Layer)]
    numbers = [getattr(case.loss, "calls", 0), *(layer.calls for layer in layers)]
    numbers += (weight.requires_grad for weight in case.model.parameters())
    return case.model.state_dict(), list(map(ingredients.whole, case.sets)), numbers


@pytest.mark.parametrize("seed", seeds())
def test_a_draw_equals_the_plain_loop_or_is_refused_by_name(seed, record_property):
    case = draw(seed)
    if any(isinstance(layer, ingredients.Scheduled) for layer in case.model):
        with pytest.raises(GarrisonError, match=r"model\.\d\.factors: is an iterator"):
            simulated(case)
        record_property("way", "refused")
        return
    run = simulated(case)
    record_property("way", run.gradients or "client")
    # The order of a batch's examples and that of sums differ, and five steps magnify that
    torch.testing.assert_close(run.model.state_dict(), plain_loop(draw(seed)), rtol=1e-3, atol=1e-4)
    torch.testing.assert_close(contents(case), contents(draw(seed)), rtol=0, atol=0)
