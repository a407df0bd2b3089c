"""Translates between keyword arguments and the options of the command line."""

import json
import re
import shlex
import sys
from collections.abc import Container, Iterable, Mapping
from contextlib import suppress
from numbers import Real
from typing import Any

from garrison._bridge.functions import Functions, colludes
from garrison._bridge.keywords import FLAGS
from garrison._bridge.served import Served
from garrison._errors import GarrisonError

PER_WORKER = "per-worker"
_WITH_COMMAS = "attacks", "byzantine_ids", "local_attack_ids", "trusted_workers"
ATTACKS = "attack", "attacks", "local_attack", "measure_attack"
_ONLY_BY_NAME = {"optimizer": 'a name like "adam"'} | dict.fromkeys(
    ("lr", "learning_rate", "local_learning_rate"), 'a number, or a schedule like "polynomial"'
)
_REASONS = {
    "the model and the data sets stand for it; leave it out": (
        "experiment experiment_args dataset label schema site_data test_data check_data"
    ),
    "this Python process computes all gradients; leave it out": (
        "server sites listen peers mpi transport on end_with_stdin"
    ),
    "only compare spreads its runs over processes": "processes",
    "give local=, or test= with a data set for each worker": "personal",
    "give the options themselves": "config from",
    "it prints a page, so use the command garrison": "help version list describe",
    'add the penalty with an optimizer like "sgdw"': "l1_regularize l2_regularize",
    "move the model to its device instead": "use_gpu reuse_gpu",
    "it is about TensorFlow; use torch.set_num_threads": "worker_threads onednn",
    "load those weights into the model instead": "init_from",
    "predict with the model that is returned": "predictions",
    "give client=, a function that trains the model for a round": "local_epochs local_optimizer",
    "give evaluate=, a function that returns scores by name": "metrics scores",
    "only a function that you give as client= reads them": "site_settings",
    "several runs have no last step, so only simulate takes it": "update_objects",
}


def words(options: Mapping[str, Any], functions: Functions) -> list[str]:
    """True gives a flag, None and False give nothing, and a list gives several values."""
    given = {k: value for k, value in options.items() if value is not None and value is not False}
    for reason, names in _REASONS.items():
        for name in given.keys() & names.split():
            raise GarrisonError(f"{name}: not for a simulation; {reason}")
    for name in sorted(given.keys() & _ONLY_BY_NAME):
        if callable(given[name]) or hasattr(given[name], "step"):
            raise GarrisonError(
                f"{name}: expected {_ONLY_BY_NAME[name]}; PyTorch's optimizers and schedulers work"
                " only within a function that you give as client="
            )
    for name, value in options.items():
        # Java never sees it, so it cannot refuse a name like `shuffle`
        if value is False and name not in FLAGS:
            print(f"warn: {name}=False is ignored; False leaves an option out", file=sys.stderr)
    size = given.pop("eval_batch_size", None)
    given["experiment"] = "torch-module" + ("" if size is None else f",eval-batch-size:{size}")
    if "aggregator" in given:
        chain = _text([given.pop("pre_aggregators", []), given["aggregator"]], functions)
        *before, given["aggregator"] = chain.split() or [""]
        given |= {"pre_aggregators": before} if before else {}
    for name in sorted(given.keys() & ATTACKS):
        given[name] = _attacks(given[name], functions)
    line = []
    for name, value in sorted(given.items()):
        flag = "--" + name.replace("_", "-")
        if value is True:
            line.append(flag)
        elif isinstance(value, Mapping):
            line += [flag, *(f"{key}:{part}" for key, part in value.items())]
        elif isinstance(value, Iterable) and not isinstance(value, str):
            parts = [_text(part, functions) for part in value]
            line += [flag, *([",".join(parts)] if name in _WITH_COMMAS else parts)]
        else:
            line += [flag, _text(value, functions)]
    return line


def _attacks(value: Any, functions: Functions) -> Any:
    """With a text for each colluding attack."""
    if isinstance(value, Served):
        return value
    if isinstance(value, Iterable) and not isinstance(value, str | Mapping):
        return [_attacks(one, functions) for one in value]
    return value if callable(value) and not colludes(value) else functions.attack_spec(value)


def _text(value: Any, functions: Functions) -> str:
    if isinstance(value, list | tuple):
        return " ".join(_text(part, functions) for part in value)
    if isinstance(value, Served):
        raise GarrisonError(f"{value!r}: each run builds its own; give what you made it from")
    return functions.spec(value) if callable(value) else str(value)


def keywords(command: str, functions: Functions) -> dict[str, Any]:
    """The arguments of `simulate` for the options of `garrison train`."""
    found: dict[str, list[Any]] = {}
    for word in shlex.split(command):
        if word.startswith("--"):
            name, *joined = word[2:].split("=", 1)
            values = found[name.replace("-", "_")] = [number(part) for part in joined]
        elif word.startswith("python,function:"):
            values.append(functions[word.partition(":")[2]])
        else:
            values.append(number(word))
    if size := found.pop("experiment", [""])[0].partition(":")[2]:
        found["eval_batch_size"] = [int(size)]
    if found.get("partition") == [PER_WORKER]:
        del found["partition"]
    return {name: parts[0] if len(parts) == 1 else parts or True for name, parts in found.items()}


def with_chosen_keywords(line: str, functions: Functions) -> str:
    """Shows the options that Garrison has chosen as arguments that can be pasted."""
    if not line.startswith("chosen: --"):
        return line
    chosen = keywords(line.removeprefix("chosen: "), functions)
    return f"chosen: {listed(chosen)}\n"


def listed(arguments: Mapping[str, Any], variables: Container[str] = ()) -> str:
    """The arguments as in a call. Those among `variables` stand for a variable of their name."""
    return ", ".join(
        f"{name}={name if name in variables else getattr(value, '__name__', repr(value))}"
        for name, value in arguments.items()
    )


def with_own_names(line: str) -> str:
    """Shows Python's rules and attacks by their names, and keeps a table's columns in place."""

    def shorten(cell: re.Match[str]) -> str:
        text = re.sub("python(,function|-attack,name|-backdoor,name):", "", cell[0])
        return text.ljust(len(cell[0])) if line.startswith("  ", cell.end()) else text

    return re.sub(r"\S+( \S+)*", shorten, line)


def is_data_set(value: Any) -> bool:
    """A count may also come as text, or within a list."""
    if isinstance(value, list | tuple) and len(value) == 1:
        value = value[0] if isinstance(value[0], str | Real) else value
    return not (value is None or isinstance(value, str | Real) or getattr(value, "ndim", 1) == 0)


def number(text: str) -> Any:
    """The number that a text spells, or else the text. `nan` and `inf` are attacks' names."""
    with suppress(ValueError):
        if type(value := json.loads(text.removeprefix("+"))) in (int, float):
            return value
    return text
