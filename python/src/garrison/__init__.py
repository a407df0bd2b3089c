"""Garrison from Python. A module with the name of a library needs the extra of that name."""

import os
import sys
from typing import TYPE_CHECKING

from garrison._bridge.adversary_view import AdversaryView
from garrison._bridge.attack import Attack
from garrison._bridge.notes import exclude, note
from garrison._bridge.rule import PreAggregator, Rule
from garrison._bridge.server_view import ServerView, TrustedExamples
from garrison._bridge.tensor_parts import takes_tensors
from garrison._errors import Diverged, GarrisonError, NotEnoughRows, extra
from garrison._moved import MovedModules
from garrison._place import rehearsal_folder as _rehearsal_folder
from garrison._place import site_count, site_number
from garrison._rehearsal.events import relay_warnings as _relay_warnings
from garrison._simulations.comparison import Comparison, compare
from garrison._simulations.leaderboard import leaderboard
from garrison._simulations.outcome import Outcome
from garrison._simulations.reports import Advice, PersonalModel, RedTeam, Simulation
from garrison._simulations.simulation import advise, redteam, simulate
from garrison._vote import Vote, vote

__version__ = "0.11.0"

__all__ = [
    "AdversaryView",
    "Advice",
    "Attack",
    "Comparison",
    "Diverged",
    "GarrisonError",
    "NotEnoughRows",
    "Outcome",
    "PersonalModel",
    "PreAggregator",
    "RedTeam",
    "Round",
    "Rule",
    "ServerView",
    "Simulation",
    "Site",
    "TrustedExamples",
    "Vote",
    "advise",
    "compare",
    "exclude",
    "leaderboard",
    "note",
    "redteam",
    "simulate",
    "site_count",
    "site_number",
    "takes_tensors",
    "vote",
]

sys.meta_path.append(MovedModules())
if _folder := _rehearsal_folder():
    _relay_warnings(_folder)

if TYPE_CHECKING:
    from garrison._sites.site import Round, Site
else:

    def __getattr__(name: str) -> type:
        """Imports gRPC only for those who use it."""
        if name not in ("Round", "Site"):
            raise AttributeError(f"module 'garrison' has no attribute {name!r}")
        # gRPC would print a line for each fork of a data loader, and for each failed handshake
        os.environ.setdefault("GRPC_VERBOSITY", "ERROR")
        # Or its threads would start again in a loader's forked workers, and use the site's socket
        os.environ.setdefault("GRPC_ENABLE_FORK_SUPPORT", "0")
        with extra("site"):
            from garrison._sites import site
        return getattr(site, name)
