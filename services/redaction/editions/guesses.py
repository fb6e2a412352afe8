"""Notes that stand in an edition's text for words that it cannot vouch for."""

from services.redaction.domain.guesses import HANDWRITING, UNCLEAR, find_note, replace_guesses

__all__ = ["HANDWRITING", "PARTLY_HIDDEN", "UNCLEAR", "find_note", "replace_guesses"]

PARTLY_HIDDEN = "[partly hidden]"
