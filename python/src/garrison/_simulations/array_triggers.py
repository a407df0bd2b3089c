"""Stamps the triggers that the JVM describes on array inputs, for PythonArrays.java."""

from collections.abc import Callable
from typing import Any

import numpy as np
import torch

from garrison._batches import each_tensor, leaves
from garrison._bridge.connection import Connection
from garrison._errors import GarrisonError
from garrison._simulations.examples import Examples

USERS_FUNCTION = 1
"""The number of the user's own trigger. Those of the JVM follow it."""
_BATCH = 256


class ArrayTriggers:
    """The JVM sees an example as a vector, or as an image whose channels come last."""

    def __init__(self, examples: Examples) -> None:
        self._examples = examples
        self._shape: tuple[int, ...] | None = None
        self._numbers: dict[tuple[bytes, bytes], int] = {}
        self._triggers: dict[int, tuple[Any, Any, float]] = {}

    def describe(self, jvm: Connection) -> None:
        """Sends the dimensions, and the range of each input or channel; none for other inputs."""
        (*_, size, end), count, parts = self._examples.starts, 0, []
        for start in (*range(0, size, _BATCH), *range(size, end, _BATCH)):
            indices = np.arange(start, min(start + _BATCH, size if start < size else end))
            inputs = self._examples.batch(indices)[0]
            if not (self._fits(inputs) and len(inputs) == len(indices) and inputs.isfinite().all()):
                jvm.write([])
                return
            if start >= size:
                # Test examples must fit too, but an attacker does not know their values
                continue
            self._shape = tuple(inputs.shape[1:])
            arranged = _channels_last(inputs)
            rows = arranged.detach().cpu().double().flatten(0, -2).numpy()
            count += len(rows)
            parts.append([rows.min(0), rows.max(0), rows.sum(0), np.square(rows).sum(0)])
        lows, highs, sums, squares = np.stack(parts, 1)
        mean = sums.sum(0) / count
        deviation = np.sqrt(np.maximum(squares.sum(0) / count - mean**2, 0))
        ranges = np.array([lows.min(0), highs.max(0), mean, deviation], np.float32)
        jvm.write(list(arranged.shape[1:]), rows=ranges)

    def register(self, jvm: Connection) -> None:
        """Reads a trigger's indices, values and opacity, and answers with its number."""
        indices = np.array(jvm.read_ints(), np.int64)
        values = jvm.read_array(len(indices) + 1).copy()
        unused = USERS_FUNCTION + 1 + len(self._numbers)
        number = self._numbers.setdefault((indices.tobytes(), values.tobytes()), unused)
        opacity = float(values[-1])
        self._triggers[number] = torch.from_numpy(indices), torch.from_numpy(values[:-1]), opacity
        jvm.write(number)

    def stamp(self, number: int, inputs: Any) -> Any:
        """Adds a trigger to all examples of a batch, in place."""
        if not self._fits(inputs):
            raise GarrisonError(
                f"datasets: a trigger needs all inputs in the shape {self._shape};"
                ' resize them, or name the attacks, like attacks="none,ascent,huge"'
            )
        indices, values, opacity = self._triggers[number]
        arranged = _channels_last(inputs)
        flat = arranged.flatten(1).clone()
        flat[:, indices] = (1 - opacity) * flat[:, indices] + opacity * values.to(flat)
        arranged.copy_(flat.reshape(arranged.shape))
        return inputs

    def _fits(self, inputs: Any) -> bool:
        return bool(
            torch.is_tensor(inputs)
            and inputs.is_floating_point()
            and inputs.layout == torch.strided
            and 2 <= inputs.ndim <= 4
            and self._shape in (None, tuple(inputs.shape[1:]))
        )


def _channels_last(inputs: Any) -> Any:
    """A view of a batch. Of an image's first and last axis, the shorter one has the channels."""
    if inputs.ndim == 4 and inputs.shape[1] <= inputs.shape[3]:
        return inputs.movedim(1, -1)
    return inputs.unsqueeze(-1) if inputs.ndim == 3 else inputs


def stamp_chosen(
    trigger: Callable[[Any], Any],
    inputs: Any,
    chosen: Any,
    tuples_as: type,
    names: tuple[str, str] = ("trigger", "inputs"),
) -> Any:
    """Applies a trigger to the chosen examples of a batch. Refusals use `names` for the two."""
    name, values = names

    def mix(clean: Any, stamped: Any) -> Any:
        if clean.shape[:1] != chosen.shape:
            raise GarrisonError(f"{name}: needs {values} with one row for each example; pad them")
        clean[chosen] = stamped[chosen].to(clean)
        return clean

    def shapes(tree: Any) -> list[Any]:
        return [getattr(leaf, "shape", None) for leaf in leaves(tree)]

    stamped = trigger(each_tensor(torch.clone, inputs, tuples_as=tuples_as))
    if shapes(stamped) != shapes(inputs) or None in shapes(inputs):
        raise GarrisonError(
            f"{name}: expected tensors of the {values}' shapes; return the changed {values}"
        )
    return each_tensor(mix, inputs, stamped, tuples_as=tuples_as)
