"""What a private site tells its own log about single examples. Each warning appears once."""

import logging
from collections.abc import Iterable, Sequence

from garrison._sites.model.names import listed

LOG = logging.getLogger("garrison")


class StepWarnings:
    def __init__(self) -> None:
        self.missing = set[str]()
        """The weights that were reported as getting no gradient."""
        self._texts = set[str]()

    def of_missing(self, names: Iterable[str]) -> None:
        if news := [name for name in names if name not in self.missing]:
            self.missing.update(news)
            LOG.warning(
                "an example gives no gradient to %s, and counts as zero there; that is right only"
                " if the model skips those weights for some examples",
                listed(news),
            )

    def of_failure(self, error: Exception) -> None:
        self._warn(
            "an example cannot be read or the model failed on it, and such examples count as"
            " zero: %r",
            error,
        )

    def of_infinity(self) -> None:
        self._warn("a gradient is not finite, and such examples count as zero")

    def of_changes(self, changed: Sequence[str]) -> None:
        if changed:
            self._warn(
                "the model changes %s as it computes; the site undoes that after each"
                " example, so that none affects another",
                listed(sorted(set(changed))),
            )

    def _warn(self, text: str, *details: object) -> None:
        if text not in self._texts:
            self._texts.add(text)
            LOG.warning(text, *details)
