"""Fine-tunes a classifier of texts or images with LoRA across sites. See docs/fine-tuning.md."""

import argparse
import csv
import json
import logging
import sys
from pathlib import Path
from typing import Any

import garrison.home
import garrison.torch
import peft
import torch
import transformers
from garrison import GarrisonError, Site
from peft.utils import (
    TRANSFORMERS_MODELS_TO_LORA_TARGET_MODULES_MAPPING as USUAL_TARGETS,
)
from torch import nn
from torch.nn.functional import cross_entropy
from transformers.pytorch_utils import Conv1D

Example = tuple[str, int]
"""A text or an image's path, and the index of its label."""
MODEL, LABELS = "sentence-transformers/all-MiniLM-L6-v2", Path("labels.txt")
BATCH, LOCAL_STEPS, LEARNING_RATE = 8, 4, 5e-3


def read_labels(file: Path) -> list[str]:
    labels = [line.strip() for line in file.read_text("utf-8-sig").splitlines() if line.strip()]
    if len(set(labels)) < max(2, len(labels)):
        raise GarrisonError(f"{file}: expected at least two labels, one per line, and none twice")
    return labels


def read_examples(file: Path, labels: list[str], options: argparse.Namespace) -> list[Example]:
    examples = []
    with file.open(encoding="utf-8-sig", newline="") as lines:
        rows = csv.DictReader(lines, strict=True)
        if not {options.text_column, options.label_column} <= set(rows.fieldnames or ()):
            raise GarrisonError(
                f"{file}: has the columns {rows.fieldnames}; give --text-column and --label-column"
            )
        for row in rows:
            where = f"{file}, line {rows.line_num}"
            if None in row or None in row.values():
                raise GarrisonError(f"{where}: does not fit the header; quote texts with commas")
            if (label := row[options.label_column].strip()) not in labels:
                raise GarrisonError(f"{where}: {label!r} is not in {options.labels}; correct it")
            examples.append((row[options.text_column], labels.index(label)))
    if not examples:
        raise GarrisonError(f"{file}: has no rows")
    return examples


def read_images(folder: Path, labels: list[str], options: argparse.Namespace) -> list[Example]:
    from PIL import Image

    suffixes = {end for end, kind in Image.registered_extensions().items() if kind in Image.OPEN}
    examples = []
    for file in sorted(folder.glob("*/**/*")):
        parts = file.relative_to(folder).parts
        if file.suffix.lower() in suffixes and not any(part.startswith(".") for part in parts):
            if parts[0] not in labels:
                raise GarrisonError(f"{folder}: {parts[0]!r} is not in {options.labels}; rename it")
            # A damaged file shows now, and not in the middle of a run
            read_image(str(file))
            examples.append((str(file), labels.index(parts[0])))
    if not examples:
        raise GarrisonError(f"{folder}: expected a folder with a subfolder of images per label")
    return examples


def read_image(file: str) -> Any:
    from PIL import Image, ImageOps

    try:
        with Image.open(file) as image:
            if image.mode.startswith(("I", "F")):
                raise GarrisonError(f"{file}: has more than 8 bits per pixel; scale it to 8 bits")
            return ImageOps.exif_transpose(image).convert("RGB")
    except OSError as error:
        raise GarrisonError(f"{file}: cannot be read as an image: {error}") from None


def head_of(model: Any, loading: dict[str, Any]) -> list[str]:
    """The layers around the pretrained body, and any others that its files lack."""
    new = {*loading["missing_keys"], *(name for name, *_ in loading["mismatched_keys"])}
    body = set(model.base_model.parameters())
    head: list[str] = []
    for name, layer in model.named_modules():
        weights = dict(layer.named_parameters(name))
        is_new = weights and all(n in new or w not in body for n, w in weights.items())
        is_container = isinstance(layer, nn.ModuleList | nn.ModuleDict | nn.ParameterList)
        if is_new and name and not (is_container or is_within(name, head)):
            head.append(name)
    return head or [n for n, layer in model.named_modules() if isinstance(layer, nn.Linear)][-1:]


def is_within(name: str, layers: list[str]) -> bool:
    return any(f"{name}.".startswith(f"{layer}.") for layer in layers)


def adapters_for(model: Any, head: list[str]) -> list[dict[str, Any]]:
    """Arguments of LoraConfig, the best first. The last adapts only the head."""
    layers = dict(model.named_modules())
    linear = [name for name, layer in layers.items() if type(layer) in (nn.Linear, Conv1D)]
    convolutions = [
        name
        for name, layer in layers.items()
        if type(layer) in (nn.Conv1d, nn.Conv2d) and layer.groups == max(layer.dilation) == 1
    ]
    choices = []
    if model.config.model_type in USUAL_TARGETS:
        choices.append({"lora_alpha": 16, "modules_to_save": [*head]})
    for names in linear + convolutions, linear:
        if targets := [name for name in names if not is_within(name, head)]:
            # Many more layers change than with PEFT's choice, so each changes less
            choices.append({"lora_alpha": 2, "target_modules": targets, "modules_to_save": [*head]})
    return [*choices, {"target_modules": [name for name in linear if is_within(name, head)]}]


class Classifier:
    """The pretrained model with a new head, and its tokenizer or image processor."""

    def __init__(self, labels: list[str], options: argparse.Namespace) -> None:
        self.labels, self.options = labels, options
        self.config = transformers.AutoConfig.from_pretrained(options.model)
        self.config.id2label = dict(enumerate(labels))
        self.config.label2id = {label: k for k, label in enumerate(labels)}
        kind = type(self.config)
        self.takes_texts = kind in transformers.MODEL_FOR_SEQUENCE_CLASSIFICATION_MAPPING
        if self.takes_texts:
            self.loader = transformers.AutoModelForSequenceClassification
            self.tokenizer = transformers.AutoTokenizer.from_pretrained(options.model)
            self.tokenizer.pad_token = self.tokenizer.pad_token or self.tokenizer.eos_token
            self.config.get_text_config().pad_token_id = self.tokenizer.pad_token_id
        elif kind in transformers.MODEL_FOR_IMAGE_CLASSIFICATION_MAPPING:
            self.loader = transformers.AutoModelForImageClassification
            self.processor = transformers.AutoImageProcessor.from_pretrained(options.model)
        else:
            raise GarrisonError(f"{options.model}: classifies no texts or images; take another")
        self.load()

    def load(self) -> None:
        # The same command then writes the same initial file, with which a run can resume
        torch.manual_seed(0)
        self.model, loading = self.loader.from_pretrained(
            self.options.model,
            config=self.config,
            ignore_mismatched_sizes=True,
            dtype=torch.float32,
            output_loading_info=True,
        )
        self.head = head_of(self.model, loading)

    def add_adapter(self, options: argparse.Namespace) -> None:
        for arguments in adapters_for(self.model, self.head):
            try:
                self.try_adapter(arguments)
                break
            except (AttributeError, RuntimeError, TypeError, ValueError) as error:
                # Some models use their layers in ways that PEFT's replacements do not allow
                print(f"warning: a choice of layers for LoRA failed: {error}", file=sys.stderr)
                self.load()
        else:
            raise GarrisonError(f"{options.model}: does not run with LoRA; take another model")
        if options.frozen_a or options.head_only:
            garrison.torch.freeze_lora_a(self.model)
        for name, weight in self.model.named_parameters():
            if options.head_only and ".lora_B." in name:
                weight.requires_grad_(False)

    def try_adapter(self, arguments: dict[str, Any]) -> None:
        adapts_body = "modules_to_save" in arguments
        task = "SEQ_CLS" if self.takes_texts and adapts_body else None
        config = peft.LoraConfig(task_type=task, r=8, **arguments)
        self.model = peft.get_peft_model(self.model, config)
        blank = torch.zeros(3, 64, 64, dtype=torch.uint8)
        with torch.no_grad():
            self.model.eval()(**self.prepare(["This is a trial." if self.takes_texts else blank]))
        if not adapts_body:
            print("warning: only the head trains", file=sys.stderr)
            for name in self.head:
                self.model.get_base_model().get_submodule(name).requires_grad_()

    def preprocessor(self) -> Any:
        return self.tokenizer if self.takes_texts else self.processor

    def save_options(self) -> dict[str, Any]:
        buffers = self.model.state_dict().keys() & dict(self.model.named_buffers())
        return {"frozen": buffers, "processor": self.preprocessor()}

    def read(self, path: Path) -> list[Example]:
        return (read_examples if self.takes_texts else read_images)(path, self.labels, self.options)

    def encode(self, inputs: list[str]) -> dict[str, torch.Tensor]:
        return self.prepare(inputs if self.takes_texts else list(map(read_image, inputs)))

    def prepare(self, inputs: list[Any]) -> dict[str, torch.Tensor]:
        if not self.takes_texts:
            return dict(self.processor(inputs, return_tensors="pt"))
        limit = {"truncation": True, "max_length": self.options.max_tokens}
        return dict(self.tokenizer(inputs, padding=True, return_tensors="pt", **limit))

    def collate(self, examples: list[Example]) -> Any:
        texts, targets = zip(*examples, strict=True)
        return self.encode(list(texts)), torch.tensor(targets)

    def logits(self, texts: list[str]) -> torch.Tensor:
        self.model.eval()
        with torch.no_grad():
            batches = (self.encode(texts[k : k + 32]) for k in range(0, len(texts), 32))
            return torch.cat([self.model(**batch).logits for batch in batches])

    def test(self, examples: list[Example]) -> dict[str, float]:
        logits = self.logits([text for text, _ in examples])
        targets = torch.tensor([target for _, target in examples])
        accuracy = (logits.argmax(1) == targets).double().mean()
        return {"loss": cross_entropy(logits, targets).item(), "accuracy": accuracy.item()}

    def default_rate(self) -> float:
        """A vision transformer, such as DINOv2, may not learn at the rate that suits the others."""
        normalizes = any(isinstance(layer, nn.LayerNorm) for layer in self.model.modules())
        return LEARNING_RATE / 10 if normalizes and not self.takes_texts else LEARNING_RATE

    def train(self, examples: list[Example], steps: int, rate: float) -> float:
        self.model.train()
        for layer in self.model.modules():
            # Batches this small would spoil the pretrained statistics of batch normalization
            if getattr(layer, "track_running_stats", False):
                layer.eval()
        optimizer = torch.optim.Adam([p for p in self.model.parameters() if p.requires_grad], rate)
        for _ in range(steps):
            batch = self.collate([examples[k] for k in torch.randperm(len(examples))[:BATCH]])
            optimizer.zero_grad()
            loss = losses(self.model, batch).mean()
            loss.backward()
            optimizer.step()
        return float(loss.item())


def losses(model: Any, batch: Any) -> Any:
    inputs, targets = batch
    return cross_entropy(model(**inputs).logits, targets, reduction="none")


def init(labels: list[str], options: argparse.Namespace) -> None:
    """Writes the initial file for the server."""
    classifier = Classifier(labels, options)
    classifier.add_adapter(options)
    garrison.torch.save(classifier.model, options.file, labels=labels, **classifier.save_options())


def join(labels: list[str], options: argparse.Namespace) -> None:
    """Trains at a site, and writes the joint adapter to HOME/adapter."""
    classifier = Classifier(labels, options)
    examples = classifier.read(Path(options.train.replace("{site}", str(garrison.site_number()))))
    held_out = classifier.read(options.test) if options.test else []
    classifier.add_adapter(options)
    model = classifier.model
    torch.manual_seed(options.seed + garrison.site_number())

    def evaluate(tensors: dict[str, Any]) -> dict[str, float]:
        garrison.torch.set_tensors(model, tensors)
        return classifier.test(held_out)

    site = Site(
        options.invitation,
        options.home,
        model,
        evaluate=evaluate if held_out else None,
        local_attack=options.local_attack,
        privacy_budget=options.privacy_budget,
        labels=labels,
        require_final_model=True,
        save_options=classifier.save_options(),
    )
    if options.privacy_budget:
        garrison.torch.train_privately(site, model, examples, losses, collate=classifier.collate)
    else:
        for round in site:
            garrison.torch.set_tensors(model, round.tensors)
            steps = round.local_steps or LOCAL_STEPS
            rate = round.learning_rate or classifier.default_rate()
            loss = classifier.train(examples, steps, rate)
            round.send(model, loss)
    garrison.torch.export(model, site.home / "adapter", processor=classifier.preprocessor())
    (site.home / "adapter/origin.txt").write_text(garrison.home.model_origin(site.home))
    print(f"the adapter is in {site.home / 'adapter'}")


def predict(labels: list[str], options: argparse.Namespace) -> None:
    """Loads an adapter with PEFT alone, and labels or scores examples."""
    tell_origin(Path(options.adapter).resolve())
    classifier = Classifier(labels, options)
    classifier.model = peft.PeftModel.from_pretrained(classifier.model, options.adapter)
    for text in options.texts:
        print(f"{labels[int(classifier.logits([text]).argmax())]}\t{text}")
    if options.test:
        scores = classifier.test(classifier.read(options.test))
        print(*(f"{name}={value:.4f}" for name, value in scores.items()))


def tell_origin(adapter: Path) -> None:
    """Names the run of a site's adapter, and warns if its home has gone on."""
    note, home = adapter / "origin.txt", adapter.parent
    if origin := note.read_text() if note.exists() else "":
        print(f"the adapter is of {origin}", file=sys.stderr)
    is_in_home = adapter.name == "adapter" and (home / "log.jsonl").exists()
    if is_in_home and (latest := garrison.home.model_origin(home)) != origin:
        print(f"warning: the adapter may be older than the model of {latest}", file=sys.stderr)


def resolve(options: argparse.Namespace) -> list[str]:
    """Fills in --model and --labels, which an adapter knows itself, and returns the labels."""
    if options.action is predict:
        config = peft.PeftConfig.from_pretrained(options.adapter)
        options.model = options.model or config.base_model_name_or_path
        if (stored := Path(options.adapter, "labels.json")).exists():
            labels: list[str] = json.loads(stored.read_text("utf-8"))
            if options.labels and read_labels(options.labels) != labels:
                raise GarrisonError(f"{options.labels}: differs from {stored}; leave out --labels")
            options.labels = stored
            return labels
    options.model, options.labels = options.model or MODEL, options.labels or LABELS
    return read_labels(options.labels)


def parser() -> argparse.ArgumentParser:
    top = argparse.ArgumentParser(description=__doc__)
    commands = top.add_subparsers(required=True)
    for action in init, join, predict:
        command = commands.add_parser(action.__name__, help=action.__doc__)
        command.set_defaults(action=action, max_tokens=128)
        add = command.add_argument
        add("--model", help=f"name or folder; default: the adapter's, or {MODEL}")
        add("--labels", type=Path, help=f"one per line; default: the adapter's, or {LABELS}")
        if action is not predict:
            add("--frozen-a", action="store_true", help="train only LoRA's B and the head")
            add("--head-only", action="store_true", help="train neither of LoRA's factors")
        if action is init:
            add("file", type=Path)
            continue
        add("--test", type=Path, help="CSV file or folder of images to score")
        add("--text-column", default="text")
        add("--label-column", default="label")
        add("--max-tokens", type=int, help="longer texts are cut; default %(default)s")
        if action is predict:
            add("adapter", help="the server's export, or HOME/adapter")
            add("texts", nargs="*", help="texts, or files of images")
            continue
        add("invitation", type=Path, nargs="?", help="default: a rehearsal's, or the environment's")
        add("--home", type=Path, help="the site's private folder")
        add("--train", required=True, help="CSV file or folder of images; {site} is its number")
        add("--seed", type=int, default=1, help="of batches and dropout, except under privacy")
        add("--local-attack", help="lie for a drill, as in blind-inversion,factor:10")
        add("--privacy-budget", help="as in epsilon:8,delta:1e-5")
    return top


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    try:
        options.action(resolve(options), options)
    except (GarrisonError, ImportError, OSError, ValueError, csv.Error) as error:
        print("error:", *str(error).split(), file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    logging.basicConfig(format="%(message)s")
    logging.getLogger("garrison").setLevel(logging.INFO)
    sys.exit(main(sys.argv[1:]))
