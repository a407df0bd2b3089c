"""Reads a site's log and approves its tasks, without Java.

`python -m garrison.home --help` describes the same functions as commands.
"""

import argparse
import logging
import os
import re
from collections import Counter, defaultdict
from pathlib import Path
from typing import Any

from garrison._errors import GarrisonError
from garrison._sites.storage.approvals import Approvals
from garrison._sites.storage.limits import Limits
from garrison._sites.storage.log import Log
from garrison._sites.storage.origin import origin_of_model

__all__ = ["approve", "model_origin", "pending", "summary"]


def summary(home: str | os.PathLike[str]) -> str:
    """Sums up the log of a Python or Java site.

    Args:
        home: The site's home folder.

    Returns:
        Lines with the limits, and with each run's decisions, messages and bytes.
    """
    folder, damaged = _folder(home), 0
    runs: defaultdict[str, _Run] = defaultdict(_Run)
    for entry in Log(folder).entries():
        if entry:
            runs[entry["run"]].add(entry)
        else:
            damaged += 1
    lines = [f"limits: {Limits.read(folder)}"]
    for name, run in runs.items():
        lines += run.lines(f"run {name}" if name else "outside a named run")
    updates = sum(run.messages["update"] for run in runs.values())
    lines.append(f"in all: updates={updates} bytes={sum(r.bytes.total() for r in runs.values())}")
    if damaged:
        lines.append(f"damaged lines, which were skipped: {damaged}")
    return "\n".join("".join(c if c.isprintable() else " " for c in line) for line in lines)


def model_origin(home: str | os.PathLike[str]) -> str:
    """Names the run of a home's model, and logs a warning if the home joined a later one.

    Args:
        home: The site's home folder.

    Returns:
        The run and the time at which the model was saved; empty if the log mentions no model.
    """
    origin, warning = origin_of_model(Log(_folder(home)))
    if warning:
        logging.getLogger("garrison").warning("%s", warning)
    return origin


def pending(home: str | os.PathLike[str]) -> dict[str, str]:
    """Finds the task that waits for approval.

    Args:
        home: The site's home folder.

    Returns:
        The task's description by its identity, or an empty dictionary.
    """
    return Approvals(_folder(home)).pending()


def approve(home: str | os.PathLike[str], task: str) -> None:
    """Lets the site join the waiting task.

    Args:
        home: The site's home folder.
        task: The identity that `pending` or the site's warning gave.

    Raises:
        GarrisonError: If that task is not waiting, for example because the server has changed it.
    """
    folder = _folder(home)
    if (description := pending(folder).get(task)) is None:
        raise GarrisonError(f"{folder}: no task {task!r} awaits approval; read the current one")
    run = re.search(r"(?m)^run: ([0-9a-f]{32})$", description)
    Log(folder).add(run[1] if run else "", "approved", text=task)
    Approvals(folder).approve(task)


class _Run:
    def __init__(self) -> None:
        self.messages: Counter[str] = Counter()
        self.bytes: Counter[str] = Counter()
        self._decisions: list[str] = []
        self._first = self._last = ""

    def add(self, entry: dict[str, Any]) -> None:
        self._first, self._last = self._first or entry["time"], entry["time"]
        if "bytes" in entry:
            self.messages[entry["kind"]] += 1
            self.bytes[entry["kind"]] += entry["bytes"]
        else:
            self._decisions.append(f"  {entry['time']} {entry['kind']}: {entry.get('text', '')}")

    def lines(self, title: str) -> list[str]:
        sent = (f"  sent {k}: messages={n} bytes={self.bytes[k]}" for k, n in self.messages.items())
        return [f"{title}, from {self._first} to {self._last}", *self._decisions, *sent]


def _folder(home: str | os.PathLike[str]) -> Path:
    folder = Path(home).expanduser()
    if not any(any(folder.glob(name)) for name in ("log.jsonl", "site.json", "v1-*")):
        raise GarrisonError(f"{folder}: not a site's home; name the folder that the site was given")
    return folder


def _main() -> None:
    parser = argparse.ArgumentParser(prog="python -m garrison.home")
    actions = parser.add_subparsers(dest="action", required=True)
    log = actions.add_parser("log", help="sum up what the site has decided and sent")
    approval = actions.add_parser("approve", help="show the waiting task, or approve it")
    approval.add_argument("task", nargs="?", help="the identity of the task to approve")
    for action in log, approval:
        action.add_argument("--home", required=True, help="the site's home folder")
    given = parser.parse_args()
    try:
        if given.action == "log":
            print(summary(given.home))
        elif given.task:
            approve(given.home, given.task)
            print(f"approved {given.task}")
        else:
            waiting = (f"task: {task}\n{text}" for task, text in pending(given.home).items())
            print("\n".join(waiting).rstrip() or "no task awaits approval")
    except GarrisonError as error:
        parser.exit(2, f"{error}\n")


if __name__ == "__main__":
    _main()
