"""make_client_state.py FOLDER: run it with a release's package, to store a site's client."""

import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from grpc import StatusCode

from garrison import GarrisonError

sys.path.append(str(Path(__file__).parents[1]))
from mock_server import MockServer
from test_stored_simulations import join_as_client

with tempfile.TemporaryDirectory() as scratch:
    server = MockServer(Path(scratch))
    with suppress(GarrisonError):
        join_as_client(server, [{}, 0, 1, 2, StatusCode.ABORTED])
    server.grpc.stop(0).wait()
    shutil.copy(server.home / "client-state.safetensors", sys.argv[1])
