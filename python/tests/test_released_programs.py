"""Each program in releases/COMMIT prints today what it prints under that release."""

import os
import subprocess
import sys

import pytest
from conftest import HOME
from release_trees import RELEASES, package

PROGRAMS = sorted(HOME.glob("python/tests/releases/*/*.py"))
# The latest release that has such a program
LATEST = max((program.parent.name for program in PROGRAMS), key=RELEASES.index)


@pytest.mark.quick(f"{LATEST}-*")
@pytest.mark.parametrize("program", PROGRAMS, ids=lambda file: f"{file.parent.name}-{file.stem}")
def test_a_program_prints_what_it_prints_under_its_release(program, tmp_path):
    def printed(**variables):
        command, environment = [sys.executable, program], os.environ | variables
        return subprocess.check_output(command, cwd=tmp_path, env=environment, text=True)

    assert printed() == printed(PYTHONPATH=str(package(program.parent.name))) != ""
