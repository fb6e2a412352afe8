"""Answers one form of the page "Check what can reopen"."""

import lxml.html
from werkzeug.datastructures import MultiDict

from tests.security.canary.site import Browser, describe_answer

PAGE = "/after-restore"


def confirm_section(who: Browser, place: str, *, unticked: str = "", only_ticked=False) -> None:
    """Untick the box with these words and save; unless ``only_ticked``, reopen the rest too."""
    (form,) = lxml.html.fromstring(who.read_page(PAGE)).xpath(f"//form[@action='{place}{PAGE}']")
    sent = [(field.name, field.value) for field in form.xpath(".//input[@type='hidden']")]
    for field in form.xpath(".//input[@value='reopen']"):
        is_unticked = unticked and unticked in field.label.text_content()
        if not is_unticked and (field.checked or not only_ticked):
            sent.append((field.name, "reopen"))
    answer = who.send("POST", place + PAGE, data=MultiDict(sent))
    assert answer.status_code == 303, describe_answer(answer)
