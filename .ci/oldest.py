"""oldest.py EXTRA...: prints the package's own requirements and these extras', each at its lower bound."""

import re
import sys
import tomllib
from pathlib import Path

PROJECT = tomllib.loads((Path(__file__).parents[1] / "python/pyproject.toml").read_text())[
    "project"
]

for listed in (
    PROJECT["dependencies"],
    *(PROJECT["optional-dependencies"][extra] for extra in sys.argv[1:]),
):
    for requirement in listed:
        if bound := re.match(r"([\w-]+)>=([\d.]+)", requirement):
            print(f"{bound[1]}=={bound[2]}")
        elif not requirement.startswith("garrison["):
            sys.exit(f"{requirement}: give it a lower bound")
