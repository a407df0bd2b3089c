"""A simulation gives only advice that it accepts."""

import pytest
import torch
from test_simulation import SETS, TEST, net
from torch.nn.functional import cross_entropy
from torch.utils.data import TensorDataset

from garrison import GarrisonError, advise, simulate

pytestmark = pytest.mark.usefixtures("simulations")


@pytest.mark.parametrize(
    "name, given",
    [
        ("optimizer", torch.optim.AdamW),
        ("optimizer", torch.optim.AdamW(net().parameters())),
        ("optimizer", lambda weights: torch.optim.AdamW(weights)),
        ("lr", torch.optim.lr_scheduler.StepLR),
    ],
    ids=["class", "object", "function", "scheduler"],
)
def test_pytorchs_optimizers_get_one_refusal_in_any_form(name, given):
    with pytest.raises(GarrisonError, match=f"^{name}: expected a .* like .*client=$"):
        simulate(net(), SETS, cross_entropy, test=TEST, **{name: given})


def rare_class():
    """Returns a task whose inputs do not show its rare class."""
    torch.manual_seed(0)
    data = TensorDataset(torch.zeros(400, 2), (torch.arange(400) % 10 == 0).long())
    return torch.nn.Linear(2, 2), data, cross_entropy


def client(model, data):
    inputs, targets = next(iter(torch.utils.data.DataLoader(data, batch_size=len(data))))
    cross_entropy(model(inputs), targets).backward()
    torch.optim.SGD(model.parameters(), 2).step()


def test_a_run_with_a_client_is_not_told_to_balance_its_classes(capsys):
    def said(**options):
        simulate(*rare_class(), nb_workers=3, aggregator="median", lr=1, max_step=10, **options)
        return "".join(capsys.readouterr()).replace("-", "_")

    assert "class_weights" in said()
    assert "class_weights" not in said(client=client)


@pytest.mark.long
def test_advise_does_not_balance_a_clients_classes():
    options = {"nb_workers": 3, "f": 1, "max_step": 2, "seeds": 1, "lr": 1}
    advice = advise(*rare_class(), client=client, defences=["median"], **options)
    assert "median" in [row["defence"] for row in advice.ranking]
