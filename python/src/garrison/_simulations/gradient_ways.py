"""Ways to compute the gradients of several workers at the same weights."""

import math
import warnings
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, replace
from typing import Any, ClassVar, NamedTuple, Protocol

import torch
from torch import Tensor
from torch.func import functional_call, grad_and_value, vmap

from garrison._batches import each_tensor
from garrison._simulations.flat_model import Batch, FlatModel, Loss, flatten, unflatten
from garrison._simulations.generators import generator_reset
from garrison._simulations.memories import ClientMemory
from garrison._simulations.operations import OnlyTested, Untested

type Rows = Tensor | Sequence[Tensor]
"""A matrix, or its rows one by one."""


@dataclass(frozen=True)
class Batches:
    """The batches of some workers, who have each asked for `size` examples."""

    memories: Sequence[ClientMemory]
    size: int
    draw: Callable[[int], Batch]
    """Seeds the generators for a worker, and makes its batch. The model's draws must follow."""
    stacked: Callable[[], Batch | None]
    """All batches at once along a new first axis, if they lie in tensors. It seeds nothing."""

    @property
    def count(self) -> int:
        return len(self.memories)

    def remembered(self) -> Batches:
        """The same, where the user's code makes a batch once, however often it is drawn."""
        drawn: dict[int, tuple[Batch, Callable[[], None]]] = {}

        def copy(batch: Batch) -> Batch:
            # A collate_fn may fill the same tensors again, and a model may change its inputs
            copied: Batch = each_tensor(torch.clone, batch, tuples_as=tuple)
            return copied

        def draw(k: int) -> Batch:
            if k in drawn:
                drawn[k][1]()
            else:
                drawn[k] = copy(self.draw(k)), generator_reset()
            return copy(drawn[k][0])

        return replace(self, draw=draw)


class Results(NamedTuple):
    """Each has a row or a number for each worker."""

    rows: Rows
    states: Tensor
    losses: Tensor

    @staticmethod
    def of(count: int, dimension: int, state: Tensor) -> Results:
        """Room for some workers, on the state's device."""
        return Results(*(state.new_empty(count, *rest) for rest in ([dimension], state.shape, [])))


class Way(Protocol):
    name: ClassVar[str]

    def compute(self, state: Tensor, batches: Batches, out: Results) -> None:
        """Each worker starts from `state`, and the model has the weights."""


OneWorker = Callable[[Tensor, Batch, Results, int], None]
"""Computes a batch in the plain way, from a state into one place of the results."""


def form(batch: Batch, skipped_axes: int = 0) -> list[Any] | None:
    """Equal for batches that can be stacked; None unless all parts are dense tensors."""
    named = batch.inputs.items() if type(batch.inputs) is dict else [(None, batch.inputs)]
    parts = [*named, (None, batch.targets), (None, batch.offsets)]
    if all(torch.is_tensor(part) and part.layout == torch.strided for _, part in parts):
        return [(name, part.shape[skipped_axes:], part.dtype) for name, part in parts]
    return None


class PureLoss(torch.nn.Module):  # type: ignore[misc]
    """The loss as a function of weights and state. A loss that takes `model` sees them too."""

    def __init__(self, flat: FlatModel, loss: Loss) -> None:
        super().__init__()
        self.model, self.flat, self._loss = flat.module, flat, loss
        places = {id(tensor): k for k, tensor in enumerate((*flat.weights, *flat.state()))}
        # PyTorch's own tying would not restore a layer that the model holds under two names
        self._places = {
            name: places[id(tensor)]
            for prefix, layer in self.named_modules()
            for named in (layer.named_parameters, layer.named_buffers)
            for name, tensor in named(prefix, recurse=False, remove_duplicate=False)
            if id(tensor) in places
        }

    def forward(self, batch: Batch, is_shared: bool) -> Tensor:
        with OnlyTested() if is_shared else nullcontext():
            return self._loss(self.model, batch).reshape(())

    def at(
        self, weights: list[Tensor], state: list[Tensor], batch: Batch, *, is_shared: bool = True
    ) -> Tensor:
        """Updates `state` in place. `is_shared` says that this call serves several workers."""
        given = *weights, *state
        tensors = {name: given[place] for name, place in self._places.items()}
        loss: Tensor = functional_call(self, tensors, (batch, is_shared), tie_weights=False)
        # A layer may have replaced its buffer
        for name, place in self._places.items():
            if tensors[name] is not given[place]:
                raise Untested(f"replaces {name}")
        return loss

    def weights(self) -> list[Tensor]:
        """New leaves for autograd, which share the model's memory."""
        return [weight.detach().requires_grad_() for weight in self.flat.weights]

    def state(self, values: Tensor) -> list[Tensor]:
        """New tensors with these values."""
        tensors = [torch.empty_like(tensor) for tensor in self.flat.state()]
        unflatten(values, tensors)
        return tensors


@dataclass(frozen=True)
class ChannelsLast:
    """One worker at a time, with a layout of images that a processor pools faster."""

    name: ClassVar[str] = "channels-last"
    one: OneWorker
    checked_form: list[Any]

    def compute(self, state: Tensor, batches: Batches, out: Results) -> None:
        for k in range(batches.count):
            batch = batches.draw(k)
            is_checked = form(batch) == self.checked_form
            self.one(state, channels_last(batch) if is_checked else batch, out, k)


def channels_last(batch: Batch) -> Batch:
    images = torch.empty_like(batch.inputs, memory_format=torch.channels_last)
    return batch._replace(inputs=images.copy_(batch.inputs))


@dataclass(frozen=True)
class Vectorized:
    """Up to `most` workers in one pass of `vmap`, which refuses a model that draws."""

    name: ClassVar[str] = "vmap"
    one: OneWorker
    checked_form: list[Any]
    loss: PureLoss
    most: int

    def compute(self, state: Tensor, batches: Batches, out: Results) -> None:
        stacked = batches.stacked()
        if stacked is not None and form(stacked, 1) == self.checked_form:
            for group in self._groups(batches.count):
                part = each_tensor(lambda tensor, group=group: tensor[group], stacked)
                self._together(state, part, out, range(batches.count)[group])
            return
        for group in self._groups(batches.count):
            alike = {}
            for k in range(batches.count)[group]:
                if form(batch := batches.draw(k)) == self.checked_form:
                    alike[k] = batch
                else:
                    self.one(state, batch, out, k)
            if alike:
                joined = each_tensor(lambda *parts: torch.stack(parts), *alike.values())
                self._together(state, joined, out, list(alike))

    def _groups(self, count: int) -> list[slice]:
        length = math.ceil(count / math.ceil(count / self.most))
        return [slice(start, start + length) for start in range(0, count, length)]

    def _together(self, state: Tensor, batch: Batch, out: Results, places: Sequence[int]) -> None:
        count = len(places)
        weights = [weight.detach() for weight in self.loss.flat.weights]
        states = [part.expand(count, *part.shape).clone() for part in self.loss.state(state)]
        each = vmap(grad_and_value(self.loss.at), in_dims=(None, 0, 0))
        gradients, losses = each(weights, states, batch)
        scatter(gradients, out.rows, places)
        scatter(states, out.states, places)
        scatter([losses], out.losses[:, None], places)


def scatter(parts: list[Tensor], rows: Rows, places: Sequence[int]) -> None:
    """Each part has a first axis with one entry for each place."""
    if not parts:
        return
    if (found := columns(rows, places, [part.shape[1:] for part in parts])) is not None:
        for part, to in zip(parts, found, strict=True):
            to.copy_(part.detach())
    else:
        for k, place in enumerate(places):
            flatten([part[k] for part in parts], rows[place])


def columns(rows: Rows, places: Sequence[int], shapes: list[torch.Size]) -> list[Tensor] | None:
    """A view for each shape, with a first axis for the places; None if their rows lie apart."""
    if not isinstance(rows, Tensor) or places[-1] - places[0] != len(places) - 1:
        return None
    parts = rows[places[0] : places[-1] + 1].split_with_sizes([one.numel() for one in shapes], 1)
    return [part.view(len(places), *shape) for part, shape in zip(parts, shapes, strict=True)]


class Replayed:
    """One worker's kernels as a CUDA graph, which spares Python's time for each of them.

    A replay reads the card's generator as it is then, so dropout has the masks of the plain way.
    """

    name: ClassVar[str] = "cuda-graph"

    def __init__(self, one: OneWorker, loss: PureLoss, state: Tensor, batch: Batch) -> None:
        self._one, self._loss, self._form = one, loss, form(batch)
        self._state, self._batch = state.clone(), each_tensor(torch.clone, batch)
        self._row = state.new_empty(loss.flat.dimension)
        self._new_state, self._value = torch.empty_like(state), state.new_empty(())
        self._replay = capture(self._work, state.device)

    def _work(self) -> None:
        weights, state = self._loss.weights(), self._loss.state(self._state)
        value = self._loss.at(weights, state, self._batch)
        flatten(torch.autograd.grad(value, weights), self._row)
        flatten(state, self._new_state)
        self._value.copy_(value.detach())

    def compute(self, state: Tensor, batches: Batches, out: Results) -> None:
        self._state.copy_(state)
        for k in range(batches.count):
            if form(batch := batches.draw(k)) != self._form:
                self._one(state, batch, out, k)
                continue
            each_tensor(Tensor.copy_, self._batch, batch)
            self._replay()
            out.rows[k].copy_(self._row)
            out.states[k].copy_(self._new_state)
            out.losses[k].copy_(self._value)


def capture(work: Callable[[], None], device: torch.device) -> Callable[[], None]:
    """Returns a function that repeats the kernels of `work` on a CUDA device."""
    cuda: Any = torch.cuda
    graph, stream = cuda.CUDAGraph(), cuda.Stream(device)
    generator = cuda.default_generators[device.index]
    cuda.synchronize(device)
    # The outer context restores the stream even if the capture cannot be ended
    with cuda.device(device), cuda.stream(stream):
        # Libraries choose their kernels in the first calls
        work()
        work()
        # A wait for the card would break the capture, and is harmless here
        with _refusing_waits():
            work()
        spare = generator.clone_state()
        # Cached casts would be left out of the graph, or point into its memory
        torch.clear_autocast_cache()
        try:
            with cuda.graph(graph, stream=stream, capture_error_mode="thread_local"):
                work()
        except Exception:
            # A broken capture can leave the generator unable to draw
            generator.graphsafe_set_state(spare)
            raise
        finally:
            torch.clear_autocast_cache()
    cuda.synchronize(device)

    def replay() -> None:
        with cuda.device(device):
            graph.replay()

    return replay


@contextmanager
def _refusing_waits() -> Iterator[None]:
    """Ends after all work on the current stream, whose memory the caller may then reuse."""
    before = torch.cuda.get_sync_debug_mode()
    # PyTorch warns that the mode is a prototype
    with warnings.catch_warnings(action="ignore"):
        torch.cuda.set_sync_debug_mode("error")
    try:
        yield
    finally:
        torch.cuda.set_sync_debug_mode(before)
        torch.cuda.synchronize()
