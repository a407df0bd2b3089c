"""Records a gradient's operations on a blank example, so that they can run without its code."""

import weakref
from collections.abc import Iterator, Sequence
from functools import cache
from typing import Any

import torch
from torch.overrides import TorchFunctionMode
from torch.utils._python_dispatch import TorchDispatchMode

from garrison._sites.privacy import torch_operations as listed
from garrison._sites.privacy.torch_tape import Draw, Step, Tape, Variable

# These reach a tensor's memory without an operation
_READERS = frozenset(
    [
        "__array__",
        "__deepcopy__",
        "__dlpack__",
        "__format__",
        "__reduce_ex__",
        "__repr__",
        "apply_",
        "data_ptr",
        "map_",
        "numpy",
        "storage",
        "tolist",
        "untyped_storage",
    ]
)
_READING_TAGS = torch.Tag.data_dependent_output, torch.Tag.dynamic_output_shape


class Unlisted(Exception):
    """The code does something that a tape cannot repeat for other examples."""


class Recorder(TorchDispatchMode):  # type: ignore[misc]
    """A tensor *varies* if it depends on the example or on a draw. All others become constants."""

    def __init__(self, inputs: Sequence[torch.Tensor]) -> None:
        super().__init__()
        self.tape = Tape(len(inputs))
        self.may_depend_on_weights = False
        """Whether other weights might have made the code do something else."""
        self._failure: Unlisted | None = None
        self._seen: list[torch.Tensor] = []
        self._variables: dict[int, Variable] = {}
        # By the address of a storage: the tensors whose view of it the tape knows
        self._owners: dict[int, list[int]] = {}
        self._checks: list[Step] = []
        # The addresses of constants that were made here, and that no step has used yet
        self._writable = set[int]()
        for index, tensor in enumerate(inputs):
            self._check(tensor)
            self._bind(tensor, Variable(index))

    @classmethod
    def _should_skip_dynamo(cls) -> bool:
        """PyTorch would otherwise import its compiler, which takes seconds and 150 MB."""
        return False

    def finish(self, gradients: Sequence[torch.Tensor | None]) -> Tape:
        # The member's code may have caught it
        if self._failure:
            raise self._failure
        self.tape.gradients = [self._recorded(gradient) for gradient in gradients]
        return self.tape

    def release(self) -> list[weakref.ref[torch.Tensor]]:
        """Lets go of the varying tensors. One that lives on is kept by the member's code."""
        seen, self._seen, self._failure = self._seen, [], None
        return [weakref.ref(tensor) for tensor in seen]

    def read(self, tensor: torch.Tensor) -> None:
        if self._varies(tensor):
            raise self._refusal("reads an example's values")
        self.may_depend_on_weights = True

    def __torch_dispatch__(
        self, operation: Any, _: Any, arguments: tuple[Any, ...] = (), options: Any = None
    ) -> Any:
        # This method's own calls are not the member's
        with torch._C.DisableTorchFunction():
            return self._record(operation, arguments, options or {})

    def _record(self, operation: Any, arguments: tuple[Any, ...], options: Any) -> Any:
        name = listed.name_of(operation)
        given = [*_tensors(arguments), *_tensors([*options.values()])]
        for tensor in given:
            self._check(tensor)
        writes, draws = _effects(operation)
        if draws:
            return self._draw(operation, arguments, options)
        if name.partition(".")[0] in listed.UNDEFINED:
            self._own(result := operation(*arguments, **options))
            return result
        if name in listed.SHAPE_ONLY or not any(map(self._varies, given)):
            return self._constant(operation, arguments, options)
        if name == "_local_scalar_dense":
            return self._branch(arguments[0])
        if writes and not self._varies(arguments[0]):
            raise self._refusal(f"calls {name} on a tensor that all examples share")
        if name == "copy_":
            return self._copy(operation, *arguments[:2])
        pure = listed.without_writing(name) if writes else name
        if (function := listed.batched_form(pure, arguments)) is None:
            raise self._refusal(f"calls {name}")
        recorded = [self._recorded(argument) for argument in arguments]
        named = {key: self._recorded(value) for key, value in options.items()}
        if name in listed.INDEXED:
            place, bound, ignored = listed.INDEXED[name](*arguments)
            recorded[place] = self._valid_indices(arguments[place], bound, ignored)
        if writes and any(one.dtype != given[0].dtype for one in given if one.dtype != torch.bool):
            raise self._refusal(f"calls {name} on tensors of several types")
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
                    raise self._refusal("writes to a tensor that it has used, or that outlasts it")
        self.may_depend_on_weights |= any(tag in operation.tags for tag in _READING_TAGS)
        try:
            result = operation(*arguments, **options)
        except Exception:
            self.may_depend_on_weights = True
            raise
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
            raise self._refusal(f"has indices of {given.dtype}")
        arguments = [self._recorded(given), bound, ignored]
        for step in self._checks:
            if step.arguments[0] is arguments[0] and step.arguments[1:] == arguments[1:]:
                return step.outputs[0]
        indices, valid = self.tape.variable(), self.tape.variable()
        self._checks.append(Step(listed.valid_indices, arguments, {}, [indices, valid]))
        self.tape.steps.append(self._checks[-1])
        self.tape.conditions.append((valid, True))
        return indices

    def _draw(self, operation: Any, arguments: tuple[Any, ...], options: Any) -> torch.Tensor:
        name = listed.name_of(operation)
        if name not in listed.DRAWS or options.get("generator") is not None:
            raise self._refusal(f"calls {name}")
        if operation._schema.is_mutable:
            if not self._varies(arguments[0]):
                raise self._refusal(f"calls {name} on a tensor that all examples share")
            self._disown(arguments[0])
        result = operation(*arguments, **options)
        layout = result.shape, result.stride(), result.dtype
        self.tape.draws.append(
            Draw(listed.DRAWS[name], arguments[1:], *layout, self._output(result))
        )
        return result

    def _branch(self, condition: torch.Tensor) -> bool:
        """The tape then holds only for examples that take the blank's branch."""
        if condition.dtype != torch.bool:
            raise self._refusal("reads an example's values")
        self.may_depend_on_weights = True
        self.tape.conditions.append((self._recorded(condition), taken := bool(condition)))
        return taken

    def _recorded(self, value: Any) -> Any:
        if isinstance(value, (list, tuple)):
            return [self._recorded(part) for part in value]
        if not isinstance(value, torch.Tensor):
            return value
        if variable := self._variables.get(id(value)):
            return variable
        self._check(value)
        if self._varies(value):
            raise self._refusal("uses memory that was written through another tensor, or never")
        self._writable.discard(_address(value))
        return value

    def _output(self, tensor: torch.Tensor) -> Variable:
        self._check(tensor)
        if tensor.dtype not in listed.TYPES or not tensor.numel():
            raise self._refusal(f"computes {tensor.numel()} values of {tensor.dtype}")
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
            raise self._refusal("uses a tensor that is not a dense one in main memory")

    def _refusal(self, reason: str) -> Unlisted:
        self._failure = self._failure or Unlisted(reason)
        return self._failure


class ReadGuard(TorchFunctionMode):  # type: ignore[misc]
    """Tells a recorder of reads that it cannot see, whose results would pass for constants."""

    def __init__(self, recorder: Recorder) -> None:
        super().__init__()
        self._recorder = recorder

    def __torch_function__(
        self, function: Any, _: Any, arguments: tuple[Any, ...] = (), options: Any = None
    ) -> Any:
        name = getattr(function, "__name__", "")
        # These read the tensors within a list
        nested = name in ("tensor", "as_tensor", "asarray", "new_tensor")
        # Assigning to `data` gives a tensor other memory
        assigns = name == "__set__" and getattr(function.__self__, "__name__", "") == "data"
        for argument in arguments:
            if name in _READERS or assigns or (nested and isinstance(argument, (list, tuple))):
                for tensor in _tensors([argument]):
                    self._recorder.read(tensor)
        return function(*arguments, **(options or {}))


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
    with torch._C.DisableTorchFunction():
        return int(tensor.untyped_storage().data_ptr())


def _tensors(values: Sequence[Any]) -> Iterator[torch.Tensor]:
    for value in values:
        if isinstance(value, torch.Tensor):
            yield value
        elif isinstance(value, (list, tuple)):
            yield from _tensors(value)
