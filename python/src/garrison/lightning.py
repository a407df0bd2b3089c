"""Makes a Lightning `Trainer` a site, whether it is from `lightning` or `pytorch_lightning`."""

import os
from typing import TYPE_CHECKING, Any, Unpack

from garrison._errors import GarrisonError, extra

with extra("lightning"):
    from garrison import Site
    from garrison._adapters.lightning_site import LightningSite
    from garrison._adapters.options import SiteOptions

if TYPE_CHECKING:
    from lightning import LightningDataModule, LightningModule, Trainer

__all__ = ["fit"]


def fit(
    trainer: "Trainer",
    invitation: str | os.PathLike[str],
    home: str | os.PathLike[str],
    model: "LightningModule",
    train_dataloaders: Any = None,
    val_dataloaders: Any = None,
    datamodule: "LightningDataModule | None" = None,
    *,
    local_steps: int | None = None,
    **options: Unpack[SiteOptions],
) -> Site:
    """Replaces `trainer.fit(model, ...)`, and leaves the run's final weights in the model.

    The order of the data, the schedule, the step count and the optimizer's state go on across
    rounds and restarts. The optimizer's state never leaves the site.

    Args:
        trainer: A trainer on one device that has not trained yet.
        invitation: The file that `garrison site invite` wrote.
        home: The site's private folder, which also keeps the trainer's progress.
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
        GarrisonError: If the trainer is distributed, has fewer steps than the run has rounds, or
            stops early; if the final model does not arrive; and wherever `Site` would.
    """
    if not (hasattr(trainer, "fit_loop") and isinstance(invitation, str | os.PathLike)):
        raise GarrisonError(
            "fit: expected a Lightning Trainer, an invitation, a home and the model"
        )
    adapter = LightningSite(invitation, home, local_steps, options)
    adapter.fit(trainer, model, train_dataloaders, val_dataloaders, datamodule)
    return adapter.site
