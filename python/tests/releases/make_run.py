"""make_run.py RELEASE FOLDER: run it with that release's package, to store a run of tensors."""

import os
import shutil
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

import numpy as np
from safetensors.numpy import save_file

from garrison import Site

sys.path.append(str(Path(__file__).resolve().parents[1]))
from fixed_token import fix_token

program, folder = Path(sys.argv[1], "bin/garrison").resolve(), Path(sys.argv[2]).resolve()
with socket.create_server(("127.0.0.1", 0)) as listener:
    address = f"127.0.0.1:{listener.getsockname()[1]}"
training = (
    f"train --sites fed --listen {address} --experiment tensors,file:initial.safetensors"
    " --step-timeout none --lr 1 --aggregator average --nb-workers 1 --worker-momentum 0.5"
    " --checkpoint-dir run --until-step 2"
)
with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    initial = {"w": np.zeros(3, "f4"), "frozen": np.ones(2, "f8"), "count": np.array(0)}
    marks = {"format": "pt", "garrison.state": '["frozen", "count"]'}
    save_file(initial, "initial.safetensors", marks)
    invitation = f"site invite only --federation fed --address {address}"
    subprocess.run([program, *invitation.split()], check=True)
    fix_token(Path("only.invite"), Path("fed"))
    with subprocess.Popen([program, *training.split()]):
        for round in Site("only.invite", "only", max_wait=600):
            round.send({name: tensor + 8 for name, tensor in round.tensors.items()}, 0.5)
    views = shutil.ignore_patterns("plots", "events.*", "report.html", "status.json", ".lock")
    shutil.copytree("run", folder / "run", ignore=views)
    shutil.copy("initial.safetensors", folder)
