"""A user's rule, pre-aggregator or attack, and where its state is kept."""

import hashlib
import inspect
import sys
from collections.abc import Callable
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._bridge.decorators import decorated_code, left_open
from garrison._bridge.exposure import Exposure
from garrison._bridge.fingerprints import settings_hash
from garrison._bridge.hidden_state import HiddenStateCheck, Result
from garrison._bridge.records import leave_records, set_reuse_warning, warn_of_reuse
from garrison._bridge.saved_variables import SavedVariables
from garrison._bridge.server_view import VIEWS
from garrison._bridge.snapshots import Snapshots, owner
from garrison._bridge.tensor_parts import is_marked
from garrison._bridge.unwritten import UnwrittenCheck
from garrison._errors import GarrisonError

Use = Callable[[Any], NDArray[np.float32]]
"""Calls the user's function or object, or a copy of it."""
_NOT_STORED = bytes(2)
"""The memory that PythonMemory.java sends if the checkpoint has none."""
_THIS_PYTHON = hashlib.sha256(str(sys.implementation.cache_tag).encode()).digest()[:4]
"""Starts a memory's hash of settings, since it covers bytecode, which each Python has anew."""


class Part:
    """In a run, the JVM keeps an object's state. In the user's own loop, the object does."""

    def __init__(self, name: str, given: Any) -> None:
        self.name, self.given = name, given
        self.has_changed = False
        """Whether a call in the user's own loop has changed the object."""
        self.unwritten = UnwrittenCheck(name)
        self._check = HiddenStateCheck(name, given)
        self.exposure = Exposure(name)
        self._latest: bytes | None = None
        self._has_warned = False
        self._before_trial_run: tuple[SavedVariables, bytes | None] | None = None

    @cached_property
    def keywords(self) -> set[str]:
        """What it asks for, apart from views. With a default but None, `workers` is a setting."""
        asked = dict(list(parameters(self.given).items())[1:])
        default = getattr(asked.get("workers"), "default", None)
        if default is not None and default is not inspect.Parameter.empty:
            del asked["workers"]
        return asked.keys() & {"f", "workers"}

    @cached_property
    def takes_tensors(self) -> bool:
        return is_marked(self.given)

    @cached_property
    def view_parameters(self) -> set[str]:
        """Its required parameters that have a view's name. A decorator may supply them."""
        asked = list(parameters(self.given).values())[1:]
        return {found.name for found in asked if found.name in VIEWS and is_required(found)}

    @cached_property
    def views(self) -> set[str]:
        """The views that a run must give it."""
        code = decorated_code(self.given)
        if code is None or not self.view_parameters:
            return self.view_parameters
        return left_open(self._copy, code, self.view_parameters, self.keywords)

    def _copy(self) -> Any:
        copies = self.snapshots
        return copies.load(copies.initial) if copies else self.given

    @cached_property
    def snapshots(self) -> Snapshots | None:
        """None for a function, and for an object that has to be used like one."""
        if type(owner(self.given)).__module__.startswith("garrison.") or not (
            inspect.ismethod(self.given)
            or hasattr(self.given, "forge")
            or inspect.isfunction(type(self.given).__call__)
        ):
            return None
        try:
            return Snapshots(self.name, self.given)
        except GarrisonError as error:
            print(f"warn: {error}", file=sys.stderr)
            return None

    @cached_property
    def _settings(self) -> bytes:
        return _THIS_PYTHON + settings_hash(self.given)[len(_THIS_PYTHON) :]

    @property
    def is_in_trial_run(self) -> bool:
        """Whether the calls are those of a short run that measures a learning rate."""
        return self._before_trial_run is not None

    def begin_trial_run(self) -> None:
        self._before_trial_run = SavedVariables(self.given), self._latest

    def end_trial_run(self) -> None:
        if self._before_trial_run is not None:
            variables, self._latest = self._before_trial_run
            variables.restore()
        self._before_trial_run = None

    def in_run(self, use: Use, memory: bytes, step: int | None) -> Result:
        """Calls a copy with that memory. A call without a step is never made twice."""
        if self.is_in_trial_run or not self.exposure.matters:
            return self._with(memory, use)
        may_repeat = step is not None and self.exposure.allows_repeat
        return self._check.around(
            lambda: self._with(memory, use), may_repeat=may_repeat, in_run=True
        )

    def turn_checks_off(self) -> None:
        self._check.is_on = self.unwritten.is_on = False

    def _with(self, memory: bytes, use: Use) -> Result:
        if self.snapshots is None:
            return use(self.given), b""
        unchanged = b""
        if memory == _NOT_STORED:
            memory, unchanged = b"", memory
        if memory.startswith(_THIS_PYTHON) and not memory.startswith(self._settings):
            raise GarrisonError(
                f"{self.name}: the stored state is of an object with other settings or methods;"
                " give that object, or train again in a new folder"
            )
        copy = self.snapshots.load(memory[len(self._settings) :] or self.snapshots.initial)
        before = None if memory else self.snapshots.dump(copy)
        result = use(copy)
        self._latest = after = self.snapshots.dump(copy)
        if after == before:
            self._latest = self.snapshots.initial
            return result, unchanged
        if unchanged and not self._has_warned:
            self._has_warned = True
            print(
                f"warn: {self.name}: the checkpoint lacks this object's state, so the run goes on"
                " from the object as given; if results depend on that state, train in a new folder",
                file=sys.stderr,
            )
        return result, self._settings + after

    def end_simulation(self, warns_of_reuse: bool = True) -> None:
        """The object gets the state of the last call, since a step's trials precede the step."""
        if self._latest is not None and (copies := self.snapshots):
            first, last = copies.load(copies.initial), copies.load(self._latest)
            leave_records(self.given, first, last, copies.dump)
            set_reuse_warning(self.given, warns_of_reuse)

    def on_batch(self, inputs: Any, targets: Any) -> Any:
        """Calls a function on batches, which all attackers and runs share."""
        remedy = "write an attack with state as a class with forge(view)"
        return self._check.watch(lambda: self.given(inputs, targets), remedy)

    def in_trial(self, use: Use) -> Result:
        """Calls a copy of the object as it is now."""
        warn_of_reuse(self.name, self.given)

        def call() -> Result:
            copies = self.snapshots
            return use(copies.load(copies.dump(self.given)) if copies else self.given), b""

        return self._check.around(call, may_repeat=True, in_run=False)

    def in_own_loop(self, use: Use) -> Result:
        """Calls the object itself."""
        warn_of_reuse(self.name, self.given)
        if self.snapshots is None or self.has_changed:
            return use(self.given), b""
        before = self._dump()
        result = use(self.given)
        self.has_changed = self._dump() != before
        return result, b""

    def _dump(self) -> bytes | None:
        """The user's own loop goes on with an object that can no longer be copied."""
        try:
            return self.snapshots.dump(self.given) if self.snapshots else None
        except GarrisonError as error:
            print(f"warn: {error}", file=sys.stderr)
            self.snapshots = None
            return None

    def state(self) -> bytes | None:
        """That of the object itself, if calls have changed it."""
        return self._dump() if self.has_changed else None

    def restore(self, state: bytes | None) -> None:
        """Gives the object itself the attributes that it had at `state()`."""
        if state is None and self.has_changed:
            print(
                f"warn: {self.name}: keeps its attributes, since the state has none; load it with"
                " a new object",
                file=sys.stderr,
            )
        if state and self.snapshots:
            stored, own = owner(self.snapshots.load(state)), owner(self.given)
            self.has_changed = True
            for name in "__dict__", *getattr(own, "__slots__", ()):
                if name != "__weakref__" and hasattr(stored, name):
                    object.__setattr__(own, name, getattr(stored, name))


def is_required(parameter: inspect.Parameter) -> bool:
    is_named = parameter.kind in (parameter.POSITIONAL_OR_KEYWORD, parameter.KEYWORD_ONLY)
    return is_named and parameter.default is parameter.empty


def parameters(function: Any) -> dict[str, inspect.Parameter]:
    layer = getattr(sys.modules.get("torch.nn"), "Module", ())
    called = function.forward if isinstance(function, layer) else function
    try:
        return dict(inspect.signature(called).parameters)
    except ValueError:  # Functions in C may have no signature
        return {}
