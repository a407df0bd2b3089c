"""Prepares a Flower client for a rehearsal."""

from typing import Any

from flwr.clientapp import ClientApp

from garrison._adapters.flower_site import save_initial
from garrison._adapters.options import SiteOptions
from garrison._place import PathName, rehearsal_folder, site_count, site_number
from garrison._rehearsal import initial_file
from garrison._sites.model.description import is_module
from garrison._sites.site import Site


def partition(client: Any, invitation: PathName | None) -> dict[str, int]:
    """What Flower's own simulation tells an app."""
    if isinstance(client, ClientApp) and (invitation is None or rehearsal_folder()):
        return {"partition-id": site_number(), "num-partitions": site_count()}
    return {}


def save_from(site: Site, client: Any, model: Any, options: SiteOptions) -> None:
    """The site itself knows only copies of the arrays, or none."""
    if site._rehearsed is None or (model is None and isinstance(client, ClientApp)):
        return
    given = options.get("save_options", {})
    if is_module(model):
        labels = list(options.get("labels") or ())
        site._rehearsed.save = lambda file: initial_file.save_initial(model, file, labels, given)
    else:
        site._rehearsed.save = lambda file: initial_file.save_with(
            save_initial, client if model is None else model, file, {"state": None, **given}
        )
