"""The rounds of a site inside one call of Lightning's `Trainer.fit`.

It wraps the trainer's loops, since no callback runs after a step is wholly over, and none can
resume within an epoch. It imports nothing of Lightning, which comes under two names.
"""

import math
import re
import sys
from collections.abc import Callable, Mapping, Sized
from contextlib import AbstractContextManager
from typing import Any

import torch

from garrison._adapters.held_out import dataset_of, is_part_of
from garrison._adapters.metrics import is_of_training
from garrison._adapters.optimization import Optimization
from garrison._adapters.overrides import Overrides
from garrison._adapters.sigterm import STATUS, ending_at_sigterm
from garrison._adapters.trainer_site import TrainerSite, refuse_sharding
from garrison._adapters.versions import check_library
from garrison._errors import GarrisonError


class LightningSite(TrainerSite):
    library = "lightning"

    def fit(self, trainer: Any, model: Any, *data: Any) -> None:
        check_library(
            trainer.fit_loop.epoch_loop,
            on_run_start=1,
            on_advance_end=1,
            _should_check_val_fx=1,
            _should_accumulate=0,
            _num_ready_batches_reached=0,
            _batches_that_stepped=None,
        )
        refuse_sharding(type(trainer.strategy).__name__)
        self.processes = trainer.num_devices * trainer.num_nodes
        if self.processes > 1 and not _is_launched_from_outside(trainer.strategy):
            raise GarrisonError(
                f"a site is one process unless torchrun starts them, and the trainer would start"
                f' {self.processes}; use one device, or torchrun and strategy="ddp"'
            )
        if trainer.global_step or trainer.fast_dev_run:
            raise GarrisonError(
                "trainer: it has trained before, or is a fast_dev_run; make a new one"
            )
        self._trainer, self._epochs = trainer, trainer.fit_loop
        self._batches = self._epochs.epoch_loop
        # Lightning would make that 1000 epochs
        self._has_length = trainer.max_epochs is not None or trainer.max_steps != -1
        with self.overrides as overrides:
            overrides.set(self._batches, max_steps=trainer.max_steps)
            overrides.wrap(trainer, _run_stage=self._run_stage)
            trainer.fit(model, *data)
            if not hasattr(self, "site"):
                raise GarrisonError(
                    "the trainer has no batch to train on; check its data and limits"
                )
            self.finish()

    def _run_stage(self, original: Callable[[], Any]) -> Any:
        """Before it, a search for a learning rate or a batch size may run the loops on its own."""
        wrap = self.overrides.wrap
        wrap(self._epochs, on_run_start=self._start)
        wrap(self._batches, on_run_start=self._start_epoch, on_advance_end=self._end)
        wrap(self._trainer.strategy, training_step=self._note_loss)
        return original()

    def _start(self, original: Callable[[], None]) -> None:
        trainer = self._trainer
        if hasattr(self, "site"):
            raise GarrisonError(
                "a callback starts another training within this one, whose steps would be sent as"
                " the site's; search for a learning rate or a batch size only before the first step"
            )
        self.overrides.set(trainer, callbacks=self.take_callbacks(trainer.callbacks))
        own = trainer.estimated_stepping_batches
        own = own if self._has_length and 0 < own < math.inf else 0
        sets = [getattr(loader, "dataset", None) for loader in self._loaders()]
        examples = sum(len(one) for one in sets if isinstance(one, Sized))
        if not self.join(trainer.lightning_module, own, examples, trainer.enable_validation):
            self._batches.max_steps = 0
        else:
            if self.length != own:
                self._batches.max_steps, epoch = self.length, self._steps_per_epoch()
                self._epochs.max_epochs = math.ceil(self.length / epoch) if epoch else -1
                # A schedule may be made from the length
                trainer.strategy.setup_optimizers(trainer)
            self.begin(self._optimization_of(trainer))
            if self.saved:
                self._restore(self.saved)
        original()

    def waiting(self) -> AbstractContextManager[None]:
        error = sys.modules[type(self._epochs).__module__].SIGTERMException
        if self._trainer.received_sigterm and (self.steps_left() > 0 or not self.length):
            raise error(STATUS)
        # With several processes, the handler would wait for a step of the others
        return ending_at_sigterm(error, calls_handler=self.processes == 1)

    def _optimization_of(self, trainer: Any) -> Optimization:
        periods = {"step": 1, "epoch": self._steps_per_epoch()}
        is_automatic = trainer.lightning_module.automatic_optimization
        schedulers = [
            (one.scheduler, periods[one.interval] * one.frequency if is_automatic else 0)
            for one in trainer.lr_scheduler_configs
        ]
        return Optimization(list(trainer.optimizers), schedulers)

    def _steps_per_epoch(self) -> int:
        """0 if the data have no length."""
        steps = self._trainer.num_training_batches / self._trainer.accumulate_grad_batches
        return 0 if steps == math.inf else math.ceil(steps)

    def _restore(self, saved: dict[str, Any]) -> None:
        if saved["batch"] >= self._trainer.num_training_batches:
            # The data have shrunk
            saved["epoch"], saved["batch"] = saved["epoch"] + 1, 0
        for counter, state in zip(self._counters(), saved["counters"], strict=True):
            counter.load_state_dict(state)
        for tracker in self._epochs.epoch_progress.total, self._epochs.epoch_progress.current:
            _set(tracker, saved["epoch"])
        self._batches._batches_that_stepped = saved["steps"]
        self._allow_step(saved["epoch"])

    def _start_epoch(self, original: Callable[[Any], None], batches: Any) -> None:
        done = self.saved["batch"] if self.saved else 0
        self.before_epoch(done > 0)
        original(batches)
        if done:
            for _ in range(done):
                next(batches, None)
            _set(self._batches.batch_progress.current, done)
            self.catch_up()

    def _end(self, original: Callable[[Any], None], batches: Any) -> None:
        if not self._batches._should_accumulate():
            steps, would_end = self._batches._batches_that_stepped + 1, self._is_at_limit()
            if self.after_step():
                if would_end and steps < self.length:
                    self.warn_of_length("trains longer")
                self._allow_step(self._trainer.current_epoch + self._ends_epoch())
            else:
                if steps == self.length and not would_end:
                    self.warn_of_length("trains less")
                self._batches.max_steps = self._trainer.global_step
        original(batches)

    def _is_at_limit(self) -> bool:
        """Whether the script alone would make no further step."""
        trainer = self._trainer
        epochs = trainer.current_epoch + self._ends_epoch()
        return bool(
            0 <= trainer.max_steps <= trainer.global_step or 0 <= trainer.max_epochs <= epochs
        )

    def _allow_step(self, epoch: int) -> None:
        """Repeated rounds take a site beyond the planned length."""
        if self._batches.max_steps != -1:
            self._batches.max_steps = max(self._batches.max_steps, self._trainer.global_step + 1)
        if self._epochs.max_epochs != -1:
            self._epochs.max_epochs = max(self._epochs.max_epochs, epoch + 1)

    def _ends_epoch(self) -> bool:
        return bool(self._batches._num_ready_batches_reached())

    def _note_loss(self, original: Callable[..., Any], *args: Any, **named: Any) -> Any:
        output = original(*args, **named)
        loss = output.get("loss") if isinstance(output, Mapping) else output
        if isinstance(loss, torch.Tensor):
            self.losses.append(loss.detach().float().mean())
        return output

    def loss(self) -> float:
        return float(sum(self.losses)) / len(self.losses)

    def _counters(self) -> list[Any]:
        return [
            self._batches.batch_progress,
            self._batches.automatic_optimization.optim_progress,
            self._batches.manual_optimization.optim_step_progress,
        ]

    def _loaders(self) -> list[Any]:
        return list(self._epochs._combined_loader.flattened)

    def generators(self) -> list[torch.Generator]:
        owners = [*self._loaders(), *(getattr(one, "sampler", None) for one in self._loaders())]
        found = (getattr(owner, "generator", None) for owner in owners)
        return [one for one in found if isinstance(one, torch.Generator)]

    def progress(self) -> dict[str, Any]:
        return {
            "counters": [counter.state_dict() for counter in self._counters()],
            "steps": self._batches._batches_that_stepped + 1,
            "epoch": self._trainer.current_epoch + self._ends_epoch(),
            "batch": 0 if self._ends_epoch() else self._batches.batch_idx + 1,
            "evaluates": self._batches._should_check_val_fx(self._epochs._data_fetcher),
        }

    def evaluate(self) -> Mapping[str, Any]:
        trainer, logs = self._trainer, self._trainer._logger_connector
        with Overrides() as unnoticed:
            unnoticed.set(trainer, callbacks=[])
            unnoticed.set(trainer.state, stage=trainer.state.stage)
            unnoticed.set(logs, _callback_metrics={}, _first_loop_iter=logs._first_loop_iter)
            trainer.validating = True
            self._batches.val_loop.run()
            metrics = logs._callback_metrics
        # What is logged for steps and for epochs comes under two names
        copies = {
            re.sub(r"(/dataloader_idx_\d+)?$", r"_epoch\1", name, count=1) for name in metrics
        }
        own = {name: float(one) for name, one in metrics.items() if _is_number(one)}
        # Without sync_dist, each process has scored only its share of the data
        shares = self.ranks.gather(own)
        for name in own if len(shares) > 1 else ():
            values = [share[name] for share in shares if name in share]
            metrics[name] = sum(values) / len(values)
        return self._held_out({name: one for name, one in metrics.items() if name not in copies})

    def _held_out(self, metrics: dict[str, Any]) -> dict[str, Any]:
        """Has the first loader that does not read the training data give the site's scores."""
        trained = [dataset_of(loader) for loader in self._loaders()]
        loaders = getattr(self._batches.val_loop._combined_loader, "flattened", [])
        for k, loader in enumerate(loaders):
            suffix = f"/dataloader_idx_{k}"
            names = [name for name in metrics if name.endswith(suffix)]
            is_named = names and all(map(is_of_training, names))
            if is_named or any(is_part_of(dataset_of(loader), one) for one in trained):
                continue
            if k == 0:
                return metrics
            return {name.removesuffix(suffix): metrics[name] for name in names} | {
                _as_training(name) if name.endswith("/dataloader_idx_0") else name: value
                for name, value in metrics.items()
                if name not in names
            }
        if not all(map(is_of_training, metrics)):
            self.warn_of_training_scores()
        return metrics


def _as_training(name: str) -> str:
    return name if is_of_training(name) else f"train_{name}"


def _is_number(value: Any) -> bool:
    return isinstance(value, torch.Tensor) and value.numel() == 1


def _is_launched_from_outside(strategy: Any) -> bool:
    environment = getattr(strategy, "cluster_environment", None)
    starts_scripts = getattr(strategy, "_start_method", None) == "popen"
    return bool(starts_scripts and environment and environment.creates_processes_externally)


def _set(tracker: Any, count: int) -> None:
    tracker.ready = tracker.started = tracker.processed = tracker.completed = count
