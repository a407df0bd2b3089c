# mypy: allow-subclassing-any
"""The rounds of a site inside one call of Transformers' `Trainer.train`."""

import copy
import dataclasses
import json
import re
import sys
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from transformers import TrainerCallback

from garrison._adapters.optimization import Optimization
from garrison._adapters.overrides import Overrides
from garrison._adapters.trainer_site import TrainerSite, refuse_distributed
from garrison._errors import GarrisonError

_NO_SCORE = re.compile(r"(?!eval_).*|.*_(runtime|per_second|model_preparation_time|mem_.*_delta)")


class TransformersSite(TrainerSite, TrainerCallback):
    library = "transformers"

    def train(self, trainer: Any) -> None:
        self._trainer, args = trainer, trainer.args
        strategy = "FSDP" if args.fsdp else str(trainer.accelerator.distributed_type)
        refuse_distributed(strategy, args.world_size)
        if "schedule_free" in str(args.optim).lower():
            raise GarrisonError("optim: a schedule-free one would undo each round; choose another")
        loader = trainer.get_train_dataloader()
        _, self._epoch, examples, *_, length = trainer.set_initial_training_values(args, loader)
        examples = examples if hasattr(trainer.train_dataset, "__len__") else 0
        with self.overrides:
            if self.join(trainer.model, length, examples, trainer.eval_dataset is not None):
                self._take_over()
                trainer.train(resume_from_checkpoint=self._checkpoint())
            self.finish()

    def _take_over(self) -> None:
        trainer, handler = self._trainer, self._trainer.callback_handler
        if trainer.args.load_best_model_at_end:
            self.warn_once(
                "load_best_model_at_end is ignored; the model ends as the run's final one"
            )
        self.overrides.set(trainer.args, max_steps=self.length, load_best_model_at_end=False)
        callbacks = self.without_early_stopping(handler.callbacks)
        self.overrides.set(handler, callbacks=[*callbacks, self])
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
        return sys.maxsize, self._epoch, *rest

    def _note_loss(self, original: Callable[..., Any], *args: Any, **named: Any) -> Any:
        loss = original(*args, **named)
        self.losses.append(loss.detach().float())
        return loss

    def on_train_begin(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        state.num_train_epochs = self._epochs
        optimizer = parts["optimizer"]
        while hasattr(optimizer, "optimizer"):
            optimizer = optimizer.optimizer
        self.begin(Optimization([optimizer], [(parts["lr_scheduler"], 1)]))

    def on_epoch_begin(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        self.before_epoch(state.global_step % self._epoch > 0)

    def on_step_begin(self, args: Any, state: Any, control: Any, **parts: Any) -> None:
        self.catch_up()
        state.max_steps = max(state.max_steps, state.global_step + self.steps_left())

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
        sets = trainer.eval_dataset if isinstance(trainer.eval_dataset, dict) else {}
        first = f"eval_{next(iter(sets), '')}_"
        return {k.removeprefix(first): v for k, v in metrics.items() if not _NO_SCORE.fullmatch(k)}
