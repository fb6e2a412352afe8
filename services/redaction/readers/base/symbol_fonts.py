"""The names of ``shared.office.symbol_fonts``, under which the readers of pages import them."""

from shared.office.symbol_fonts import TICKED, UNTICKED, as_shown, in_font, settled, signs_of

__all__ = ["TICKED", "UNTICKED", "as_shown", "in_font", "settled", "signs_of"]
