"""Sites for torchrun. `ddp_site.py FOLDER CASE...` joins the run in FOLDER/CASE for each case.

With any number of processes, a step has the same eight examples.
"""

import logging
import os
import shutil
import sys
from datetime import timedelta
from functools import partial
from pathlib import Path
from unittest.mock import patch

import torch
from joined_scripts import HELD_OUT, TRAIN, Lightning, Transformers
from torch import distributed
from torch.nn.parallel import DistributedDataParallel
from torch.utils.data import DataLoader, default_collate

import garrison
from garrison._sites import membership, ranks
from garrison.torch import set_tensors, train_privately

RELEASED = Path(__file__).with_name("releases") / "0532cd6c"


class Signal:
    """An event that the processes share without a collective."""

    def __init__(self, folder):
        self._store = distributed.FileStore(str(folder / "signal"), -1)

    def set(self):
        self._store.set("signal", "")

    def wait(self):
        self._store.wait(["signal"])


def trainer(kind, folder, count, dropout):
    if kind == "transformers":
        script = Transformers(folder, per_device_train_batch_size=8 // count, data_seed=0)
    else:
        script = Lightning(folder, devices=count, strategy="ddp" if count > 1 else "auto")
        script.data = DataLoader(TRAIN, 8 // count), DataLoader(HELD_OUT, 48)
        if count > 1:
            # Lightning's own sampler would shuffle
            sampler = torch.utils.data.DistributedSampler(TRAIN, shuffle=False)
            script.data = DataLoader(TRAIN, 8 // count, sampler=sampler), script.data[1]
    script.net.body[1].p = dropout
    return script


def loop(folder, rank, count, wraps=True, late_rank=None):
    net = trainer("transformers", folder, count, 0).net
    model = DistributedDataParallel(net) if count > 1 and wraps else net
    optimizer = torch.optim.SGD(model.parameters(), 0.1, 0.5)
    going_ahead = Signal(folder)

    @torch.no_grad()
    def evaluate(tensors):
        going_ahead.set()
        set_tensors(model, tensors)
        loss = model(**default_collate(HELD_OUT[rank::count]))["loss"] / count
        if count > 1:
            distributed.all_reduce(loss)
        return loss

    site = garrison.Site(folder / "invite", folder / "home", model, evaluate=evaluate)
    if rank == late_rank:
        going_ahead.wait()
    elif late_rank == 0:
        going_ahead.set()
    for round in site:
        set_tensors(model, round.tensors)
        for start in range(0, 48, 8):
            optimizer.zero_grad()
            model(**default_collate(TRAIN[start + rank : start + 8 : count]))["loss"].backward()
            optimizer.step()
        round.send(model)
    return net, site


def run(case, folder, rank=0, count=1):
    """The final weights and scores, or the error."""
    kind, _, variant = case.partition("-")
    try:
        if kind == "loop":
            net, site = loop(folder, rank, count, wraps=variant != "apart")
        else:
            progress = folder / f"home/{kind}-progress.pt"
            if variant == "released" and rank == 0 and progress.exists():
                shutil.copyfile(RELEASED / progress.name, progress)
            script = trainer(kind, folder, count, 0.3 if variant else 0)
            torch.manual_seed(rank)
            net, site = script.net, script.join(folder / "invite", folder / "home")
    except garrison.GarrisonError as error:
        return str(error)
    assert site.has_final_model
    return dict(net.state_dict()), site.scores


def first_alone(folder, rank, count):
    """Only the first process makes a site, as scripts for release 0.4.0 had to."""
    ranks._MEETING = 0
    return None if rank else run("loop", folder)


def without_grace():
    return patch("garrison._sites.membership._GRACE_SECONDS", 0)


def late(late_rank, folder, rank, count):
    """One process begins to iterate only after the other has gone ahead."""
    with without_grace():
        net, site = loop(folder, rank, count, late_rank=late_rank)
    return dict(net.state_dict()), site.scores


def without_gloo():
    """Makes every new group of Gloo fail."""
    return patch.dict(os.environ, GLOO_SOCKET_IFNAME="missing0")


def only_one_iterates(source, folder, rank, count):
    """All make the site, and the script passes the rounds on, as release 0.4.0 allowed."""
    seen = []
    with without_grace(), without_gloo():
        rounds = iter(garrison.Site(folder / "invite", folder / "home"))
        while True:
            round = next(rounds, None) if rank == source else None
            box = [round and round.tensors["w"].item()]
            distributed.broadcast_object_list(box, source)
            if box[0] is None:
                return seen
            seen += box
            if round:
                round.send(round.tensors)


def failures(folder, rank, count):
    """Returns the errors of sites that cannot begin."""
    site = partial(garrison.Site, folder / "invite", folder / "home")

    def error_of(call):
        try:
            call()
        except garrison.GarrisonError as error:
            return str(error)

    errors = {"home": error_of(lambda: site(answer_time=1))}
    with without_gloo():
        errors["stated"] = error_of(lambda: site(distributed=True))
        errors["detected"] = error_of(lambda: list(site()))
    errors["private"] = error_of(lambda: train_privately(site(), None, None, None))
    return errors


def impatient(folder, rank, count):
    """Waits for the server for longer than the script's own group would."""
    site = garrison.Site(folder / "invite", folder / "home", distributed=True)
    distributed.set_timeout(timedelta(seconds=0.1))
    steps = [round.step for round in site]
    distributed.set_timeout(timedelta(minutes=30))
    patience = site._ranks._group._get_backend(torch.device("cpu")).options._timeout
    return steps, site.tensors["w"].item(), patience.days


SPECIAL = {
    "alone": first_alone,
    "impatient": impatient,
    "failures": failures,
    **{f"late-{rank}": partial(late, rank) for rank in (0, 1)},
    **{f"only-{rank}": partial(only_one_iterates, rank) for rank in (0, 1)},
}

if __name__ == "__main__":
    folder, cases = Path(sys.argv[1]), sys.argv[2:]
    distributed.init_process_group("gloo")
    rank, count = distributed.get_rank(), distributed.get_world_size()
    for k, case in enumerate(cases):
        logging.getLogger("garrison").handlers = [logging.FileHandler(folder / case / "log")]
        # On a busy machine one rank may lag far behind. Cases shorten the waits that must expire.
        membership._GRACE_SECONDS = ranks._MEETING = 600
        result = SPECIAL.get(case, partial(run, case))(folder / case, rank, count)
        torch.save(result, folder / f"{k}-{rank}.pt")
    distributed.destroy_process_group()
