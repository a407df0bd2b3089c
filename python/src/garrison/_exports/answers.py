"""Compares what a model and its loaded export answer to a made-up text, image or sound."""

import copy
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import numpy as np
import torch

from garrison._exports.loaders import isolated

_TEXT = "Good morning, Zürich! It's 9:30, and not bad."
_LOADERS = {
    "tokenizer": "AutoTokenizer",
    "image_processor": "AutoImageProcessor",
    "feature_extractor": "AutoFeatureExtractor",
}
# Of the largest output. Kernels round differently on other devices, and in 16 bits
_ROUNDING, _COARSE_ROUNDING = 1e-3, 5e-2


def parts_of(processors: list[Any]) -> dict[str, Any]:
    """The tokenizer, the image processor and the feature extractor among or within these."""
    library, parts = sys.modules["transformers"], {}
    kinds = (
        library.PreTrainedTokenizerBase,
        library.BaseImageProcessor,
        library.SequenceFeatureExtractor,
    )
    for processor in processors:
        for name, kind in zip(_LOADERS, kinds, strict=True):
            for candidate in processor, getattr(processor, name, None):
                if isinstance(candidate, kind):
                    parts[name] = candidate
    return parts


def load_part(name: str, folder: Path) -> Any:
    with isolated():
        loader = getattr(sys.modules["transformers"], _LOADERS[name])
        return loader.from_pretrained(folder, trust_remote_code=False)


def prepared(name: str, part: Any) -> dict[str, Any]:
    """The made-up input of this part's kind, as a model takes it."""
    with isolated():
        if name == "tokenizer":
            # A call would change the truncation and padding that the tokenizer saves
            return dict(copy.deepcopy(part)(_TEXT, return_tensors="pt"))
        if name == "image_processor":
            pixels = np.random.default_rng(0).integers(0, 256, (48, 64, 3), np.uint8)
            return dict(part(pixels, return_tensors="pt"))
        sound = np.sin(np.linspace(0, 50, rate := part.sampling_rate, dtype=np.float32) ** 2)
        return dict(part(sound, sampling_rate=rate, return_tensors="pt"))


def made_up_inputs(model: Any, parts: Mapping[str, Any]) -> dict[str, Any]:
    """For a model of Transformers, from its processor if that gives the main input."""
    main, config = model.main_input_name, model.config
    choices = [prepared(name, part) for name, part in parts.items()]
    with isolated():
        text = config.get_text_config(decoder=True)
        tokens = torch.arange(1, 5)[None] % getattr(text, "vocab_size", 5)
        if inputs := next((one for one in choices if main in one), None):
            if len(choices) > 1 and not config.is_encoder_decoder and "pixel_values" in choices[1]:
                inputs = choices[0] | choices[1]
            inputs.pop("token_type_ids", None)
        elif main == "pixel_values":
            size = getattr(config, "image_size", 64)
            size = (size, size) if isinstance(size, int) else size
            inputs = {main: torch.randn(1, getattr(config, "num_channels", 3), *size)}
        elif main == "input_features":
            inputs = {main: torch.randn(1, config.num_mel_bins, 2 * config.max_source_positions)}
        elif main == "input_values":
            inputs = {main: torch.randn(1, 16000)}
        else:
            inputs = {main: tokens}
        if main == "input_ids" and type(end := getattr(text, "eos_token_id", None)) is int:
            # Some classifiers read the state at that token
            inputs[main][0, -1] = end
        if config.is_encoder_decoder and "Classification" not in type(model).__name__:
            inputs["decoder_input_ids"] = tokens
        return inputs


def answer(model: Any, inputs: Mapping[str, Any]) -> torch.Tensor:
    """The model's first output, without a trace in the model."""
    with isolated(), _evaluating(model), torch.no_grad(), torch.autocast("cpu", enabled=False):
        moved = {
            name: value.to(model.device, model.dtype if value.is_floating_point() else None)
            for name, value in inputs.items()
            if isinstance(value, torch.Tensor)
        }
        outputs = model(**moved)
        return (outputs if isinstance(outputs, torch.Tensor) else outputs[0]).float().cpu()


@contextmanager
def _evaluating(model: Any) -> Iterator[None]:
    modes = [(layer, layer.training) for layer in model.modules()]
    for layer, _ in modes:
        layer.training = False
    try:
        yield
    finally:
        for layer, mode in modes:
            layer.training = mode


def agree(own: torch.Tensor, loaded: torch.Tensor, model: Any) -> bool:
    """Whether they differ only by the rounding that `model` may have."""
    is_exact = model.device.type == "cpu" and not hasattr(model, "_original_forward")
    is_exact &= all(weight.element_size() >= 4 for weight in model.parameters())
    scale = float(own.nan_to_num(0, 0, 0).abs().max())
    allowed = scale * (_ROUNDING if is_exact else _COARSE_ROUNDING)
    return own.shape == loaded.shape and bool(torch.allclose(own, loaded, 0, allowed, True))
