"""What a site does before and after the run of a rehearsal."""

import logging
import os
import time
from collections.abc import Callable
from pathlib import Path

from garrison import _place
from garrison._errors import GarrisonError
from garrison._rehearsal.events import report

LOG = logging.getLogger("garrison")
_POLL = 0.05


class RehearsedSite:
    """All sites share a working directory, so they take turns before and after the run."""

    def __init__(self, folder: Path, save: Callable[[Path], None]) -> None:
        self._folder = folder
        self.save = save
        """Writes the initial file."""
        self.attack = os.environ.get("GARRISON_REHEARSAL_ATTACK")

    def begin(self) -> None:
        """Lets the rehearsal start its next process. The first site gives the initial weights."""
        if _place.rehearsal_is_over():
            raise GarrisonError("the rehearsal's run is over; have the script join only once")
        initial = self._folder.with_name("initial.safetensors")
        if not initial.exists():
            self.save(draft := self._folder / f"initial-{os.getpid()}.safetensors")
            draft.replace(initial)
            if _place.site_count() > 1 and not _place.number_was_read:
                LOG.warning(
                    "the script has not called garrison.site_number(), so all sites may train on"
                    " the same data; take a share, as in"
                    " rows[garrison.site_number()::garrison.site_count()]"
                )
        report(self._folder, "ready")

    def end(self) -> None:
        """Waits until no other site runs the rest of its script, which may save the model."""
        report(self._folder, "done")
        while not _place.rehearsal_is_over():
            time.sleep(_POLL)
