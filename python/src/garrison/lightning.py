"""Makes a Lightning `Trainer` a site, whether it is from `lightning` or `pytorch_lightning`."""

# So that inspect.signature works without the imports that only type checkers make
from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any, Unpack

from garrison._errors import GarrisonError, extra
from garrison._place import invitation_and_home

with extra("lightning"):
    from garrison import Site
    from garrison._adapters.lightning_site import LightningSite
    from garrison._adapters.options import SiteOptions
    from garrison._sites.model.description import is_module

if TYPE_CHECKING:
    from lightning import LightningDataModule, LightningModule, Trainer

__all__ = ["fit"]


def fit(
    trainer: Trainer,
    invitation: str | os.PathLike[str] | LightningModule | None = None,
    home: Any = None,
    model: Any = None,
    train_dataloaders: Any = None,
    val_dataloaders: Any = None,
    datamodule: LightningDataModule | None = None,
    *,
    local_steps: int | None = None,
    **options: Unpack[SiteOptions],
) -> Site:
    """Replaces `trainer.fit(model, ...)`, and leaves the run's final weights in the model.

    The order of the data, the schedule, the step count and the optimizer's state go on across
    rounds and restarts. The optimizer's state never leaves the site.

    Without an invitation and a home, the other arguments move up, as in
    `fit(trainer, model, train_loader, val_loader)`.

    Args:
        trainer: A trainer that has not trained yet, on one device or under torchrun with DDP.
        invitation: The file that `garrison site invite` wrote, with `Site`'s default.
        home: The site's private folder, which also keeps the trainer's progress. It has `Site`'s
            default.
        model: The module. What it logs during validation gives the site's scores.
        train_dataloaders: As for `Trainer.fit`.
        val_dataloaders: As for `Trainer.fit`.
        datamodule: As for `Trainer.fit`.
        local_steps: The optimizer's steps in each round, unless the server has `--local-steps`.
            By default, the trainer's own length is divided among the rounds. Under manual
            optimization, each batch counts as a step.
        options: Arguments of `Site`, except `evaluate` and those of a privacy budget.

    Returns:
        The site, which has the final model's `scores`.

    Raises:
        GarrisonError: If the trainer shards the model, would start processes itself, has fewer
            steps than the run has rounds, or stops early; if the final model does not arrive; and
            wherever `Site` would.
    """
    data = [train_dataloaders, val_dataloaders, datamodule]
    if is_module(invitation) and not isinstance(home, str | os.PathLike):
        data = _moved_up(home, model, *data)
        invitation, home, model = None, None, invitation
    has_paths = all(isinstance(one, str | os.PathLike | None) for one in (invitation, home))
    if not (hasattr(trainer, "fit_loop") and has_paths and is_module(model)):
        raise GarrisonError(
            "fit: expected a Lightning Trainer, an invitation, a home and the model, or only the"
            " Trainer and the model, before the data"
        )
    adapter = LightningSite(*invitation_and_home(invitation, home), local_steps, options)
    adapter.fit(trainer, model, *data)
    return adapter.site


def _moved_up(first: Any, second: Any, train: Any, val: Any, datamodule: Any) -> list[Any]:
    """The data for `Trainer.fit`, of which two may have come by position and any by name."""
    if (first is not None and train is not None) or (second is not None and val is not None):
        raise GarrisonError("fit: got too many loaders; give each once, and a datamodule by name")
    return [train if first is None else first, val if second is None else second, datamodule]
