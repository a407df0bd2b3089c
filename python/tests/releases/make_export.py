"""make_export.py FOLDER: run it with a release's package, to store an export with its record."""

import sys
import tempfile
from contextlib import chdir
from pathlib import Path

from garrison.torch import export

sys.path.append(str(Path(__file__).parents[1]))
from test_stored_exports import classifier

folder = Path(sys.argv[1]).absolute()
with tempfile.TemporaryDirectory() as scratch, chdir(scratch):
    export(classifier("tea"), folder / "export", labels=["no", "tea"])
