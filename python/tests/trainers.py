"""Ordinary scripts for Transformers' and Lightning's trainers, behind one interface."""

import lightning
import torch
import transformers
from torch import nn
from torch.utils.data import DataLoader

import garrison.lightning
import garrison.transformers

# With two batches of 4 in a step, an epoch has 6 steps, of which the last is short
X = torch.randn(43, 3, generator=torch.Generator().manual_seed(0))
ROWS = [{"x": x, "labels": int(x.sum() > 0), "row": k} for k, x in enumerate(X)]


class Net(nn.Module):
    def __init__(self):
        super().__init__()
        torch.manual_seed(0)
        self.body = nn.Sequential(nn.Linear(3, 8, bias=False), nn.BatchNorm1d(8), nn.Dropout(0.2))
        self.head, self.seen = nn.Linear(8, 2), []

    def forward(self, x, labels, row):
        if self.training:
            self.seen += row.tolist()
        logits = self.head(self.body(x))
        return {"loss": nn.functional.cross_entropy(logits, labels), "logits": logits}


class TransformersScript:
    def __init__(self, folder, steps=40, adam=False, stop_at=None, impatient=False):
        self.model = self.net = Net()
        self.rates = rates = []

        class Watch(transformers.TrainerCallback):
            def on_pre_optimizer_step(self, args, state, control, optimizer, **_):
                rates.append(optimizer.param_groups[0]["lr"])
                control.should_training_stop |= len(rates) == stop_at

        arguments = transformers.TrainingArguments(
            folder / "out",
            max_steps=steps,
            per_device_train_batch_size=4,
            gradient_accumulation_steps=2,
            optim="adamw_torch" if adam else "sgd",
            learning_rate=0.1,
            warmup_steps=3,
            eval_strategy="epoch",
            save_strategy="epoch" if impatient else "no",
            load_best_model_at_end=impatient,
            report_to=[],
            disable_tqdm=True,
            use_cpu=True,
        )
        self.trainer = transformers.Trainer(
            self.model,
            arguments,
            train_dataset=ROWS,
            eval_dataset=ROWS,
            compute_metrics=lambda p: {"accuracy": (p[0].argmax(1) == p[1]).mean(), "f1": 0.5},
            callbacks=[Watch()] + impatient * [transformers.EarlyStoppingCallback(1, 9)],
        )

    def alone(self):
        self.trainer.train()
        return self

    def join(self, *site, **options):
        return garrison.transformers.train(self.trainer, *site, max_wait=600, **options)

    def step_count(self):
        return self.trainer.state.global_step


class Classifier(lightning.LightningModule):
    def __init__(self, adam, stop_at):
        super().__init__()
        self.net, self.adam, self.stop_at, self.rates = Net(), adam, stop_at, []

    def training_step(self, batch):
        loss = self.net(**batch)["loss"]
        self.log("train_loss", loss, on_epoch=True)
        return loss

    def on_before_optimizer_step(self, optimizer):
        self.rates.append(optimizer.param_groups[0]["lr"])
        self.trainer.should_stop |= len(self.rates) == self.stop_at

    def validation_step(self, batch):
        loss, logits = self.net(**batch).values()
        accuracy = (logits.argmax(1) == batch["labels"]).float().mean()
        self.log_dict({"val_loss": loss, "val/acc": accuracy, "val_f1": 0.5})

    def configure_optimizers(self):
        optimizer = (torch.optim.AdamW if self.adam else torch.optim.SGD)(self.parameters())
        schedule = torch.optim.lr_scheduler.OneCycleLR(
            optimizer, 0.1, self.trainer.estimated_stepping_batches, cycle_momentum=self.adam
        )
        return [optimizer], [{"scheduler": schedule, "interval": "step"}]


class LightningScript:
    def __init__(self, folder, steps=40, adam=False, stop_at=None, impatient=False):
        self.model = Classifier(adam, stop_at)
        self.net, self.rates = self.model.net, self.model.rates
        self.data = DataLoader(ROWS, 4, shuffle=True), DataLoader(ROWS, 16)
        self.trainer = lightning.Trainer(
            accelerator="cpu",
            default_root_dir=folder,
            max_steps=steps,
            accumulate_grad_batches=2,
            logger=impatient,
            enable_checkpointing=impatient,
            enable_progress_bar=impatient,
            enable_model_summary=False,
            callbacks=impatient * [lightning.pytorch.callbacks.EarlyStopping("val_loss", 9, 1)],
        )

    def alone(self):
        self.trainer.fit(self.model, *self.data)
        return self

    def join(self, *site, **options):
        return garrison.lightning.fit(
            self.trainer, *site, self.model, *self.data, max_wait=600, **options
        )

    def step_count(self):
        return self.trainer.global_step


def join_scripted(server, script, *calls, **options):
    """Joins a scripted run of ten rounds. Only the head's bias travels."""
    *local, bias = script.model.state_dict()
    server.task = {
        "dimension": 2,
        "planned_steps": 10,
        "tensors": [{"name": bias, "shape": [2]}],
        "held_tensors": [{"name": name, "role": "LOCAL"} for name in local],
    }
    server.calls = list(calls)
    return script.join(server.invitation, server.home, **options)
