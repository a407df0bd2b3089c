"""Moves a PyTorch module's tensors to and from a server and a Site."""

import hashlib
import json
import math
import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError, extra
from garrison._header import sort_header
from garrison._origins import remember
from garrison._paths import local_path
from garrison._sites.model.description import arrays_of, refuse_sharded, state_of
from garrison._sites.model.labels import labels_of
from garrison._sites.model.loading import load_into, note_shared
from garrison._sites.model.names import in_layers, unwrapped

with extra("torch"):
    import torch
    from safetensors.numpy import save_file

    from garrison._exports.at_server import export_marks
    from garrison._exports.at_site import write_export
    from garrison._sites.classes import balanced_sampler, logit_offset, refusing_offsets

if TYPE_CHECKING:
    from garrison._sites.site import Site

__all__ = [
    "balanced_sampler",
    "export",
    "freeze_lora_a",
    "get_tensors",
    "logit_offset",
    "save",
    "set_tensors",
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


def save(
    model: torch.nn.Module,
    file: str | os.PathLike[str],
    *,
    local: str | Iterable[str] = (),
    frozen: str | Iterable[str] = (),
    labels: Iterable[str] | None = None,
    verify: bool = True,
    processor: Any = None,
    include_base: bool | None = None,
) -> None:
    """Writes the initial file for `--experiment tensors`.

    The file marks weights without `requires_grad` as frozen, weights that share their memory as
    tied, and buffers as running statistics. Layers are named as in the state_dict, with `*` for any
    text, such as `"fc"` or `"*.bn1"`.

    Args:
        model: The module that the sites will train.
        file: Where to write it, in the safetensors format.
        local: Layers that each site trains for itself. They are left out of the file.
        frozen: Further layers or buffers that never change, such as a mask.
        labels: The classes' names in the order of the outputs. The export holds them, and a site
            with others is refused. By default, they are a Transformers model's `config.id2label`.
        verify: Whether to try the export of a PEFT or Transformers model now, as `export` does.
            This loads a second copy of the model.
        processor: The tokenizer or processor for the export, or a list of them. By default, a
            Transformers model gets the one in the folder that it was loaded from.
        include_base: Whether an adapter's export also holds the whole base model. None includes
            it, with a warning, where `pipeline` needs it.

    Raises:
        GarrisonError: If a layer does not exist, or the server could not hold a value.
    """
    file = local_path("file", file)
    refuse_sharded(model)
    tensors, marks = state_of(model)

    def with_ties(names: set[str]) -> set[str]:
        sources = {marks.tied.get(name, name) for name in names}
        return {name for name in tensors if marks.tied.get(name, name) in sources}

    own = with_ties(in_layers("local", local, tensors))
    constant = with_ties(in_layers("frozen", frozen, tensors) | marks.frozen)
    named = labels_of(model, labels)
    exported = export_marks(model, named, processor, own, constant, verify, include_base)
    if named.are_stated or (named.names and "config.json" not in exported.get("files", ())):
        exported["labels"] = named.names
    arrays = arrays_of(tensors, (name for name in tensors if name not in own))
    for name in arrays:
        arrays[name] = _readable(name, arrays[name], name in constant)
    version = 3 if named.are_stated else 2
    if exported.keys() & {"companions", "base"}:
        version, exported["labels-stated"] = 4, named.are_stated
    metadata = {
        # A server that would not compare stated labels, or would export less, refuses the file
        "format": version,
        # A server that knows only this key takes frozen weights for state
        "state": [name for name in arrays if name in constant or name not in marks.trained],
        "frozen": [name for name in arrays if name in constant],
        "tied": {name: source for name, source in marks.tied.items() if name in arrays},
        "local": sorted(own),
        **exported,
    }
    texts = {f"garrison.{key}": json.dumps(value) for key, value in metadata.items()}
    save_file(arrays, os.fspath(file), {"format": "pt", **texts})
    sort_header(file)
    note_shared(arrays)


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
        folder: Where to write it. An earlier export there is replaced.
        labels: The classes' names for `labels.json`; by default, those of `config.id2label`.
        processor: The tokenizer or processor, or a list of them. By default, one that you have
            saved in `folder` stays, and otherwise the export gets the same one as in `save`.
        include_base: Whether an adapter comes with its whole base model, as for `save`.

    Raises:
        GarrisonError: If the loader would not restore a tensor, or the folder cannot be written.
    """
    path = local_path("folder", folder).expanduser()
    write_export(model, path, labels_of(model, labels), processor, include_base)


def _readable(name: str, array: NDArray[Any], constant: bool) -> NDArray[Any]:
    """The tensor in a type that the server reads. What travels must fit a finite float32."""
    known = array.dtype.name in ("float32", "int64", "int32", "uint8", "bool")
    if constant and known:
        return array
    most = float(np.finfo(np.float32).max) if array.dtype.kind == "f" else 2**24
    for value in array.min(initial=0).item(), array.max(initial=0).item():
        if not abs(value) <= most:
            raise GarrisonError(
                f"{name}: expected finite floats, or integers up to 2^24, got {value}; name such"
                " a constant in frozen=[...], or use register_buffer(..., persistent=False)"
            )
    return array if known else array.astype(np.int32)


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


def train_privately(
    site: "Site",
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
