"""Which run a home's model is of, as ModelOrigin.java reads it from the log."""

from typing import Any

from garrison._sites.storage.log import Log

REMEDY = "ask the operator to send it with --deliver-to, and join again"


def origin_of_model(log: Log) -> tuple[str, str]:
    """The model's run and date, and a warning of any later run. Both are empty without a model."""
    model = later = None
    runs: dict[str, dict[str, Any]] = {}
    for entry in filter(None, log.entries()):
        if entry["kind"] == "model":
            model, later = entry, None
        elif entry["kind"] == "accepted":
            later = entry
            runs.setdefault(entry["run"], entry)
    if model is None:
        return "", ""
    newest = next(reversed(runs.values()), model)
    if not later and model["run"] not in ("", newest["run"]):
        later = newest
    origin = f"{_name(model)}, saved at {_time(model)}"
    if not later:
        return origin, ""
    return origin, (
        f"this model may be outdated: the home joined {_name(later)} at {_time(later)}, and does"
        f" not hold its final model; once that run is complete, {REMEDY}"
    )


def _name(entry: dict[str, Any]) -> str:
    return f"run {entry['run']}" if entry["run"] else "an unnamed run"


def _time(entry: dict[str, Any]) -> str:
    return f"{entry['time'][:19]}Z"
