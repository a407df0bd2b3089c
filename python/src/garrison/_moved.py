"""Resolves the names that private modules had up to release 0.3.0, which stored pickles contain."""

import sys
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from types import ModuleType

_PACKAGES = {
    "_bridge": "attack connection functions installation java jvm program rows rule served",
    "_flower": "replies wrappers",
    "_simulations": "code_hash examples objective options reports simulated_workers simulation",
    "_sites": "delta drill loop participant pipeline results round scores site stages task",
    "_sites.model": "description frozen hugging_face layout matching names",
    "_sites.network": (
        "answers call codecs dialler downloads identity invitation routes session vectors wire"
    ),
    "_sites.privacy": (
        "account accountant ledger noise private_loop torch_checks torch_gradients torch_learner"
    ),
    "_sites.storage": "approvals files home limits lock log",
}
MOVED = {
    f"garrison._{name}": f"garrison.{package}.{name}"
    for package, names in _PACKAGES.items()
    for name in names.split()
}


class MovedModules(MetaPathFinder, Loader):
    """Imports a module only when it is asked for, since some need optional libraries."""

    def find_spec(self, fullname: str, path: object, target: object = None) -> ModuleSpec | None:
        return ModuleSpec(fullname, self) if fullname in MOVED else None

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(MOVED[module.__name__])
