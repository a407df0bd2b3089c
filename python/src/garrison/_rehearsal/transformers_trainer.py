"""Prepares a Transformers `Trainer` for a rehearsal."""

from collections.abc import Iterator, Mapping, Sized
from contextlib import contextmanager
from typing import Any

import numpy as np
import torch
from transformers import PreTrainedTokenizerBase, ProcessorMixin, Trainer, trainer_utils

from garrison._adapters.options import SiteOptions
from garrison._adapters.randomness import keeping_random_state
from garrison._place import rehearsal_folder


@contextmanager
def rehearsing(trainer: Any, options: SiteOptions) -> Iterator[None]:
    """Around the training. It adds to `options`. Outside a rehearsal, it does nothing."""
    if (folder := rehearsal_folder()) is None:
        yield
        return
    processor = trainer.processing_class
    if processor is None:
        processor = getattr(trainer.data_collator, "tokenizer", None)
    options["save_options"] = {"processor": processor, **options.get("save_options", {})}
    _configure_as_training_will(trainer)
    # The sites would overwrite and delete each other's checkpoints
    own, trainer.args.output_dir = trainer.args.output_dir, str(folder / "output")
    try:
        yield
    finally:
        trainer.args.output_dir = own


def _configure_as_training_will(trainer: Any) -> None:
    """The export's configuration is saved before the first step, which completes it."""
    if (config := getattr(trainer.model, "config", None)) is None:
        return
    # A version without it must still reach the adapter's check of versions
    align = getattr(trainer_utils, "align_special_tokens", None)
    if align and isinstance(trainer.processing_class, PreTrainedTokenizerBase | ProcessorMixin):
        align(trainer.model, trainer.processing_class)
    if getattr(config, "problem_type", "") is None and _has_classifiers_loss(trainer):
        with keeping_random_state(()):
            row = trainer.train_dataset[0]
        label = row.get("labels", row.get("label")) if isinstance(row, Mapping) else None
        # By this, pipeline chooses between softmax, sigmoid and the plain output
        if config.num_labels == 1:
            config.problem_type = "regression"
        elif np.ndim(label) == 1 and np.asarray(label).dtype.kind == "f":
            config.problem_type = "multi_label_classification"


def _has_classifiers_loss(trainer: Any) -> bool:
    kinds = (type(layer).__name__ for layer in trainer.model.modules())
    return (
        any(kind.endswith(("SequenceClassification", "ImageClassification")) for kind in kinds)
        and type(trainer).compute_loss is Trainer.compute_loss
        and not (trainer.compute_loss_func or trainer.label_smoother)
        and isinstance(trainer.train_dataset, Sized)
        and not isinstance(trainer.train_dataset, torch.utils.data.IterableDataset)
        and len(trainer.train_dataset) > 0
    )
