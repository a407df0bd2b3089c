"""Garrison from Python. The modules keras, torch and flower each need the extra of their name."""

from garrison._errors import GarrisonError, NotEnoughRows
from garrison._rule import Rule

__all__ = ["GarrisonError", "NotEnoughRows", "Rule"]
