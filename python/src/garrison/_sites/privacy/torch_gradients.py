"""A PyTorch model's gradients, each from the same state and with the same kernels."""

import signal
import sys
import traceback
from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from typing import Any

import torch

from garrison._errors import GarrisonError
from garrison._sites.privacy.class_weights import ClassWeights
from garrison._sites.privacy.loss_variables import variables_of
from garrison._sites.privacy.torch_backward import Gradients, differentiate
from garrison._sites.privacy.torch_batches import Collate, batch_of
from garrison._sites.privacy.torch_checks import fixed_normalizations
from garrison._sites.privacy.torch_seeds import forked_generators, seed_all
from garrison._sites.privacy.torch_state import SavedState

Method = Callable[..., Gradients]


class ExampleGradients:
    """Compute within `training`, and restore the state after each example."""

    def __init__(
        self,
        model: torch.nn.Module,
        dataset: Any,
        loss: Callable[[Any, Any], torch.Tensor],
        collate: Collate | None,
        class_weights: ClassWeights | None,
    ) -> None:
        self.model, self.dataset, self.loss, self.collate = model, dataset, loss, collate
        self.class_weights = class_weights
        self.class_weight = 1.0
        """That of the last call's example, for the caller to apply after clipping."""
        self._fixed = fixed_normalizations(model)
        trained = {name: one for name, one in model.named_parameters() if one.requires_grad}
        self.names, self.weights = list(trained), list(trained.values())
        self.missing: list[str] = []
        """The weights that got no gradient in the last call. The caller must report them."""
        if not self.weights:
            raise GarrisonError("all of the model's weights are frozen; give some requires_grad")
        self._device, self.sizes = self.weights[0].device, [w.numel() for w in self.weights]
        self._gradient = torch.empty(sum(self.sizes), dtype=torch.float64, device="cpu")
        parts = zip(self._gradient.split(self.sizes), self.weights, strict=True)
        self._parts = [part.view(weight.shape) for part, weight in parts]

    def modules(self) -> dict[str, torch.nn.Module]:
        """The model, and those that the loss is or names, such as a criterion or a teacher."""
        named = {"": self.model, **variables_of(self.loss)}
        return {name: one for name, one in named.items() if isinstance(one, torch.nn.Module)}

    def save_state(self) -> SavedState:
        return SavedState(self.modules(), self.dataset)

    @contextmanager
    def training(self) -> Iterator[SavedState]:
        with ExitStack() as stack:
            stack.callback(torch.clear_autocast_cache)
            for layer in self.model.modules():
                stack.callback(setattr, layer, "training", layer.training)
            self.model.train()
            self.model.zero_grad()
            for layer in self._fixed:
                layer.eval()
            stack.enter_context(forked_generators(self._device))
            _fix_kernels(stack)
            state = self.save_state()
            stack.callback(state.restore)
            yield state

    def compute(
        self, rows: Sequence[int], state: SavedState, key: bytes, method: Method = differentiate
    ) -> torch.Tensor:
        """The trained weights' gradients side by side, in a vector that the next call overwrites.

        The seeds follow from the key. Only the trial gives several rows, or another method.
        """
        seed_all(key, self._device, state.generators)
        torch.clear_autocast_cache()
        with torch.enable_grad(), _without_exit():
            examples = [self.dataset[row] for row in rows]
            if self.class_weights:
                self.class_weight = self.class_weights.of(examples[0])
            batch = batch_of(examples, self.collate, self._device)
        found = self.of(batch, len(rows), method)
        self.missing = []
        for name, part, gradient in zip(self.names, self._parts, found, strict=True):
            if gradient is None:
                self.missing.append(name)
                part.zero_()
            else:
                part.copy_(gradient.detach().to_dense().cpu())
        return self._gradient

    def of(self, batch: Any, size: int = 1, method: Method = differentiate) -> Gradients:
        torch.clear_autocast_cache()
        with torch.enable_grad(), _without_exit():
            loss = self.loss(self.model, batch)
            if not (torch.is_tensor(loss) and loss.numel() in (1, size) and loss.requires_grad):
                raise GarrisonError(
                    "loss: expected a differentiable tensor with one value per example; reduce"
                    " over the other dimensions, do not call item() or detach(), and give"
                    " activation checkpoints use_reentrant=False"
                )
            return method(loss.sum(), self.weights)

    def check_classes(self, rows: Sequence[int], on_failure: Callable[[Exception], None]) -> None:
        def classes(weights: ClassWeights) -> Iterator[Hashable]:
            for row in rows:
                try:
                    with _without_exit():
                        name = weights.class_of(self.dataset[row])
                    yield name
                except Exception as error:
                    on_failure(error)

        if self.class_weights:
            self.class_weights.warn_of_unused(classes(self.class_weights))


def _fix_kernels(stack: ExitStack) -> None:
    """Compilers and tuners choose kernels by the examples that they have seen before."""
    # PyTorch is removing TorchScript
    if hasattr(torch.jit, "optimized_execution"):
        stack.enter_context(torch.jit.optimized_execution(False))
    if torch.backends.cudnn.benchmark:
        torch.backends.cudnn.benchmark = False
        stack.callback(setattr, torch.backends.cudnn, "benchmark", True)
    if "torch._dynamo" in sys.modules:
        stack.enter_context(torch.compiler.set_stance("force_eager"))


@contextmanager
def _without_exit() -> Iterator[None]:
    """Code that exits on an infinite loss would reveal a row. A signal's handler may still exit."""
    try:
        yield
    except SystemExit as error:
        running = {frame.f_code for frame, _ in traceback.walk_tb(error.__traceback__)}
        for number in signal.valid_signals():
            handler = signal.getsignal(number)
            forms = handler, getattr(handler, "func", None), type(handler).__call__
            if any(getattr(form, "__code__", None) in running for form in forms):
                raise
        raise GarrisonError(f"the loss or the data set called exit({error.code!r})") from error
