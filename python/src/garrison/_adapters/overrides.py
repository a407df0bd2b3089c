"""Changes to a caller's objects that last for one block."""

from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from typing import Any


class Overrides(ExitStack):
    def set(self, owner: Any, **values: Any) -> None:
        for name, value in values.items():
            if name in vars(owner):
                self.callback(setattr, owner, name, vars(owner)[name])
            else:
                self.callback(delattr, owner, name)
            setattr(owner, name, value)

    def wrap(self, owner: Any, **wrappers: Callable[..., Any]) -> None:
        """Each wrapper gets the original method before that method's arguments."""
        for name, wrapper in wrappers.items():
            self.set(owner, **{name: partial(wrapper, getattr(owner, name))})
