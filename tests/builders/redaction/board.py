"""Documents and their recipients on a case's board."""

from tests.builders.redaction.site import Site

MOTHER, COLLEAGUE = "FAMILY:Mother", "per-colleague"


def write(word: str) -> bytes:
    """A text that is no copy of one with another word."""
    return f"{word} Amelia {word} saw {word} Becky {word}.".encode()


def join(site: Site, person: str, role: str) -> None:
    """Give somebody a role on the case."""
    site.hear("person.access-changed", person=person, revision=1, active=True)
    site.hear(
        "membership.granted", membership=f"mem-{person}", person=person, role=role, agency="",
        audience="",
    )  # fmt: skip


def name(site: Site, document: str, reference: str, purpose: str) -> None:
    """Let intake tell what a document is."""
    site.hear(
        "document.named", document=document, reference=reference, purpose=purpose, audience=""
    )
