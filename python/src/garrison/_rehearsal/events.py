"""The lines by which a script reports to its rehearsal. RehearsedSite.java reads them."""

import logging
from pathlib import Path

_PACKAGE = Path(__file__).parents[1]
# A rehearsal starts and stops the server itself
_EXPECTED = "%s; dialling again"


def report(folder: Path, event: str) -> None:
    with (folder / "events").open("a", encoding="utf-8", errors="replace") as events:
        events.write(" ".join(event.split()) + "\n")


class _Relay(logging.Handler):
    def __init__(self, folder: Path) -> None:
        super().__init__(logging.WARNING)
        self._folder = folder

    def emit(self, record: logging.LogRecord) -> None:
        if not Path(record.pathname).is_relative_to(_PACKAGE):
            return
        if not str(record.msg).startswith(_EXPECTED):
            report(self._folder, f"warning {record.getMessage()}")
        # Logging prints by itself only if it finds no handler at all
        others = {*logging.root.handlers, *logging.getLogger(record.name).handlers} - {self}
        if logging.lastResort and not others:
            logging.lastResort.handle(record)


def relay_warnings(folder: Path) -> None:
    """Has the rehearsal show this package's warnings, since a site's output goes to a file."""
    relay = _Relay(folder)
    for name in "garrison", "flwr":
        logging.getLogger(name).addHandler(relay)
