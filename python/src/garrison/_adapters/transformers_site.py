# mypy: allow-subclassing-any
"""The rounds of a site inside one call of Transformers' `Trainer.train`."""

import copy
import dataclasses
import json
import re
import sys
import tempfile
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import Any

from torch.nn.parallel import DistributedDataParallel as DDP
from transformers import TrainerCallback

from garrison._adapters.held_out import is_part_of
from garrison._adapters.metrics import is_of_training
from garrison._adapters.optimization import Optimization
from garrison._adapters.overrides import Overrides
from garrison._adapters.sigterm import ending_at_sigterm
from garrison._adapters.trainer_site import TrainerSite, refuse_sharding
from garrison._adapters.versions import check_library
from garrison._errors import GarrisonError

_NO_SCORE = re.compile(r"(?!eval_).*|.*_(runtime|per_second|model_preparation_time|mem_.*_delta)")


class TransformersSite(TrainerSite, TrainerCallback):
    library = "transformers"

    def train(self, trainer: Any) -> None:
        self._trainer, args = trainer, trainer.args
        check_library(trainer, set_initial_training_values=2, _load_from_checkpoint=1)
        refuse_sharding("FSDP" if args.fsdp else str(trainer.accelerator.distributed_type))
        self.processes = args.world_size
        if "schedule_free" in str(args.optim).lower():
            raise GarrisonError("optim: a schedule-free one would undo each round; choose another")
        loader = trainer.get_train_dataloader()
        _, self._epoch, examples, *_, length = trainer.set_initial_training_values(args, loader)
        examples = examples if hasattr(trainer.train_dataset, "__len__") else 0
        self._scored = self._choose_scored()
        self._counts_epochs, self._planned_epoch = args.max_steps < 0, self._epoch
        with self.overrides:
            if self.join(trainer.model, length, examples, trainer.eval_dataset is not None):
                self._take_over()
                trainer.train(resume_from_checkpoint=self._checkpoint())
            self.finish()

    def _choose_scored(self) -> str:
        """The name of the first data set for evaluation that is not the training data."""
        given, trained = self._trainer.eval_dataset, self._trainer.train_dataset
        sets = given if isinstance(given, dict) else {"": given}
        names = [name for name in sets if not is_of_training(str(name))]
        held_out = [name for name in names if not is_part_of(sets[name], trained)]
        if names and not held_out:
            self.warn_of_training_scores()
        return str(next(iter(held_out or names), ""))

    def waiting(self) -> AbstractContextManager[None]:
        if getattr(self._trainer.args, "enable_jit_checkpoint", False):
            return ending_at_sigterm(SystemExit, calls_handler=False)
        return nullcontext()

    def _take_over(self) -> None:
        trainer, handler = self._trainer, self._trainer.callback_handler
        if trainer.args.load_best_model_at_end:
            self.warn_once(
                "load_best_model_at_end is ignored; the model ends as the run's final one"
            )
        self.overrides.set(trainer.args, max_steps=self.length, load_best_model_at_end=False)
        callbacks = self.take_callbacks(handler.callbacks)
        self.overrides.set(handler, callbacks=[*callbacks, self])
        is_wrapped = any(isinstance(one, DDP) for one in trainer.model_wrapped.modules())
        if self.processes > 1 and not is_wrapped:
            # An evaluation before training marks the model as prepared, and DDP would be left out
            trainer.accelerator.unwrap_model(trainer.model, keep_fp32_wrapper=False)
            trainer.model._is_accelerate_prepared, trainer.model_wrapped = False, trainer.model
        # The weights come from the server
        self.overrides.set(trainer, model_init=None, _load_from_checkpoint=lambda *_, **__: None)
        self.overrides.wrap(
            trainer, training_step=self._note_loss, set_initial_training_values=self._endless
        )

    def _checkpoint(self) -> str | None:
        """A folder by which the trainer finds its place in the data."""
        if not self.saved:
            return None
        folder = self.overrides.enter_context(tempfile.TemporaryDirectory(prefix="garrison-"))
        Path(folder, "trainer_state.json").write_text(self.saved["state"])
        return folder

    def _endless(self, original: Callable[..., Any], *args: Any, **named: Any) -> tuple[Any, ...]:
        """Repeated rounds take a site beyond the planned epochs."""
        self._epochs, self._epoch, *rest = original(*args, **named)
        if self._counts_epochs and self._epoch != self._planned_epoch:
            self.warn_once(
                "the batch size has changed, as under auto_find_batch_size, but the site keeps its"
                f" {self.length} steps, and so makes other epochs; set a batch size that fits"
            )
        return sys.maxsize, self._epoch, *rest

    def _note_loss(self, original: Callable[..., Any], *args: Any, **named: Any) -> Any:
        loss = original(*args, **named)
        self.losses.append(loss.detach().float())
        return loss

    def on_train_begin(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        state.num_train_epochs, self._max_steps = self._epochs, self.length
        self._epochs_begun = state.global_step // self._epoch
        optimizer = parts["optimizer"]
        while hasattr(optimizer, "optimizer"):
            optimizer = optimizer.optimizer
        self.begin(Optimization([optimizer], [(parts["lr_scheduler"], 1)]))

    def on_epoch_begin(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        self.before_epoch(state.global_step % self._epoch > 0)
        self._epochs_begun += 1
        if self._epochs_begun > self._epochs and state.global_step < self.length:
            self.warn_of_length("makes more epochs")

    def on_step_begin(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        self.catch_up()
        if state.max_steps != self._max_steps:
            self.warn_of_length("makes another number of steps")
        self._max_steps = max(state.max_steps, state.global_step + self.steps_left())
        state.max_steps = self._max_steps

    def on_step_end(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        is_asked_to_stop = control.should_training_stop and state.global_step < state.max_steps
        control.should_training_stop = not self.after_step() or is_asked_to_stop

    def loss(self) -> float:
        # The trainer has divided each by the number of batches in its step
        return float(sum(self.losses)) / self._steps

    def progress(self) -> dict[str, Any]:
        trainer = self._trainer
        ends_epoch = trainer.state.global_step % self._epoch == 0
        return {
            "state": json.dumps(dataclasses.asdict(trainer.state), default=str),
            "evaluates": trainer.control.should_evaluate
            or (ends_epoch and trainer.args.eval_strategy == "epoch"),
        }

    def evaluate(self) -> Mapping[str, Any]:
        trainer = self._trainer
        with Overrides() as unnoticed:
            # Outside training, bf16_full_eval would convert the model for good
            unnoticed.set(trainer, control=copy.copy(trainer.control), is_in_train=True)
            unnoticed.set(trainer.state, log_history=[])
            unnoticed.set(trainer.callback_handler, callbacks=[])
            metrics = trainer.evaluate()
        first = f"eval_{self._scored}_"
        return {k.removeprefix(first): v for k, v in metrics.items() if not _NO_SCORE.fullmatch(k)}
