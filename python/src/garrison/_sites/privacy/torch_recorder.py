"""Records a gradient's operations on placeholders, so that they can run without its code."""

from collections.abc import Callable, Iterable, Sequence
from functools import cache
from typing import Any

import torch
from torch.utils._python_dispatch import TorchDispatchMode

from garrison._sites.privacy import torch_operations as listed
from garrison._sites.privacy.torch_backward import Gradients
from garrison._sites.privacy.torch_placeholders import Placeholders, reporting_errors
from garrison._sites.privacy.torch_tape import Draw, Step, Tape, Variable


class Unlisted(Exception):
    """The code does something that a tape cannot repeat for other examples."""


class Recorder(TorchDispatchMode):  # type: ignore[misc]
    """A tensor *varies* if it depends on the example or on a draw. All others become constants.

    The recorder computes on a blank example, and gives the code placeholders for what varies.
    """

    def __init__(self, inputs: Sequence[torch.Tensor], weights: Iterable[torch.Tensor]) -> None:
        super().__init__()
        self.tape = Tape(len(inputs))
        self.failure: str | None = None
        """The first reason why the tape is unusable, even if the code has caught its error."""
        self._inputs, self._placeholders = inputs, Placeholders()
        self._weights = {_address(weight) for weight in weights if is_ordinary(weight)}
        self._generator = torch.get_rng_state()
        self._seen: list[torch.Tensor] = []
        self._variables: dict[int, Variable] = {}
        # By the address of a storage: the tensors whose view of it the tape knows
        self._owners: dict[int, list[int]] = {}
        self._checks: list[Step] = []
        # The addresses of constants that were made here, and that no step has used yet
        self._writable = set[int]()
        for index, tensor in enumerate(inputs):
            self._bind(tensor, Variable(index))

    @classmethod
    def _should_skip_dynamo(cls) -> bool:
        """PyTorch would otherwise import its compiler, which takes seconds and 150 MB."""
        return False

    def run(self, differentiate: Callable[[list[torch.Tensor]], Gradients]) -> None:
        """Fills the tape, or sets `failure`."""
        try:
            batch = _mapped(self._placeholder, self._inputs)
            with reporting_errors(self.refusal), self:
                found = differentiate(batch)
            self.tape.gradients = self._recorded(_mapped(self._real, found))
        except Exception as error:
            self.refusal(f"raises {error!r} for a placeholder")
        finally:
            # Any reference that remains is the code's
            batch = found = ()
            if self._placeholders.release():
                self.refusal("keeps a tensor")

    def __torch_dispatch__(
        self, operation: Any, _: Any, arguments: tuple[Any, ...] = (), options: Any = None
    ) -> Any:
        # A mode that the code has entered must not see the real tensors
        with torch._C.DisableTorchFunction():
            try:
                named = {k: _mapped(self._real, v) for k, v in options.items()} if options else {}
                result = self._record(operation, _mapped(self._real, arguments), named)
                return _mapped(self._placeholder, result)
            except Exception as error:
                raise self.refusal(f"fails on a batch of ones with {error!r}") from error

    def _placeholder(self, tensor: torch.Tensor) -> torch.Tensor:
        return self._placeholders.of(tensor) if self._varies(tensor) else tensor

    def _real(self, tensor: torch.Tensor) -> torch.Tensor:
        if (real := self._placeholders.real(tensor)) is tensor:
            self._check(tensor)
        elif self._placeholders.of(real) is not tensor:
            raise self.refusal("gives a tensor the memory of another")
        return real

    def _record(self, operation: Any, arguments: tuple[Any, ...], options: Any) -> Any:
        name = listed.name_of(operation)
        given = _tensors([*arguments, *options.values()])
        writes, draws = _effects(operation)
        if draws:
            return self._draw(operation, arguments, options)
        if name.partition(".")[0] in listed.UNDEFINED:
            self._own(result := operation(*arguments, **options))
            return result
        if name in listed.SHAPE_ONLY or not any(map(self._varies, given)):
            return self._constant(operation, arguments, options)
        if name == "_local_scalar_dense":
            raise self.refusal("reads an example's values")
        if writes and torch.Tag.inplace_view in operation.tags:
            raise self.refusal(f"calls {name}")
        if writes and not self._varies(arguments[0]):
            raise self.refusal(f"calls {name} on a tensor that all examples share")
        if name == "copy_":
            return self._copy(operation, *arguments[:2])
        pure = listed.without_writing(name) if writes else name
        if (function := listed.batched_form(pure, arguments)) is None:
            raise self.refusal(f"calls {name}")
        recorded = [self._recorded(argument) for argument in arguments]
        named = {key: self._recorded(value) for key, value in options.items()}
        if name in listed.INDEXED:
            place, bound, ignored = listed.INDEXED[name](*arguments)
            recorded[place] = self._valid_indices(arguments[place], bound, ignored)
        if name == "nll_loss_backward":
            # Its batched form needs no total of the weights, so the loss itself can be skipped
            recorded.pop()
        if writes and any(one.dtype != given[0].dtype for one in given if one.dtype != torch.bool):
            raise self.refusal(f"calls {name} on tensors of several types")
        result = operation(*arguments, **options)
        if writes:
            self._disown(result)
        if function is listed.unchanged:
            self._bind(result, recorded[0])
            return result
        parts = result if isinstance(result, (list, tuple)) else [result]
        outputs = [None if part is None else self._output(part) for part in parts]
        self.tape.steps.append(Step(function, recorded, named, outputs))
        return result

    def _constant(self, operation: Any, arguments: tuple[Any, ...], options: Any) -> Any:
        for place, declared in enumerate(operation._schema.arguments):
            if declared.alias_info and declared.alias_info.is_write:
                value = arguments[place] if place < len(arguments) else options.get(declared.name)
                if any(_address(tensor) not in self._writable for tensor in _tensors([value])):
                    raise self.refusal("writes to a tensor that it has used, or that outlasts it")
        result = operation(*arguments, **options)
        # torch.tensor() shows its result as an argument
        given = () if listed.name_of(operation) == "lift_fresh" else arguments
        self._writable |= {*map(_address, _tensors([result]))} - {*map(_address, _tensors(given))}
        return result

    def _copy(self, operation: Any, target: torch.Tensor, source: torch.Tensor) -> torch.Tensor:
        arguments = [self._recorded(source), [*target.shape], target.dtype]
        self._disown(operation(target, source))
        self.tape.steps.append(Step(listed.copied, arguments, {}, [self._output(target)]))
        return target

    def _valid_indices(
        self, given: torch.Tensor, bound: int, ignored: int | None
    ) -> Variable | None:
        """An example with an invalid one leaves its slot, instead of failing the whole call."""
        if given.dtype not in (torch.int32, torch.int64):
            raise self.refusal(f"has indices of {given.dtype}")
        arguments = [self._recorded(given), bound, ignored]
        for step in self._checks:
            if step.arguments[0] is arguments[0] and step.arguments[1:] == arguments[1:]:
                return step.outputs[0]
        indices, valid = self.tape.variable(), self.tape.variable()
        self._checks.append(Step(listed.valid_indices, arguments, {}, [indices, valid]))
        self.tape.steps.append(self._checks[-1])
        self.tape.conditions.append(valid)
        return indices

    def _draw(self, operation: Any, arguments: tuple[Any, ...], options: Any) -> torch.Tensor:
        name = listed.name_of(operation)
        if name not in listed.DRAWS or options.get("generator") is not None:
            raise self.refusal(f"calls {name}")
        if operation._schema.is_mutable:
            if not self._varies(arguments[0]):
                raise self.refusal(f"calls {name} on a tensor that all examples share")
            self._disown(arguments[0])
        if not torch.equal(torch.get_rng_state(), self._generator):
            raise self.refusal("sets the state of PyTorch's generator")
        result, self._generator = operation(*arguments, **options), torch.get_rng_state()
        layout = result.shape, result.stride(), result.dtype
        self.tape.draws.append(
            Draw(listed.DRAWS[name], arguments[1:], *layout, self._output(result))
        )
        return result

    def _recorded(self, value: Any) -> Any:
        if isinstance(value, (list, tuple)):
            return [self._recorded(part) for part in value]
        if not isinstance(value, torch.Tensor):
            return value
        if variable := self._variables.get(id(value)):
            return variable
        if self._varies(value):
            raise self.refusal("uses memory that was written through another tensor, or never")
        self._writable.discard(_address(value))
        # The code could still change a constant without an operation, as NumPy does
        return value.detach() if _address(value) in self._weights else value.detach().clone()

    def _output(self, tensor: torch.Tensor) -> Variable:
        self._check(tensor)
        if tensor.dtype not in listed.TYPES or not tensor.numel():
            raise self.refusal(f"computes {tensor.numel()} values of {tensor.dtype}")
        is_view = self._varies(tensor)
        self._bind(tensor, variable := self.tape.variable(tensor.shape, tensor.dtype, is_view))
        return variable

    def _bind(self, tensor: torch.Tensor, variable: Variable) -> None:
        self._variables[id(tensor)] = variable
        self._own(tensor)

    def _own(self, tensor: torch.Tensor) -> None:
        """Keeping it alive keeps its id and its address from being used again."""
        self._seen.append(tensor)
        if address := _address(tensor):
            self._owners.setdefault(address, []).append(id(tensor))

    def _disown(self, written: torch.Tensor) -> None:
        """The tape makes a new tensor instead of writing, which other views would not see."""
        for owner in self._owners[_address(written)]:
            self._variables.pop(owner, None)

    def _varies(self, tensor: torch.Tensor) -> bool:
        return id(tensor) in self._variables or _address(tensor) in self._owners

    def _check(self, tensor: torch.Tensor) -> None:
        if id(tensor) not in self._variables and not is_ordinary(tensor):
            raise self.refusal("uses a tensor that is not a dense one in main memory")

    def refusal(self, reason: str) -> Unlisted:
        self.failure = self.failure or reason
        return Unlisted(self.failure)


def is_ordinary(tensor: object) -> bool:
    return (
        isinstance(tensor, torch.Tensor)
        and type(tensor) in (torch.Tensor, torch.nn.Parameter)
        and tensor.is_cpu
        and tensor.layout == torch.strided
        and not (tensor.is_nested or tensor.is_quantized)
    )


@cache
def _effects(operation: Any) -> tuple[bool, bool]:
    """Whether it writes to an argument, and whether it draws random numbers."""
    return operation._schema.is_mutable, torch.Tag.nondeterministic_seeded in operation.tags


def _address(tensor: torch.Tensor) -> int:
    return int(tensor.untyped_storage().data_ptr())


def _mapped(function: Callable[[torch.Tensor], torch.Tensor], value: Any) -> Any:
    if isinstance(value, (list, tuple)):
        return type(value)([_mapped(function, part) for part in value])
    return function(value) if isinstance(value, torch.Tensor) else value


def _tensors(values: Sequence[Any]) -> list[torch.Tensor]:
    found = []
    for value in values:
        if isinstance(value, torch.Tensor):
            found.append(value)
        elif isinstance(value, (list, tuple)):
            found += _tensors(value)
    return found
