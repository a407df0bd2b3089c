"""make_site.py FOLDER: run it with a release's package, to store what its sites and users save."""

import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

import torch
from grpc import StatusCode

from garrison import GarrisonError
from garrison._sites.privacy.account import parse_budget
from garrison._sites.privacy.ledger import open_ledger, set_budget
from garrison._sites.storage.home import Home
from garrison.torch import save

sys.path.append(str(Path(__file__).parents[1]))
from mock_server import MockServer
from trainers import LightningScript, TransformersScript, join_scripted

folder = Path(sys.argv[1])
folder.mkdir(exist_ok=True)
model = torch.nn.ParameterDict({"w": torch.tensor([1.0, 2.0])})
save(model, folder / "initial.safetensors", labels=["no", "yes"])

with tempfile.TemporaryDirectory() as scratch:
    home = Home(Path(scratch, "budgeted"), "0" * 16)
    set_budget(home, parse_budget("epsilon:3,delta:1e-5,rows:600,unit:patient"))
    with open_ledger(home.path) as ledger:
        ledger.charge(0.05, 1.75, 100)
    shutil.copy(home.path / "privacy.json", folder)

    server = MockServer(Path(scratch))
    for script in TransformersScript, LightningScript:
        # The server breaks off after four rounds
        with suppress(GarrisonError):
            calls = [{}, *range(4), StatusCode.ABORTED]
            join_scripted(server, script(Path(scratch), adam=True), calls)
    server.grpc.stop(0).wait()
    for library in "transformers", "lightning":
        shutil.copy(server.home / f"{library}-progress.pt", folder)
