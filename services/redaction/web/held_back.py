"""Says to the case's staff why a file is held back."""

from shared.domain.file_types.refusals import refusal_message
from shared.domain.wrong_child import TWIN_REASONS, FileAccess

_FOR_TWINS = {
    TWIN_REASONS[FileAccess.CLOSED]: "It is about the wrong child, and is closed to everybody.",
    TWIN_REASONS[FileAccess.HELD]: (
        "An officer thinks that it is about the wrong child, or a file like it was withdrawn for "
        "that reason. "
        "The case's manager will close or release it."
    ),
}
WORDS_CLOSED = "Not shown, because the file is about the wrong child"
WORDS_HELD = "Not shown, because the file is held until the manager closes or releases it"
IN_PLACE_OF_WORDS = {
    TWIN_REASONS[FileAccess.CLOSED]: WORDS_CLOSED,
    TWIN_REASONS[FileAccess.HELD]: WORDS_HELD,
}
"""What a page says in place of a passage of a twin, by the ``reason`` of its file."""


def explain_held_back(reason: str) -> str | None:
    """Return why a file is held back, or None if the code is not known."""
    return _FOR_TWINS.get(reason) or refusal_message(reason)
