"""Trains, red-teams and advises with a PyTorch model. The loop runs in Java."""

import itertools
import re
import shutil
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any

from garrison._bridge.functions import Functions
from garrison._bridge.program import Program
from garrison._bridge.records import as_given
from garrison._device.choice import has_few_passes
from garrison._errors import GarrisonError, check_optional_bool, extra
from garrison._simulations import options as cli
from garrison._simulations import reports
from garrison._simulations.outcome import Outcome, read_outcome
from garrison._simulations.reports import Advice, RedTeam, Simulation
from garrison._simulations.task import FURTHER, FURTHER_FUNCTIONS, Function, Task
from garrison._sites.model.description import refuse_sharded

Launch = Callable[[Sequence[str], Callable[[str], str]], Program]
# From the refusal of CodeChanges.java
_OUTDATED = re.compile("the run there was finished before .* changed")


def simulate(
    model: Any,
    datasets: Any,
    loss: Function | None,
    *,
    test: Any = None,
    trigger: Function | None = None,
    collate_fn: Function | None = None,
    keep_tuples: bool | None = None,
    model_fn: Function | None = None,
    client: Function | None = None,
    evaluate: Function | None = None,
    update_objects: bool | None = None,
    **options: Any,
) -> Simulation:
    """Trains a copy of a PyTorch module with simulated workers, as `garrison train` would.

    Args:
        model: The module, on the device where it is to compute. It is not changed.
        datasets: A list with one data set per worker, or one data set that `nb_workers` workers
            share by a `partition`. An example is a pair of input and target, or a dictionary with
            the target under `"labels"`.
        loss: Takes a batch's outputs and targets, and returns their mean loss. By further
            parameters without defaults, it gets the `model` that trains, and as `start` a list
            with the values that its `parameters()` had when the round of local steps began.
            With None, the model gets the targets as `labels`, and returns its own `loss`.
        test: The data set for the scores, or a list with one for each worker. Without it, a fifth
            of the examples is held out.
        trigger: Takes a batch's inputs, and returns them with the mark of a backdoor.
        collate_fn: Joins a list of examples into a batch, as for a `DataLoader`.
        keep_tuples: Whether plain tuples within a batch stay tuples, or become lists. None gives
            lists unless the model fails on them, and warns.
        model_fn: Builds a module like `model`. Each run then begins with the trained weights that
            it returns after `torch.manual_seed(seed)`, and with the rest of `model`.
        client: Called as `client(model, data)`, it trains the model in place on a worker's data set
            for one round, and may return the training loss. The worker sends the model's change.
            With a parameter `round`, it also gets the attributes of a site's `Round`. With `worker`
            it gets the worker's number, and with `state` a dictionary that this worker keeps.
        evaluate: Called as `evaluate(model, data)` on the test examples, it returns scores by name,
            as at a site. One with the name of a score of Garrison's replaces that score. With a
            parameter `worker` or `state`, it is called for each honest worker.
        update_objects: Whether a rule or attack object ends with the attributes of the last step.
            None is like True, but a `Rule`, `PreAggregator` or `Attack` then warns of the object.
        **options: Those of `garrison train`, with underscores, and `eval_batch_size`.
            `gradients="plain"` computes one worker's gradient after the other.
            With `f` and no `aggregator`, the run has the whole recommended defence.
            `aggregator` takes what `Rule` takes. `attack` may be a function that takes and returns
            a batch's inputs and targets, or an object whose `forge` takes an `AdversaryView`. By
            default f workers run it. `partition` may be a function that returns each worker's
            indices, with any of the parameters `seed`, `n` and `targets`. `trusted_examples` may
            be the server's own data set. `local` names the layers that stay with each worker.
            `attack_client` is the attackers' client, and makes `"client"` the default `attack`. It
            is refused if no attack sends its update. `target(inputs, targets)` returns a backdoor's
            targets, and `success(model, data)` its success on marked examples, from 0 to 1. With
            `export_dir`, `include_base` is as for `garrison.torch.save`. `eval_datasets` is
            `datasets` without augmentation, with the same examples in the same order. The
            validation examples, and without `test` the test examples, are then read from it.

    Raises:
        GarrisonError: If an option or the data cannot work.
        Diverged: If the model's weights stop being finite, or the run makes no progress.
        KeyboardInterrupt: After Ctrl-C, once the run has saved its state and its report.
    """
    f = options.get("f") or options.get("nb_decl_byz_workers")
    has_attack = options.get("attack") or options.get("local_attack")
    has_attackers = f or options.get("nb_real_byz_workers")
    if options.get("attack_client") is not None and has_attackers and not has_attack:
        options["attack"] = "client"
    if options.get("attack"):
        options.setdefault("nb_real_byz_workers", f)
    attacks = (options.get(name) for name in ("attack", "local_attack", "measure_attack"))
    if trigger is not None and not (options.get("plugins") or any(map(_is_backdoor, attacks))):
        print('warn: trigger= is ignored without an attack like "backdoor"', file=sys.stderr)
    if (export := options.get("export_dir")) and Path(export).exists():
        raise GarrisonError(f"export_dir: {export} exists; name a new folder")
    check_optional_bool("update_objects", update_objects)
    task = Task(
        model, datasets, loss, test, trigger, collate_fn, keep_tuples, model_fn, client, evaluate
    )
    functions = Functions()
    try:
        _, text, trained, outcome = _train(task, options, functions)
    finally:
        if update_objects is not False:
            for name in functions:
                functions.part(name).end_simulation(warns_of_reuse=update_objects is None)
    if trained is None:
        raise GarrisonError("the run ended without a model; its output says why")
    result, folder = reports.result_line(text)
    if outcome and (own := [name for name in trained.score_names if name in outcome.scores]):
        result |= {name: outcome.scores[name] for name in own if name not in ("accuracy", "loss")}
        print("own scores:", ", ".join(f"{name} {outcome.scores[name]:.4g}" for name in own))
    scores = options.get("evaluation_file") or (folder and folder / "eval")
    history = reports.evaluations(Path(scores)) if scores else []
    steps = reports.csv_rows(folder / "metrics.csv") if folder else []
    further = trained.personal, trained.gradients, trained.unshare
    return Simulation(trained.model, history, steps, result, folder, outcome, *further)


def redteam(
    model: Any,
    datasets: Any,
    loss: Function | None,
    *,
    test: Any = None,
    trigger: Function | None = None,
    collate_fn: Function | None = None,
    keep_tuples: bool | None = None,
    model_fn: Function | None = None,
    client: Function | None = None,
    evaluate: Function | None = None,
    **options: Any,
) -> RedTeam:
    """Runs every attack against one defence, prints the verdict, and writes the report.

    The arguments are those of `simulate`, with the options of `garrison redteam`. `attacks` is a
    list of what `attack` takes there, and of `"standard"` or `"all"`. Without `report_dir`, each
    call gets a new folder, and takes the rivals' runs and the order of the attacks from the one
    before. To judge by a score of `evaluate`, give `metric="max:NAME"` if more of it is better, and
    `"min:NAME"` if less is.
    """
    if options.get("defences") is not None:
        raise GarrisonError("defences: a red team has one aggregator; call garrison.compare")
    variables = {}
    if options.get("report_dir") is None:
        *taken, options["report_dir"] = _folders_up_to_new("redteam")
        if taken:
            variables["GARRISON_PYTHON_PREVIOUS"] = str(Path(taken[-1]).absolute())
    folder = Path(options["report_dir"]).absolute()
    task = Task(
        model, datasets, loss, test, trigger, collate_fn, keep_tuples, model_fn, client, evaluate
    )
    passed, text, *_ = _run("redteam", task, options, Functions(), variables=variables)
    return read_redteam(folder, passed, text)


def read_redteam(folder: Path, passed: bool, text: str) -> RedTeam:
    attacks = reports.csv_rows(folder / "redteam-attacks.csv")
    scores = reports.csv_rows(folder / "redteam-scores.csv", texts=("worst_class", "worst_site"))
    result = reports.result_line(text)[0]
    history = reports.kept_rows(folder, lambda run: reports.evaluations(run / "eval"))
    verdict = reports.csv_rows(folder / "redteam-verdict.csv", texts=("defence",))
    report = folder / "redteam.html"
    return RedTeam(passed, result, attacks, report, text, scores, history, verdict)


def run_redteam(
    model: Any, datasets: Any, arguments: Mapping[str, Any], launch: Launch
) -> tuple[bool, str]:
    """Gives the arguments of `redteam` to another program. Returns its verdict and output."""
    options = dict(arguments)
    task = Task(model, datasets, *(options.pop(name, None) for name in Task._fields[2:]))
    return _run("redteam", task, options, Functions(), launch=launch)[:2]


def advise(
    model: Any,
    datasets: Any,
    loss: Function | None,
    *,
    test: Any = None,
    trigger: Function | None = None,
    collate_fn: Function | None = None,
    keep_tuples: bool | None = None,
    model_fn: Function | None = None,
    client: Function | None = None,
    evaluate: Function | None = None,
    **options: Any,
) -> Advice:
    """Ranks defences on held-out training examples, and prints the call for the best one.

    The arguments are those of `simulate`, with the options of `garrison advise`. `defences` is a
    list of what `Rule` takes.
    """
    functions, best = Functions(), dict[str, Any]()
    # The command line cannot express these
    own = {"model_fn": model_fn, "client": client, "evaluate": evaluate}
    given: dict[str, Any] = {name: part for name, part in own.items() if part is not None}
    given |= {name: options[name] for name in ("site_settings", "local") if options.get(name)}
    if options.get("eval_datasets") is not None:
        given["eval_datasets"] = options["eval_datasets"]
    local = ("local_steps", "local_learning_rate") if client is not None else ()
    implied = [name for name in local if options.get(name) is None]
    if cli.is_data_set(options.get("trusted_examples")):
        given["trusted_examples"] = options["trusted_examples"]

    def translate(line: str) -> str:
        if not line.startswith("garrison train "):
            return line.replace("garrison redteam", "garrison.redteam")
        best.update(cli.keywords(line.removeprefix("garrison train "), functions))
        best.update(given)
        for name in implied:
            best.pop(name, None)
        return f"garrison.simulate(model, datasets, loss, {cli.listed(best, given)})\n"

    task = Task(
        model, datasets, loss, test, trigger, collate_fn, keep_tuples, model_fn, client, evaluate
    )
    _, text, *_ = _run("advise", task, options, functions, translate)
    return Advice(best or None, reports.first_table(text), text)


def _is_backdoor(attack: Any) -> bool:
    named = not callable(attack) and "backdoor" in str(attack).lower()
    return hasattr(attack, "target_class") or named


def new_folder(stem: str) -> str:
    return _folders_up_to_new(stem)[-1]


def _folders_up_to_new(stem: str) -> list[str]:
    names = [stem]
    while Path(names[-1]).exists():
        names.append(f"{stem}-{len(names) + 1}")
    return names


def _train(
    task: Task, options: dict[str, Any], functions: Functions
) -> tuple[bool, str, Any, Outcome | None]:
    """Trains again if the folder has the finished run of code that was edited since."""
    try:
        return _run("train", task, dict(options), functions)
    except GarrisonError as error:
        if not (outdated := _OUTDATED.search(str(error))):
            raise
    folder = Path(options["checkpoint_dir"]).expanduser()
    names = (folder / f"earlier-{k}" for k in itertools.count(1))
    earlier = next(name for name in names if not name.exists())
    shutil.copytree(folder, earlier, symlinks=True, ignore=shutil.ignore_patterns("earlier-*"))
    print(f"warn: {outdated[0]}; training again, and keeping it in {earlier}", file=sys.stderr)
    return _run("train", task, options | {"overwrite": True}, functions)


def _run(
    verb: str,
    task: Task,
    options: dict[str, Any],
    functions: Functions,
    translate: Callable[[str], str] = str,
    variables: Mapping[str, str] | None = None,
    launch: Launch = Program,
) -> tuple[bool, str, Any, Outcome | None]:
    """The program's verdict and output, and a training's model and outcome."""
    with extra("torch"):
        from garrison._batches import leaves
        from garrison._client_state import check_parameters
        from garrison._simulations.client_loss import models_loss
        from garrison._simulations.data_sets import gather
        from garrison._simulations.generators import own_randomness
        from garrison._simulations.isolation.spares import Spares
        from garrison._simulations.own_client import OwnClient, is_client
        from garrison._simulations.own_scores import check_metric
        from garrison._simulations.personal_models import PersonalModels
        from garrison._simulations.simulated_workers import SimulatedWorkers
        from garrison._simulations.task_code import TaskCode
        from garrison._simulations.threads import own_threads
    further = {name: options.pop(name, None) for name in FURTHER}
    task = task._replace(**{name: value for name, value in further.items() if value is not None})
    loss = models_loss if task.loss is None else task.loss
    task = task._replace(local=task.local or (), loss=loss)
    _check(task)
    client = None if task.client is None else OwnClient(task, options, resumes=verb == "train")
    examples = gather(verb, task, options)
    few_passes = has_few_passes(options)
    if (gradients := options.pop("gradients", None)) not in (None, "plain"):
        raise GarrisonError(f'gradients: expected "plain", got {gradients!r}; or leave it out')
    include_base = options.pop("include_base", None)
    if include_base is not None and not options.get("export_dir"):
        print("warn: include_base= is ignored without export_dir=", file=sys.stderr)
    words = [verb, *cli.words(options, functions)]
    attacks = leaves([options.get(name) for name in cli.ATTACKS])
    if client is None and any(map(is_client, attacks)):
        raise GarrisonError("attack: is a client, so the honest workers need one; give client=")
    clients = [("client", task.client), ("attack_client", task.attack_client)]
    for name, function in clients + [("attack", attack) for attack in attacks if is_client(attack)]:
        if function is not None:
            check_parameters(name, function)
    if task.evaluate is not None:
        check_parameters("evaluate", task.evaluate, has_round=False)
    for part in map(functions.part, functions):
        part.exposure.serves_several_runs = verb != "train"
        if options.get("no_plugin_checks"):
            part.turn_checks_off()
    with (
        tempfile.TemporaryDirectory(prefix="garrison-") as scratch,
        own_randomness(),
        own_threads(),
        as_given(functions.values()),
        closing(Spares(Path(scratch))) as spares,
    ):
        code = TaskCode(task, options, functions, spares, resumes=verb == "train", client=client)
        personal = PersonalModels(code.copy.model, task, examples, options)
        if metric := options.get("metric"):
            trial = partial(code.trial, examples.test())
            check_metric(str(metric), task.evaluate, trial, personal.are_scored)
        workers = SimulatedWorkers(task, code, examples, functions, Path(scratch), client, personal)
        workers.exports = bool(options.get("export_dir"))
        workers.include_base = include_base if workers.exports else False
        workers.has_few_passes = verb == "train" and few_passes
        workers.eval_batch_size = options.get("eval_batch_size")
        workers.batch_size = options.get("batch_size")
        workers.is_plain = gradients is not None
        workers.resumes_with_changes = bool(options.get("resume_with_changes"))
        if verb != "train":
            words += ["--processes", "1"]
        elif not workers.exports:
            # The trained model comes back as the run's export
            words += ["--export-dir", f"{scratch}/export"]
        program = launch(words, lambda line: translate(cli.with_chosen_keywords(line, functions)))
        if verb == "advise":
            # The ranking is read from the text, and has the specs
            program.shown = cli.with_own_names
        file = Path(scratch, "outcome.json")
        program.variables["GARRISON_PYTHON_OUTCOME"] = str(file)
        program.variables.update(variables or {})
        try:
            passed = program.run(workers.answer)
            trained = workers.trained()
        finally:
            workers.close()
            code.accept_own_changes()
        return passed, program.text, trained, read_outcome(file) if file.exists() else None


def _check(task: Task) -> None:
    if not isinstance(task.model, sys.modules["torch"].nn.Module):
        raise GarrisonError(f"model: expected a torch.nn.Module, got {type(task.model).__name__}")
    refuse_sharded(task.model)
    check_optional_bool("keep_tuples", task.keep_tuples)
    if not any(weight.requires_grad for weight in task.model.parameters()):
        raise GarrisonError("model: has no parameters to train; unfreeze a layer")
    for name, needed in ("attack_client", "client"), ("target", "trigger"):
        if getattr(task, name) is not None and getattr(task, needed) is None:
            raise GarrisonError(f"{name}: needs {needed}= too; give both, or neither")
    for name in "loss", "trigger", "collate_fn", "client", "evaluate", *FURTHER_FUNCTIONS:
        given = getattr(task, name)
        if isinstance(given, type) or not (callable(given) or given is None):
            raise GarrisonError(f"{name}: expected a function or a callable object, got {given!r}")
    is_module = isinstance(task.model_fn, sys.modules["torch"].nn.Module)
    if task.model_fn is not None and (is_module or not callable(task.model_fn)):
        raise GarrisonError("model_fn: expected a function or a class that builds the model")
    if getattr(task.loss, "reduction", "mean") in ("sum", "none"):
        raise GarrisonError('loss: expected the mean over a batch; give it reduction="mean"')
