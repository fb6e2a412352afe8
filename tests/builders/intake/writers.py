"""People who write on a case, each at a page that they opened at some time."""

import html
import io
import re
from typing import Any

import docx

from services.intake.domain.documents.accepted import Document
from services.intake.review.handlers.papers.own_documents import present, sent_of
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.site import Browser, Site

_HIDDEN = re.compile(r'<input type="hidden" name="(\w+)" value="([^"]*)"')
_BOX = re.compile(r'<textarea[^>]* name="text"[^>]*>(.*?)</textarea>', re.DOTALL)
_OWN = {"Origin": "http://localhost", "Sec-Fetch-Site": "same-origin"}


class OpenPage:
    """A section or a letter as it was when somebody opened it."""

    def __init__(self, browser: Browser, path: str) -> None:
        self.browser, self.path = browser, path.partition("?")[0]
        self.source = browser.get(path).text
        self.hidden = dict(_HIDDEN.findall(self.source))
        self.text = html.unescape(_BOX.findall(self.source)[0])

    def press(self, text: str, **more: Any) -> Any:
        """Send the form as a browser without scripts does."""
        sent = {**self.hidden, "text": text, **more}
        return self.browser.client.post(self.path, data=sent, headers=_OWN)

    def type(self, text: str, *, answer_lost: bool = False) -> Any:
        """Send it as the script does."""
        headers = {**_OWN, "Accept": "application/json"}
        sent = {**self.hidden, "text": text}
        answer = self.browser.client.post(self.path, data=sent, headers=headers)
        if not answer_lost:
            self.hidden |= answer.json.get("fields", {})
        return answer


def said(answer: Any) -> str:
    """The words of a page."""
    return html.unescape(answer.text)


def logged(site: Site, kind: str) -> list[Any]:
    """The facts of the log's entries of one kind."""
    return [one.entry.facts for one in site.vault.entries if one.entry.kind == kind]


def standing(site: Site, case: str, purpose: str, audience: str = "") -> Document:
    """The one version that stands, once the worker has checked what was sent."""
    site.work()
    with site.units() as uow:
        (found,) = [one for one in present(sent_of(case, purpose, uow, audience)) if one.stands]
    assert found.document
    return found.document


def word_of(site: Site, document: Document) -> Any:
    """A document's original, opened as a Word file."""
    context = ObjectContext(document.case, document.id, document.version, "original")
    return docx.Document(io.BytesIO(site.vault.read(document.object, context, Actor("t", "test"))))
