"""The tables of moved modules and moved names, which releases 0.2.0 to 0.6.0 had in one module."""

from shared.moved_modules import MODULES
from shared.moved_names import NAMES

__all__ = ["MODULES", "NAMES"]
