"""Scripts drawn from the libraries' own lists of optimizers, callbacks and trainer arguments."""

import copy

import lightning
import torch
import transformers
from lightning.pytorch import callbacks
from torch import nn
from torch.utils.data import DataLoader

import garrison.lightning
import garrison.transformers

# An epoch has six batches, and a script four epochs
X = torch.randn(88, 4, generator=torch.Generator().manual_seed(0))
ROWS = [{"x": x, "labels": (x[0] + x[1] > 1).float()} for x in X]
TRAIN, HELD_OUT = ROWS[:48], ROWS[48:]


class Net(nn.Module):
    """The operator has no data, and so builds it without `weight` and `scale`."""

    def __init__(self, weight=1.0, scale=1.0, norm=False):
        super().__init__()
        torch.manual_seed(0)
        middle = nn.BatchNorm1d(8) if norm else nn.Dropout(0.1)
        self.body = nn.Sequential(nn.Linear(4, 8, bias=False), middle, nn.Tanh())
        self.head = nn.Linear(8, 1, bias=False)
        self.criterion = nn.BCEWithLogitsLoss(pos_weight=torch.tensor(weight))
        self.register_buffer("scale", torch.full((4,), scale))

    def forward(self, x, labels):
        logits = self.head(self.body(x * self.scale))[:, 0]
        return {"loss": self.criterion(logits, labels), "logits": logits}


def accuracy(logits, labels):
    return float(((logits > 0) == (labels > 0)).sum() / len(labels))


@torch.no_grad()
def scores_of(net):
    batch = torch.utils.data.default_collate(HELD_OUT)
    loss, logits = copy.deepcopy(net).eval()(**batch).values()
    return {"loss": float(loss), "accuracy": accuracy(logits, batch["labels"])}


class WithCopy(torch.optim.SGD):
    """Every `period` steps, it pulls the weights towards a copy, which then follows them."""

    def __init__(self, weights, lr=0.1, period=3):
        super().__init__(weights, lr)
        self.period, self.count = period, 0

    def step(self, closure=None):
        loss = super().step(closure)
        self.count += 1
        for weight in self.param_groups[0]["params"] if self.count % self.period == 0 else ():
            slow = self.state[weight].setdefault("slow", weight.detach().clone())
            weight.data.copy_(slow.lerp_(weight.data, 0.5))
        return loss


class FromStart(torch.optim.Optimizer):
    """Dual averaging, as in MADGRAD: the weights are their start less the sum of gradients."""

    def __init__(self, weights, lr=0.1):
        super().__init__(weights, {"lr": lr})

    def step(self, closure=None):
        loss = closure and closure()
        for weight in self.param_groups[0]["params"]:
            state = self.state[weight]
            if not state:
                state.update(start=weight.detach().clone(), sum=torch.zeros_like(weight))
            state["sum"] += self.param_groups[0]["lr"] * weight.grad
            weight.data.copy_(state["start"] - state["sum"])
        return loss


class Master(torch.optim.SGD):
    """Trains the weights in float64, outside the model."""

    def __init__(self, weights, lr=0.1):
        self.models = list(weights)
        super().__init__([weight.detach().double() for weight in self.models], lr)

    def step(self, closure=None):
        loss = closure and closure()
        pairs = list(zip(self.models, self.param_groups[0]["params"], strict=True))
        for weight, master in pairs:
            master.grad, weight.grad = weight.grad.double(), None
        super().step()
        for weight, master in pairs:
            weight.data.copy_(master)
        return loss


class Module(lightning.LightningModule):
    def __init__(self, net, optimizer, logs_training=False):
        super().__init__()
        self.net, self.make, self.logs_training = net, optimizer, logs_training
        # For LearningRateFinder
        self.lr = 0.1

    def training_step(self, batch):
        return self.net(**batch)["loss"]

    def validation_step(self, batch, index, dataloader_idx=0):
        loss, logits = self.net(**batch).values()
        if self.logs_training:
            self.log("train_acc", 1.0)
        self.log_dict({"val_loss": loss, "val_acc": accuracy(logits, batch["labels"])})

    def configure_optimizers(self):
        return self.make(self.parameters())


class Lightning:
    def __init__(self, folder, optimizer=None, net=(), scored=None, module=(), **arguments):
        self.net = Net(**dict(net))
        optimizer = optimizer or (lambda weights: torch.optim.SGD(weights, 0.1, 0.5))
        self.model = Module(self.net, optimizer, **dict(module))
        loaders = [DataLoader(rows, 48) for rows in scored or [HELD_OUT]]
        self.data = DataLoader(TRAIN, 8, shuffle=True), loaders
        quiet = dict.fromkeys(["logger", "enable_progress_bar", "enable_model_summary"], False)
        arguments = {"max_epochs": 4, "enable_checkpointing": False, **quiet, **arguments}
        self.trainer = lightning.Trainer(accelerator="cpu", default_root_dir=folder, **arguments)

    def alone(self, after_step=None):
        """Calls `after_step` where a site exchanges its weights."""
        loop = self.trainer.fit_loop.epoch_loop
        end = loop.on_advance_end

        def step_and_end(batches):
            if not loop._should_accumulate():
                after_step(loop._batches_that_stepped + 1)
            end(batches)

        if after_step:
            loop.on_advance_end = step_and_end
        self.trainer.fit(self.model, *self.data)

    def steps(self):
        return self.trainer.fit_loop.epoch_loop._batches_that_stepped

    def join(self, *site):
        return garrison.lightning.fit(self.trainer, *site, self.model, *self.data, max_wait=600)


class Transformers:
    def __init__(self, folder, optimizer=None, net=(), scored=HELD_OUT, callbacks=(), **arguments):
        self.model = self.net = Net(**dict(net))
        usual = {"num_train_epochs": 4, "learning_rate": 0.05, "save_strategy": "no"}
        quiet = {"report_to": [], "disable_tqdm": True, "use_cpu": True}
        self.trainer = transformers.Trainer(
            self.model,
            transformers.TrainingArguments(
                folder, per_device_eval_batch_size=20, **{**usual, **quiet, **arguments}
            ),
            train_dataset=TRAIN,
            eval_dataset=scored,
            compute_metrics=lambda p: {"accuracy": accuracy(p[0], p[1])},
            callbacks=list(callbacks),
            optimizers=(optimizer and optimizer(self.model.parameters()), None),
        )

    def alone(self, after_step=None):
        class After(transformers.TrainerCallback):
            def on_step_end(self, args, state, control, **_):
                after_step(state.global_step)

        if after_step:
            self.trainer.add_callback(After())
        self.trainer.train()

    def steps(self):
        return self.trainer.state.global_step

    def join(self, *site):
        return garrison.transformers.train(self.trainer, *site, max_wait=600)


class ShortEpochs(transformers.TrainerCallback):
    def on_step_end(self, args, state, control, **_):
        control.should_epoch_stop = state.global_step % 3 == 0


class FewerSteps(transformers.TrainerCallback):
    def on_train_begin(self, args, state, control, **_):
        state.max_steps = 10


class Shrink(transformers.TrainerCallback):
    def on_train_end(self, args, state, control, model, **_):
        model.head.weight.data *= 0.5


class MoreEpochs(lightning.Callback):
    def on_train_start(self, trainer, module):
        trainer.fit_loop.max_epochs += 2


class Clip(lightning.Callback):
    def on_train_batch_end(self, trainer, module, *_):
        module.net.head.weight.data.clamp_(-0.3, 0.3)


def _scheduled(weights):
    optimizer = torch.optim.AdamW(weights, 0.02)
    return [optimizer], [torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, 4)]


def _with(callback, **arguments):
    return lambda folder: Lightning(folder, callbacks=[callback()], **arguments)


def _plain(kind, **arguments):
    return lambda folder: kind(folder, **arguments)


def _called(callback):
    return lambda folder: Transformers(folder, callbacks=[callback()])


# By name: the script, and a pattern for its warning if it cannot behave as it does alone
SCRIPTS = {
    "schedule": (_plain(Lightning, optimizer=_scheduled), None),
    "batch norm": (_plain(Lightning, net={"norm": True}, gradient_clip_val=0.5), None),
    "accumulation": (_plain(Lightning, accumulate_grad_batches=4), None),
    "limits": (_plain(Lightning, limit_train_batches=4, val_check_interval=2), None),
    "max_steps": (_plain(Lightning, max_steps=16), None),
    "float64": (_plain(Lightning, precision="64-true"), None),
    "checkpoints": (_with(callbacks.ModelCheckpoint, enable_checkpointing=True), None),
    "clipped weights": (_with(Clip), None),
    "training metric": (_plain(Lightning, module={"logs_training": True}), None),
    "training loader": (_plain(Lightning, scored=[TRAIN, HELD_OUT]), None),
    "only training loader": (_plain(Lightning, scored=[TRAIN]), "on its training examples"),
    "class weights": (_plain(Lightning, net={"weight": 5.0}), None),
    "input scale": (_plain(Lightning, net={"scale": 2.0}), "site's values of 'net.scale'"),
    "lookahead": (_plain(Lightning, optimizer=WithCopy), r"\(slow\) is kept in WithCopy"),
    "dual averaging": (_plain(Lightning, optimizer=FromStart), r"\(start\) is kept in FromStart"),
    "master weights": (_plain(Lightning, optimizer=Master), "is kept in Master"),
    "swa": (
        _with(lambda: callbacks.StochasticWeightAveraging(0.05, 2, device=None)),
        r"\(StochasticWeightAveraging\) .* after the last round",
    ),
    "swa with batch norm": (
        _with(lambda: callbacks.StochasticWeightAveraging(0.05, 2, device=None), net={"norm": 1}),
        r"\(StochasticWeightAveraging\) .* trains longer",
    ),
    "ema": (
        _with(lambda: callbacks.EMAWeightAveraging(decay=0.9)),
        r"\(EMAWeightAveraging\) .* after the last round",
    ),
    "growing accumulation": (
        _with(lambda: callbacks.GradientAccumulationScheduler({1: 3})),
        r"\(GradientAccumulationScheduler\) .* trains longer",
    ),
    "more epochs": (_with(MoreEpochs), r"\(MoreEpochs\) .* trains less"),
    "rate finder": (_with(lambda: callbacks.LearningRateFinder(num_training_steps=14)), None),
    "early stopping": (
        _with(lambda: callbacks.EarlyStopping("val_loss", 9, 1)),
        "early stopping is ignored",
    ),
    "hf": (_plain(Transformers), None),
    "hf adafactor": (_plain(Transformers, optim="adafactor", lr_scheduler_type="cosine"), None),
    "hf accumulation": (_plain(Transformers, gradient_accumulation_steps=4, warmup_steps=2), None),
    "hf part of an epoch": (_plain(Transformers, num_train_epochs=2.5, eval_on_start=True), None),
    "hf plateau": (
        _plain(
            Transformers,
            lr_scheduler_type="reduce_lr_on_plateau",
            lr_scheduler_kwargs={"patience": 0, "threshold": 0.5},
            eval_strategy="epoch",
        ),
        None,
    ),
    "hf class weights": (_plain(Transformers, net={"weight": 5.0}), None),
    "hf set named train": (_plain(Transformers, scored={"train": TRAIN[:9], "x": HELD_OUT}), None),
    "hf training set": (_plain(Transformers, scored={"seen": TRAIN, "new": HELD_OUT}), None),
    "hf only training set": (_plain(Transformers, scored=TRAIN), "on its training examples"),
    "hf lookahead": (_plain(Transformers, optimizer=WithCopy), "is kept in WithCopy"),
    "hf short epochs": (_called(ShortEpochs), r"\(ShortEpochs\) .* more epochs"),
    "hf fewer steps": (_called(FewerSteps), r"\(FewerSteps\) .* another number of steps"),
    "hf final weights": (_called(Shrink), r"\(Shrink\) .* 'head.weight' after the last round"),
}
# Every optimizer of PyTorch that takes dense gradients
for kind in vars(torch.optim).values():
    is_optimizer = isinstance(kind, type) and issubclass(kind, torch.optim.Optimizer)
    if is_optimizer and kind not in (torch.optim.Optimizer, torch.optim.SparseAdam):
        arguments = {"max_iter": 2} if kind is torch.optim.LBFGS else {}
        make = lambda weights, kind=kind, more=arguments: kind(weights, 0.01, **more)  # noqa: E731
        SCRIPTS[kind.__name__] = _plain(Lightning, optimizer=make), None
