"""Documents for a second reader, and what her page sends."""

import re

from services.redaction.domain.reading.model import Spot, SpotKind
from tests.builders.redaction.site import Browser

PLAIN = b"Amelia lives with Becky.\nAunt Carol came."
TELLING = b"Amelia is the youngest of four.\nThe Huddersfield Examiner wrote about it."
LETTER = (
    "Dear colleague, thank you for sending this child to our clinic in good time. Amelia came with "
    "her mother Becky and with Aunt Carol who said that she sleeps badly and eats very little. On "
    "examination she was pale and quiet. We took blood and will write again when the results are "
    "known. The school has noticed that she is often tired. We would be glad if the health visitor "
    "called on the family within the next two weeks and told us what she found there."
)
SPOTS = (
    Spot(1, 10.0, 100.0, 90.0, 150.0, SpotKind.SIGNATURE),
    Spot(2, 10.0, 100.0, 90.0, 150.0, SpotKind.LOGO),
)
PATH = "/documents/doc-1"
PAGE = f"{PATH}/approval"


def ticked(page: str) -> list[str]:
    """The recipients whose boxes are ticked."""
    return re.findall(r'name="audience"[^>]* value="([^"]+)"[^>]* checked', page)


def seen_on(page: str) -> str:
    """What the form says that the second reader was shown."""
    return re.findall(r'name="seen" value="(\w+)"', page)[0]


def send(who: Browser, path: str, action: str, status: int = 303, **form: object) -> str:
    """Press a button of the second reader's page."""
    page = f"{path}/approval"
    text = who.get(page)
    hidden = {"seen": seen_on(text), "shown": re.findall(r'name="shown" value="([^"]+)"', text)}
    return who.post(page, f"{path}/{action}", status, **hidden | form)
