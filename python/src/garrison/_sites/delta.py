"""What a site's training changed, without the rounding error of loading the model."""

from collections.abc import Iterator, Mapping
from typing import Any

import numpy as np
from numpy.typing import NDArray

from garrison._errors import GarrisonError
from garrison._precision import narrow_types, rounded
from garrison._sites.network.codecs import Vector
from garrison._sites.network.vectors import CHUNK, StoredVector


class Delta:
    """Reads the trained tensors of these names whenever a result is iterated."""

    def __init__(self, trained: Mapping[str, Any], weights: list[str], state: list[str]) -> None:
        self._weights, self._state = weights, state
        self._arrays = {name: _array(name, trained[name]) for name in (*weights, *state)}
        self._types = narrow_types(dict.fromkeys(self._arrays, np.dtype(np.float32)), trained)

    def decrease(self, parameters: StoredVector) -> Iterator[Vector]:
        """The received weights minus the trained ones."""
        return (loaded - new for _, loaded, new in self._aligned(self._weights, parameters))

    def state(self, received: StoredVector) -> Iterator[Vector]:
        """The new running statistics."""
        for sent, loaded, new in self._aligned(self._state, received):
            yield new if loaded is sent else np.where(new == loaded, sent, new)

    def _aligned(
        self, names: list[str], received: StoredVector
    ) -> Iterator[tuple[Vector, Vector, Vector]]:
        """Chunks of the values as they were sent, as the site loaded them, and as they are now."""
        start = 0
        for name in names:
            rest = self._arrays[name].reshape(-1)
            while rest.size:
                # Chunks that end where frames end need not be joined again
                count = min(rest.size, CHUNK - start % CHUNK)
                sent = received.read(start, count)
                loaded = rounded(sent, self._types[name]) if name in self._types else sent
                yield sent, loaded, rest[:count].astype(np.float32, copy=False)
                start, rest = start + count, rest[count:]


def _array(name: str, tensor: Any) -> NDArray[Any]:
    try:
        array = np.asarray(tensor)
        return array if array.dtype.kind in "biuf" else array.astype(np.float32)
    except (RuntimeError, TypeError, ValueError):
        raise GarrisonError(
            f"send: NumPy cannot read {name!r} as numbers; in PyTorch, send get_tensors(model)"
        ) from None
