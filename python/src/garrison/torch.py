"""Moves a PyTorch module's tensors to and from a server and a Site."""

# So that inspect.signature works without the imports that only type checkers make
from __future__ import annotations

import hashlib
import math
import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError, extra
from garrison._origins import remember
from garrison._paths import local_path
from garrison._sites.model.description import arrays_of, state_of
from garrison._sites.model.labels import labels_of
from garrison._sites.model.loading import load_into
from garrison._sites.model.names import unwrapped

with extra("torch"):
    import torch

    from garrison._exports.at_site import write_export
    from garrison._sites.classes import (
        balanced_sampler,
        logit_offset,
        refusing_offsets,
        soft_balancing,
    )
    from garrison._sites.model.torch_file import save

if TYPE_CHECKING:
    from garrison._sites.site import Site

__all__ = [
    "balanced_sampler",
    "export",
    "freeze_lora_a",
    "get_tensors",
    "logit_offset",
    "run_client",
    "save",
    "set_tensors",
    "soft_balancing",
    "train_privately",
]


def get_tensors(model: torch.nn.Module) -> dict[str, NDArray[Any]]:
    """Copies the whole state_dict to NumPy, with all floats as float32.

    `Site` and `Round.send` also take the module itself, which saves this copy.

    Args:
        model: A module on any device.

    Returns:
        The arrays by name.
    """
    tensors, marks = state_of(model, keep_vars=False)
    arrays = arrays_of(tensors, tensors, copy=True)
    remember(arrays, arrays.types, marks)
    return dict(arrays)


def set_tensors(
    model: torch.nn.Module, tensors: Mapping[str, NDArray[Any]], *, partial: bool | None = None
) -> None:
    """Loads tensors in place, so the model keeps its types, device and optimizer.

    Args:
        model: A module, which may be wrapped by Opacus, `DataParallel` or `torch.compile`.
        tensors: Some or all of its tensors by name, such as `Round.tensors`. The others keep their
            values, with a warning unless they are frozen, tied or local.
        partial: True turns that warning off. False refuses a part of a layer's trained weights.

    Raises:
        GarrisonError: If the model has no tensor of such a name and shape, or `partial=False`
            refuses the tensors. It is a `RuntimeError` too.
    """
    load_into(model, tensors, partial)


def export(
    model: torch.nn.Module,
    folder: str | os.PathLike[str],
    *,
    labels: Iterable[str] | None = None,
    processor: Any = None,
    include_base: bool | None = None,
) -> None:
    """Writes a folder for `from_pretrained` and `pipeline`, and verifies that it gives this model.

    It loads the folder into a second model with other random weights, and compares all tensors.
    It warns if the outputs, the generation settings or the processor's results differ.
    An adapter gains whatever differs from the base model's files, such as a new head or statistics.

    Args:
        model: A model of PEFT or Transformers, which may be wrapped.
        folder: Where to write it. An earlier export there is replaced. A folder with another
            model, or with a file of yours that would be replaced, is refused.
        labels: The classes' names for `labels.json`; by default, those of `config.id2label`.
        processor: The tokenizer or processor, or a list of them. By default, one that you have
            saved in `folder` stays, and otherwise the export gets the same one as in `save`.
        include_base: Whether an adapter comes with its whole base model, as for `save`.

    Raises:
        GarrisonError: If the loader would not restore a tensor, or the folder cannot be written.
    """
    path = local_path("folder", folder).expanduser()
    write_export(model, path, labels_of(model, labels), processor, include_base)


def freeze_lora_a(model: torch.nn.Module, seed: int = 0) -> None:
    """Gives each LoRA layer a frozen factor A that is the same at all sites.

    The layer's change BA is then linear in what is trained, so the mean of the sites' B is the
    mean of their changes (Sun et al. 2024, arXiv 2403.12313). Call it before `save`, and at each
    site. An adapter whose B is not zero keeps its A, so the model's outputs never change.

    Args:
        model: A model with PEFT's LoRA layers.
        seed: Decides the values of A, whatever the versions of PyTorch and NumPy.

    Raises:
        GarrisonError: If the model has no LoRA layer, or has one on an embedding.
    """
    weights = {unwrapped(name): weight for name, weight in model.named_parameters()}
    factors = [name for name in weights if ".lora_A." in name]
    if any(".lora_embedding_A." in name for name in weights):
        raise GarrisonError("an embedding's A starts at zero; take it out of target_modules")
    if not factors:
        raise GarrisonError("the model has no LoRA layer; call peft.get_peft_model first")
    for name in factors:
        a = weights[name].requires_grad_(False)
        if not weights[name.replace(".lora_A.", ".lora_B.")].any():
            drawn = hashlib.shake_128(f"{seed} {name}".encode()).digest(2 * a.numel())
            # Uniform within ±1/sqrt(inputs), as PEFT draws it
            values = np.frombuffer(drawn, "<i2") / (2**15 * math.sqrt(a[0].numel()))
            a.copy_(torch.from_numpy(values).float().reshape(a.shape))


def run_client(
    site: Site,
    model: torch.nn.Module,
    data: Any,
    client: Callable[..., Any],
    *,
    worker: int | None = None,
) -> dict[Any, Any]:
    """Takes part in a run with the `client` of a simulation.

    The client's `state` and the model's local layers are stored in the site's home after each
    round. A restarted site goes on with them, and a repeated round starts from them as they were.

    Args:
        site: A site that was given this model.
        model: The module, which ends with the final weights.
        data: What the client gets as its data.
        client: Called as in `garrison.simulate`.
        worker: What the client gets as `worker`; by default, `garrison.site_number()`.

    Returns:
        The client's last state.

    Raises:
        GarrisonError: If the state cannot be stored, and wherever iterating over the site would.
    """
    from garrison._sites import client_loop

    return client_loop.run_client(site, model, data, client, worker)


def train_privately(
    site: Site,
    model: torch.nn.Module,
    dataset: Any,
    loss: Callable[[Any, Any], torch.Tensor],
    collate: Callable[[list[Any]], Any] | None = None,
    *,
    batched: bool = True,
    groups: Iterable[Any] | None = None,
    class_weights: Mapping[Any, float] | Sequence[float] | None = None,
    class_of: Callable[[Any], Any] | None = None,
) -> None:
    """Takes part in a run with DP-SGD, and leaves the final weights in the model.

    The server's `--privacy` gives the sampling rate, the clipping norm and the noise. Each gradient
    is first charged to the site's `privacy_budget`. No loss, score or number of examples is sent.
    The guarantee needs your code to use nothing of the data but the examples that it is given.

    Args:
        site: A site that was given this model.
        model: A module without batch normalization, or with those layers in eval mode.
        dataset: Has a length and an index. Without `groups`, the guarantee is for one example.
            An example that a `Subset` or a `ConcatDataset` repeats counts once.
        loss: Called as `loss(model, batch)` on a batch of one example, it returns that one's loss.
        collate: Makes a batch of a list of examples, as in a `DataLoader`.
        batched: Whether several examples may share a call, in fixed slots. That needs a tensor or
            a `TensorDataset`, neither `collate` nor `class_of`, and only listed operations.
            Otherwise each example is computed alone. The log names the path at the level `INFO`.
        groups: A key for each example, such as its patient's number. The guarantee is then for all
            examples with one key. The budget must name this unit, as in `unit:patient`.
        class_weights: Scales each example's gradient after clipping, as in `{0: 0.1}` or
            `[0.1, 1]`. A weight is above 0 and at most 1, and other classes have 1. Choose them
            from public knowledge, and not by counting your own classes.
        class_of: Gives an example's class for `class_weights`. By default, that is the second part
            of a pair, or a dictionary's `"labels"` or `"label"`.

    Raises:
        GarrisonError: If privacy does not cover the model, the loss or the task, the budget
            allows no step of the run, or the ledger is damaged, outdated or gone; and wherever
            iterating over the site would.
    """
    with extra("privacy"):
        from garrison._sites.privacy.class_weights import ClassWeights
        from garrison._sites.privacy.private_loop import PrivateLoop
        from garrison._sites.privacy.torch_copies import warn_of_copies
        from garrison._sites.privacy.torch_learner import TorchLearner
    if site._begin(admits_late=False):
        raise GarrisonError("a private site is one process; start the script without torchrun")
    given = site._offer.tensors
    if given is None or given.module is not model:
        raise GarrisonError("the site lacks this model; create it as Site(invitation, home, model)")
    if class_of is not None and class_weights is None:
        raise GarrisonError("class_of: it acts only with class_weights; give both or neither")
    weights = None if class_weights is None else ClassWeights(class_weights, class_of)
    with refusing_offsets():
        learner = TorchLearner(model, dataset, loss, collate, batched, weights)
        if groups is None:
            warn_of_copies(dataset)
        site._results.around_evaluate = learner.undoing_changes
        PrivateLoop(learner, groups, learner.origins).train(site)
