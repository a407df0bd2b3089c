"""What rules, pre-aggregators and attacks share: an object in the JVM, Served.java."""

import re
import threading
import weakref
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

import numpy as np

from garrison._bridge.callbacks import Callbacks
from garrison._bridge.connection import Connection, Value
from garrison._bridge.functions import Functions
from garrison._bridge.jvm import jvm
from garrison._bridge.lending import Lending
from garrison._bridge.records import warn_of_reuse
from garrison._bridge.rows import Rows, floats, unpack
from garrison._errors import GarrisonError, NotEnoughRows

_FORMAT = 3
_PICKLE_FORMAT = 2
# Makes a release that would ignore their states refuse them
_WITH_OBJECTS = ", and Python objects"


def _with_earlier_radius(spec: str) -> str:
    """Spells out the fixed `tau` that was the default in pickles of the first format."""

    def spelled(found: re.Match[str]) -> str:
        nested, name = found.groups()
        rule = f"{name},tau:{1 if name == 'scc' else 10}"
        return f":({rule})" if nested else rule

    if "tau:" in spec:
        return spec
    return re.sub(
        r"(?:(?<![^ (])|(?<=rule)(:))(centered-clipping|cclip|scc)(?![^ ,)])", spelled, spec
    )


class Served:
    """Any thread; calls take turns."""

    _KIND: str

    def __init__(self, spec: Any, n: int, f: int, seed: int) -> None:
        self._functions = Functions()
        self.spec: str = (
            self._functions.attack_spec if self._KIND == "attack" else self._functions.spec
        )(spec)
        for name, value, bits in ("n", n, 32), ("f", f, 32), ("seed", seed, 64):
            limit = 2 ** (bits - 1)
            if not isinstance(value, int | np.integer) or not -limit <= int(value) < limit:
                raise GarrisonError(f"{name}: expected an integer of {bits} bits, got {value!r}")
        self.n, self.f, self._seed = n, f, seed
        for name, part in self._functions.items():
            warn_of_reuse(name, part)
        self._start()

    def _start(self) -> None:
        self._jvm = jvm()
        self._lock = threading.Lock()
        self._own_lending = Lending(self._jvm)
        self._device: Any = "cpu"
        self._id, self._release = self._create()

    def _create(self) -> tuple[int, Any]:
        """The number of a new object, and what frees it before the end of this one."""
        number = self._jvm.new_number()
        release: Any = weakref.finalize(self, self._jvm.release, number)
        # The user's own exit handlers may still call the rule
        release.atexit = False
        request = self._KIND, number, self.spec, self.n, self.f, self._seed
        with self._jvm.call(*request, callback=self._answer) as answer:
            self._is_local = bool(answer.read_int())
        return number, release

    def _answer(self, request: str, jvm: Connection) -> bool:
        return self._callbacks(self._functions).answer(request, jvm)

    def _callbacks(self, functions: Functions, are_trials: bool = False) -> Callbacks:
        memory = self._lending.memory
        return Callbacks(functions, are_trials=are_trials, memory=memory, device=self._device)

    @property
    def _lending(self) -> Lending:
        return self._own_lending

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self.spec!r}, n={self.n}, f={self.f})"

    def state_dict(self) -> dict[str, Any]:
        """A copy of the memory and the count of steps, for `pickle` or `torch.save`.

        It holds only text, numbers and bytes. A Python object's attributes are in it once a call
        has changed them.
        """
        with self._turn(), self._lending.call("save", self._id, callback=self._answer) as answer:
            step = answer.read_int()
            typed = {answer.read_text(): answer.read_text() for _ in range(answer.read_int())}
            sizes = {answer.read_text(): answer.read_int() for _ in range(answer.read_int())}
            values = answer.read_array(sum(sizes.values())).astype("<f4", copy=False)
        parts = np.split(values, np.cumsum(list(sizes.values()), dtype=int))
        # By default, torch.load refuses NumPy's arrays, and also empty bytes
        memory = {name: part.tobytes() or None for name, part in zip(sizes, parts, strict=False)}
        state = {
            "format": _FORMAT,
            "of": self._identity(),
            "step": step,
            "memory": memory,
            "values": typed,
        }
        objects = {k: kept for k in self._functions if (kept := self._functions.part(k).state())}
        if objects:
            state |= {"of": self._identity() + _WITH_OBJECTS, "objects": objects}
        return state

    def load_state_dict(self, state: Mapping[str, Any]) -> None:
        """Continues from the `state_dict` of an object that was made with the same arguments."""
        try:
            if state["format"] > _FORMAT:
                raise GarrisonError("state: a later version of Garrison saved it; upgrade")
            if state["format"] not in range(1, _FORMAT + 1):
                raise ValueError("not a format number")
            if state["of"].removesuffix(_WITH_OBJECTS) != self._identity():
                raise GarrisonError(
                    f"state: expected that of {self._identity()}, got {state['of']}"
                )
            step, objects = int(state["step"]), dict(state.get("objects", {}))
            memory = {k: floats(np.frombuffer(v or b"", "<f4")) for k, v in state["memory"].items()}
            # Earlier formats spell these in floats, among the memory, and Java migrates them
            typed = state["values"] if state["format"] >= 3 else {}
            texts = [str(text) for entry in typed.items() for text in entry]
        except (AttributeError, LookupError, TypeError, ValueError) as error:
            raise GarrisonError("state: expected what state_dict() returned") from error
        sizes = [value for name, array in memory.items() for value in (str(name), array.size)]
        with self._turn():
            # Java restores only before a first step, and a failure must not harm this object
            number, release = self._create()
            request = "load", number, step, len(typed), *texts, len(memory), *sizes
            with self._jvm.call(*request, rows=memory.values()):
                for name in self._functions:
                    self._functions.part(name).restore(objects.get(name))
                self._release()
                self._id, self._release = number, release

    def _identity(self) -> str:
        return f"{self._KIND} {self.spec} with n={self.n}, f={self.f}, seed={self._seed}"

    def __reduce__(self) -> tuple[Any, ...]:
        local = "_jvm", "_lock", "_id", "_release", "_own_lending", "_device"
        fields = {k: value for k, value in vars(self).items() if k not in local}
        return object.__new__, (type(self),), (fields, self.state_dict(), _PICKLE_FORMAT)

    def __setstate__(self, state: tuple[Any, ...]) -> None:
        vars(self).update(state[0])
        # The first format had no number
        if len(state) == 2:
            self.spec = _with_earlier_radius(self.spec)
        elif state[2] > _PICKLE_FORMAT:
            raise GarrisonError("pickle: a later version of Garrison saved it; upgrade")
        self._start()
        # The pickle has the objects themselves
        self.load_state_dict(state[1] | {"of": self._identity(), "objects": {}})
        for name in state[1].get("objects", ()):
            self._functions.part(name).has_changed = True

    @contextmanager
    def _turn(self) -> Iterator[None]:
        self._jvm.check_owner()
        with self._lock:
            yield

    def _read(self, rows: Any, workers: Sequence[int] | None) -> tuple[Rows, list[int]]:
        given, ids = unpack(rows, workers)
        if not given:
            raise NotEnoughRows(f"{self.spec}: got no rows")
        if len(given) > self.n:
            raise GarrisonError(f"{self.spec}: expected at most n={self.n} rows, got {len(given)}")
        if not len(ids) == len(set(ids)) == len(given) or min(ids) < 0 or max(ids) >= 2**31:
            raise GarrisonError(
                f"workers: expected {len(given)} different numbers from 0 to 2^31 - 1, got {ids}"
            )
        return Rows(given, hasattr(rows, "ndim"), self._lending.serves), ids

    def _step(
        self, rows: Rows, ids: list[int], *arguments: Value, count: int | None = None
    ) -> tuple[tuple[int, ...], Any]:
        """Returns the answer's workers, and a matrix with `count` rows or one for each of them."""
        order, self._device = np.argsort(ids), rows.device
        lent = [rows.flat_tensor(k) for k in order] if rows.are_lent else []
        parts = [] if lent else [part for k in order for part in rows.weights[k]]
        request = "call", self._id, *arguments, *rows.layers(), sorted(ids)
        with self._lending.call(*request, lent=lent, rows=parts, callback=self._answer) as answer:
            workers = answer.read_ints()
            if not lent:
                return workers, answer.read_array(count or len(workers), rows.length)
            slots, memory = answer.read_ints(), self._lending.memory
            assert memory is not None
            return workers, memory.matrix(slots) if slots else lent[0].new_empty(0, rows.length)
