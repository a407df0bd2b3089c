"""Chooses between slots and lone examples. The two round differently, so no row may have a say."""

import logging

import torch

from garrison._sites.privacy.loss_variables import contents_of
from garrison._sites.privacy.torch_gradients import ExampleGradients
from garrison._sites.privacy.torch_programs import record
from garrison._sites.privacy.torch_recorder import Unlisted
from garrison._sites.privacy.torch_slots import Example, add_in_slots
from garrison._sites.privacy.torch_state import SavedState
from garrison._sites.privacy.torch_sum import ClippedSum
from garrison._sites.privacy.torch_tables import Table
from garrison._sites.privacy.torch_trial import random_weights

LOG = logging.getLogger("garrison")
# Each invented example draws its values from one range. The last ones are often invalid
_RANGES = (0, 1), (1, 2), (0, 1), (0, 2), (2, 3), (0, 10), (-1, 0), (-2, 2)
# Rounding stays below these shares of an example's gradient, and of the largest one
_OWN_ROUNDING, _SHARED_ROUNDING = 1e-3, 1e-6
_NO_CLIPPING = 1e100


def checked_table(gradients: ExampleGradients) -> Table:
    """Returns the data set's table if it may use slots, or raises `Unlisted`. It reads no row."""
    if gradients.collate is not None:
        raise Unlisted("reads the rows in collate")
    if gradients.class_weights and gradients.class_weights.has_class_of:
        raise Unlisted("reads the rows in class_of")
    table, draws = Table(gradients.dataset), torch.Generator().manual_seed(0)
    variables = contents_of(gradients.loss, tensors=False)
    with gradients.training() as state:
        first, second = (record(gradients, table, state).contents() for _ in range(2))
    if contents_of(gradients.loss, tensors=False) != variables:
        raise Unlisted("changes a variable")
    if first != second:
        raise Unlisted("computes the same example in different ways")
    columns = [_invented(column, draws) for column in table.columns]
    dataset = torch.utils.data.TensorDataset(*columns) if table.has_tuples else columns[0]
    invented = ExampleGradients(gradients.model, dataset, gradients.loss, None, None)
    # The model's own weights may come from the rows, or hide a difference behind zeros
    with gradients.training() as own, random_weights(gradients, own, True) as state:
        _compare_paths(invented, Table(dataset), state)
    return table


def _invented(column: torch.Tensor, draws: torch.Generator) -> torch.Tensor:
    values = torch.empty(len(_RANGES), *column.shape[1:], device="cpu")
    for row, bounds in zip(values, _RANGES, strict=True):
        row.uniform_(*bounds, generator=draws)
    return (values if column.is_floating_point() else values.floor().long()).to(column.dtype)


def _compare_paths(gradients: ExampleGradients, table: Table, state: SavedState) -> None:
    program, largest, excess = record(gradients, table, state), 0.0, 0.0
    for row in range(len(_RANGES)):
        alone, in_slots = (ClippedSum(gradients.sizes, _NO_CLIPPING) for _ in range(2))
        example = Example(row, row, row % program.slots, 1, b"invented %d" % row)
        if add_in_slots(program, table.columns, [example], in_slots):
            continue
        try:
            alone.add(gradients.compute([row], state, example.key), 1)
        except Exception:
            LOG.debug("an invented example fails, and must count as zero", exc_info=True)
        state.restore()
        largest = max(largest, norm := float(alone.total.norm()))
        excess = max(excess, float(alone.total.dist(in_slots.total)) - _OWN_ROUNDING * norm)
    if excess > _SHARED_ROUNDING * largest:
        raise Unlisted("gives invented examples other gradients in slots than alone")
    if not largest:
        raise Unlisted("gives invented examples no gradient by which to check the slots")
