"""Why something was opened, as pages say it. The log keeps the codes."""

from types import MappingProxyType

WITH_NAMES = "read-with-names"
REDACTED_COPY = "read-redacted-copy"
PUBLIC_READ = "public-read"
CHECK_PAUSED = "check-paused-copy"

_WORDS = MappingProxyType(
    {
        WITH_NAMES: "read it with names",
        REDACTED_COPY: "read a redacted copy",
        CHECK_PAUSED: "decide about a paused copy",
        "release-read": "read what was shared with them",
        "review": "redact it or check the redaction",
        "fact-check": "check the facts in a redacted copy",
        "approve": "approve it",
        "register": "work on the register",
        "register-change": "change the register",
        "contact-changed": "change contact details",
        "build-edition": "make a redacted copy",
        "read": "find its text",
        "index": "make a redacted copy searchable",
        "check-title": "check a title",
        "list-title": "list a redacted copy by its title",
        "merge-chronology": "merge the chronology",
        "check-chronology": "check how its chronology was read",
        "export": "have it exported",
        "accept": "accept it",
        "assemble-pack": "put the pack together",
        "preview-publication": "see what the public will get",
        "publish": "publish it",
        "answer-request": "answer a request for information",
        "see-recipient": "see whom an email is for",
        "whole-record": "put it in the whole record for an inspector",
    }
)


def purpose_called(purpose: str) -> str:
    """What follows "to": ``read it with names``. Any other code is shown without its hyphens."""
    return _WORDS.get(purpose) or purpose.replace("-", " ")
