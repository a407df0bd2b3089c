"""Gathers a simulation's data sets, and sets the options that follow from them."""

import inspect
import json
import random
import sys
from pathlib import Path
from typing import Any

from torch.utils.data import ConcatDataset, Subset

from garrison._errors import GarrisonError
from garrison._simulations.examples import Examples, are_data_sets, check_data_set
from garrison._simulations.held_out import HeldOut
from garrison._simulations.options import PER_WORKER, is_data_set
from garrison._simulations.task import Task

# Where nothing is held out, at most so many training examples stand for the test examples
_SCORED = 5000


def gather(verb: str, task: Task, options: dict[str, Any]) -> Examples:
    """Returns the training, test and trusted examples, and then any `eval_datasets`."""
    folder = options.get("checkpoint_dir") or options.get("report_dir")
    stored = Path(str(folder)).expanduser() if folder else None
    named = _training_sets(task, options)
    plain = _plain_sets(task.eval_datasets, named)
    test_source = "eval_datasets" if plain else "datasets"
    if task.test is not None:
        test_source = "test"
    held_out, own_tests = None, list[int]()
    if are_data_sets(task.test):
        for k, data in enumerate(task.test):
            check_data_set(f"test[{k}]", data)
        own_tests = [len(data) for data in task.test]
        options["nb_workers"] = options.get("nb_workers") or len(own_tests)
        if str(options["nb_workers"]) != str(len(own_tests)):
            raise GarrisonError(
                f"test: has {len(own_tests)} data sets for {options['nb_workers']} workers; give"
                " one for each, or one for all"
            )
        named["test"] = ConcatDataset(task.test)
    elif task.test is not None:
        check_data_set("test", task.test)
        named["test"] = task.test
    elif verb == "advise":
        # It holds examples out by itself, and reports no test scores
        named["test"], test_source = _sample(plain or named), ""
    elif stored and not options.get("overwrite") and _has_learnt_all(stored, named):
        print(
            f"warn: the run in {stored} has learnt all examples, so its scores are on training"
            " examples; use a new folder to have some held out",
            file=sys.stderr,
        )
        named["test"] = _sample(plain or named)
    else:
        held_out = HeldOut([*named.values()])
        named = dict(zip(named, held_out.train, strict=True)) | {"test": held_out.test}
        if plain:
            kept, named["test"] = held_out.split([*plain.values()])
            plain = dict(zip(plain, kept, strict=True))
        print(
            f"note: without test=, {len(held_out.test)} examples are held out for the scores",
            file=sys.stderr,
        )
    if is_data_set(trusted := options.get("trusted_examples")):
        check_data_set("trusted_examples", trusted)
        named["trusted_examples"] = trusted
        options["trusted_examples"] = len(named["trusted_examples"])
    return Examples(named | plain, task.collate_fn, stored, held_out, own_tests, test_source)


def _training_sets(task: Task, options: dict[str, Any]) -> dict[str, Any]:
    if inspect.isfunction(task.datasets):
        raise GarrisonError("datasets: got a function; give one data set, and partition=FUNCTION")
    if isinstance(task.datasets, list | tuple) and _is_for_each(task.datasets, options):
        if options.get("partition") is not None:
            raise GarrisonError("partition: each worker has its own data set; give one for all")
        options["partition"] = PER_WORKER
        options.setdefault("nb_workers", len(task.datasets))
        named = {f"datasets[{k}]": data for k, data in enumerate(task.datasets)}
    else:
        named = {"datasets": task.datasets}
    for name, data in named.items():
        check_data_set(name, data)
    return named


def _plain_sets(given: Any, training: dict[str, Any]) -> dict[str, Any]:
    """The data sets of `eval_datasets` by name, one for each training set."""
    if given is None:
        return {}
    if "datasets" in training:
        sets, fits = [given], not are_data_sets(given)
    else:
        sets, fits = given, isinstance(given, list | tuple) and len(given) == len(training)
    if not fits:
        form = "one data set" if "datasets" in training else f"a list of {len(training)} data sets"
        raise GarrisonError(f"eval_datasets: expected {form}, like datasets")
    for (name, augmented), data in zip(training.items(), sets, strict=True):
        check_data_set(f"eval_{name}", data)
        if len(data) != len(augmented):
            raise GarrisonError(
                f"eval_{name}: has {len(data)} examples, but {name} has {len(augmented)}; give the"
                " same examples without augmentation, or other ones as test="
            )
    return {f"eval_{name}": data for name, data in zip(training, sets, strict=True)}


def _is_for_each(given: Any, options: dict[str, Any]) -> bool:
    """A list that is no longer than the number of workers is not meant as their examples."""
    workers = options.get("nb_workers")
    return are_data_sets(given) or 0 < len(given) <= int(workers or len(given))


def _sample(named: dict[str, Any]) -> Any:
    pooled: Any = ConcatDataset(named.values())
    drawn = random.Random(0).sample(range(len(pooled)), min(len(pooled), _SCORED))
    return Subset(pooled, sorted(drawn))


def _has_learnt_all(folder: Path, named: dict[str, Any]) -> bool:
    """Whether the folder has a run of 0.8.0 or earlier, which held nothing out."""
    try:
        run = json.loads((folder / "run.json").read_bytes())
        learnt = run["identity"]["data"]["train"]["examples"]
    except OSError, ValueError, KeyError, TypeError:
        # There is no run, or the JVM will say what is wrong with it
        return False
    return bool(learnt == sum(map(len, named.values())))
