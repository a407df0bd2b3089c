"""Runs a simulation's client at a real site, and keeps what it remembers in the site's home."""

import math
from typing import TYPE_CHECKING, Any

import torch

from garrison import _formats
from garrison._bridge.part import parameters
from garrison._client_state import asked_for, check_parameters, damaged, decode, encode
from garrison._errors import GarrisonError
from garrison._place import site_number
from garrison._sites.model.loading import load_into
from garrison._sites.storage.files import accessing, write_private

if TYPE_CHECKING:
    from garrison._sites.site import Round, Site


def run_client(
    site: Site, model: Any, data: Any, client: Any, worker: int | None
) -> dict[Any, Any]:
    """Returns the client's last state."""
    check_parameters("client", client)
    if site._ranks.count > 1:
        raise GarrisonError("client: is one process; start the script without torchrun")
    asked = asked_for(client) | (parameters(client).keys() & {"round"})
    if "worker" in asked and worker is None:
        worker = site_number()
    stored = _StoredMemory(site)
    for round in site:
        before = stored.at(round.run, round.step)
        # The client changes a copy, since the round may be asked for again
        memory = decode(encode(**before))
        load_into(model, round.tensors, None)
        model.load_state_dict(memory["local"], strict=False)
        model.zero_grad()
        offered = {"round": round, "worker": worker, "state": memory["state"]}
        loss = client(model.train(), data, **{name: offered[name] for name in asked})
        tensors = model.state_dict()
        memory["local"] = {name: tensors[name] for name in round._answer.task.layout.local}
        # Stored first, since the server goes on as soon as it has the answer
        stored.replace(round, before, memory)
        round.send(model, loss.detach() if torch.is_tensor(loss) else loss)
    last = stored.at(site._standing().run, math.inf)
    model.load_state_dict(last["local"], strict=False)
    return dict(last["state"])


class _StoredMemory:
    """The state and the local layers before and after the latest round."""

    def __init__(self, site: Site) -> None:
        self._file = site.home / "client-state.safetensors"

    def at(self, run: str, step: float) -> dict[str, Any]:
        """What a round begins with."""
        empty: dict[str, Any] = {"state": {}, "local": {}}
        if not self._file.exists():
            return empty
        with accessing(self._file):
            stored = decode(self._file.read_bytes())
        try:
            _formats.check_format(self._file, stored["format"], _formats.HOME_RECORDS)
            memory = stored["after" if step > stored["step"] else "before"]
            return {name: dict(memory[name]) for name in empty} if stored["run"] == run else empty
        except (KeyError, TypeError, ValueError) as error:
            raise damaged() from error

    def replace(self, round: Round, before: dict[str, Any], after: dict[str, Any]) -> None:
        if any(after.values()) or self._file.exists():
            place = {"format": _formats.HOME_RECORDS, "run": round.run, "step": round.step}
            with accessing(self._file):
                write_private(self._file, [encode(**place, before=before, after=after)])
