"""Release 0.5.0's page of paragraphs, on which a second reader decided a relative's copy."""

from functools import partial
from urllib.parse import urlencode

import lxml.html

from services.commands.demo.stories.client import NotNow, Player, wait_for


def decide_paragraphs(approver: Player, document: str, relative: str, shown: str) -> None:
    """Leave out all that the release asks about, but the sentences with the words ``shown``."""
    path = f"/redaction/documents/{document}/paragraphs?{urlencode({'audience': relative})}"
    wait_for("a relative's paragraphs", partial(_decide_page, approver, path, shown))


def _decide_page(approver: Player, path: str, shown: str) -> bool:
    """Send the first page that has a question. Return whether none is left."""
    page = approver.open_page(path)
    if 'id="paragraphs"' not in page:
        raise NotNow
    forms = lxml.html.fromstring(page).xpath("//form[@data-waiting]")
    if not forms:
        return True
    sent: dict[str, str | list[str]] = dict(forms[0].form_values())
    for paragraph in forms[0].xpath(".//*[@data-key][.//input[@value='out'][@checked]]"):
        [words] = paragraph.xpath(".//p[@id]")
        if shown in _read(words):
            start = words.get("id").removeprefix("words-")
            boxes = paragraph.xpath(".//input[@type='checkbox']")
            sent[f"p-{start}"] = "in"
            sent[f"part-{start}"] = [
                box.get("value") for box in boxes if shown not in _read(box.label)
            ]
    return "Every paragraph is decided" in approver.send_form(page, forms[0].action, sent)


def _read(element: lxml.html.HtmlElement) -> str:
    return " ".join(element.text_content().split())
