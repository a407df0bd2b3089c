"""Makes a Transformers `Trainer` a site."""

import os
from typing import Unpack

from garrison._errors import GarrisonError, extra
from garrison._place import invitation_and_home

with extra("transformers"):
    from transformers import Trainer

    from garrison import Site
    from garrison._adapters.options import SiteOptions
    from garrison._adapters.transformers_site import TransformersSite
    from garrison._rehearsal.transformers_trainer import rehearsing

__all__ = ["train"]


def train(
    trainer: Trainer,
    invitation: str | os.PathLike[str] | None = None,
    home: str | os.PathLike[str] | None = None,
    *,
    local_steps: int | None = None,
    **options: Unpack[SiteOptions],
) -> Site:
    """Replaces `trainer.train()`, and leaves the run's final weights in the trainer's model.

    The order of the data, the schedule, the step count and the optimizer's state go on across
    rounds and restarts. The optimizer's state never leaves the site.

    Args:
        trainer: A trainer in one process, or under torchrun with DDP. Its `eval_dataset` gives the
            site's scores.
        invitation: The file that `garrison site invite` wrote, with `Site`'s default.
        home: The site's private folder, which also keeps the trainer's progress. It has `Site`'s
            default.
        local_steps: The optimizer's steps in each round, unless the server has `--local-steps`.
            By default, the trainer's own length is divided among the rounds.
        options: Arguments of `Site`, except `evaluate` and those of a privacy budget.

    Returns:
        The site, which has the final model's `scores`.

    Raises:
        GarrisonError: If the trainer shards the model, has fewer steps than the run has rounds, or
            stops early; if the final model does not arrive; and wherever `Site` would.
    """
    if not isinstance(trainer, Trainer):
        raise GarrisonError(
            f"trainer: expected a Transformers Trainer, got {type(trainer).__name__}"
        )
    with rehearsing(trainer, options):
        adapter = TransformersSite(*invitation_and_home(invitation, home), local_steps, options)
        adapter.train(trainer)
    return adapter.site
