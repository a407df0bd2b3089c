"""Decides when a result depends on state that a Python rule or attack hides."""

_CALLED_IN_PROCESS: set[str] = set()


class Exposure:
    """Follows the calls of one part within one command."""

    def __init__(self, name: str) -> None:
        self._name = name
        self.serves_several_runs = False
        """Whether the command is a red team or the like."""
        self.matters = False
        """Whether trials, nodes or runs share hidden state, or a resume has lost it."""
        self.allows_repeat = False
        """Whether the current call may be made twice, which would change hidden state."""
        self._step: int | None = None
        self._is_shared = False

    def begin_call(self, step: int, *, is_trial: bool) -> None:
        if self._step is None:
            self.matters = step > 0 or self._name in _CALLED_IN_PROCESS
            _CALLED_IN_PROCESS.add(self._name)
        else:
            self._is_shared |= step <= self._step
        self._step = step
        self.matters |= is_trial or self._is_shared
        self.allows_repeat = is_trial or (self._is_shared and self.serves_several_runs)
