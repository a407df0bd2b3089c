import os
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module

import numpy as np
import pytest
from conftest import HOME, finish
from safetensors.numpy import load_file, save_file

import garrison
from garrison import GarrisonError, Site
from garrison._bridge import installation
from garrison._errors import extra


def test_finds_a_clone_by_its_variable_or_a_link_on_the_path(monkeypatch, tmp_path):
    monkeypatch.setitem(sys.modules, "garrison_server", None)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("GARRISON_HOME", str(HOME))
    assert installation.home() == HOME.resolve()
    monkeypatch.setenv("GARRISON_HOME", str(tmp_path))
    with pytest.raises(GarrisonError, match="has no bin/launch"):
        installation.home()
    monkeypatch.delenv("GARRISON_HOME")
    with pytest.raises(GarrisonError, match="pip install"):
        installation.home()
    (tmp_path / "garrison").symlink_to(HOME / "bin/garrison")
    assert installation.home() == HOME.resolve()


def test_a_missing_extra_is_installed_by_this_python_and_needs_no_variable():
    with pytest.raises(ModuleNotFoundError) as missing, extra("torch"):
        import_module("no_such_library")
    words = shlex.split(str(missing.value).partition("run: ")[2])
    assert words[:4] == [sys.executable, "-m", "pip", "install"]
    installed, source = f"garrison[torch]=={garrison.__version__}", f"{HOME}/python[torch]"
    assert words[4:] in ([installed], [source])


# Packs TensorFlow, and from git builds the last commit too
@pytest.mark.long
@pytest.mark.timeout(1800)
@pytest.mark.parametrize("source", ["wheel", "git"])
def test_the_installed_command_serves_three_sites(source, federation, monkeypatch, tmp_path):
    federation.release = tmp_path / "environment"
    programs = federation.release / "bin"
    subprocess.run([sys.executable, "-m", "venv", federation.release], check=True)
    folders = "python", "python/server"
    packages = [f"git+file://localhost{HOME}#subdirectory={folder}" for folder in folders]
    if source == "wheel":
        build = [programs / "pip", "wheel", "-q", "--no-deps", *(HOME / name for name in folders)]
        subprocess.run(build, cwd=tmp_path, check=True)
        packages = sorted(tmp_path.glob("*.whl"))
        assert packages[0].stat().st_size < 10e6
    subprocess.run([programs / "pip", "install", "-q", "--no-compile", *packages], check=True)
    (programs / "mvn").symlink_to("/bin/false")
    monkeypatch.setenv("PATH", str(programs), prepend=os.pathsep)
    # The manual's commands name the packages by their folders in GARRISON_HOME
    (home,) = federation.release.glob("lib/*/site-packages/garrison_server")
    again = [programs / "pip", "install", "-q", f"{home}/python[rules]", home / "python/server"]
    subprocess.run(again, check=True)
    median = "import garrison; assert garrison.Rule('median', 3, 1)([[1], [2], [90]]) == 2"
    subprocess.run([programs / "python", "-I", "-c", median], check=True)

    def join(name, change):
        for round in Site(tmp_path / f"{name}.invite", tmp_path / name, max_wait=60):
            round.send({"w": round.tensors["w"] + change}, 0.5)

    save_file({"w": np.zeros(1, "f4")}, tmp_path / "initial.safetensors")
    where = f"--federation fed --address {federation.address}"
    finish(federation.garrison(f"site invite a b c {where}"))
    server = federation.listen(
        "--aggregator median --nb-workers 3 --f 1 --max-step 2 --export-dir out"
    )
    with ThreadPoolExecutor(3) as sites:
        list(sites.map(join, "abc", [1, 2, 90]))
    finish(server)
    assert load_file(tmp_path / "out/model.safetensors")["w"] == 4
