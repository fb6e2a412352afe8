"""Sets each file that was sent beside what each recipient got of it."""

import hashlib
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from services.commands.demo.exhibits import Exhibit, Exhibitor
from services.commands.demo.stories.story import READERS, SentFile, Story

SOURCES = "made-up-sources"
"""The folder that holds the files as they were sent."""
RECIPIENTS = {
    "reviewer": "The reviewer",
    "family-one": "Father A",
    "family-two": "Father B",
    "panel": "The Panel",
}
"""Each recipient's name on the page, by the name of their folder."""
_GAP = "[Withheld]"


@dataclass(frozen=True, slots=True)
class Share:
    """What one recipient got of one source: in a word or two, why, and the files."""

    recipient: str
    amount: str
    reason: str
    copies: tuple[Exhibit, ...] = ()


@dataclass(frozen=True, slots=True)
class Comparison:
    """One source, and every recipient's share of it."""

    sender: str
    source: Exhibit
    shares: tuple[Share, ...]


def compare_records(story: Story, exhibitor: Exhibitor) -> list[Comparison]:
    """Return a comparison for each of the agencies' records, in the order in which they came."""
    certified = {key: _list_certified(exhibitor.out / key) for key in RECIPIENTS}
    comparisons = []
    for document in story.documents:
        sent = story.sent_files[document]
        source = _save_source(sent, exhibitor)
        # An email's attachment has a copy of its own, whose certificate names the attachment.
        digests = {hashlib.sha256(part).hexdigest() for part in (sent.content, *source.attachments)}
        shares = []
        for key, recipient in RECIPIENTS.items():
            paths = [path for path, digest in certified[key].items() if digest in digests]
            if key == "panel":
                paths += _list_emailed_annexes(document, exhibitor.out)
            copies = tuple(map(exhibitor.open_copy, paths))
            amount, reason = _explain_share(story, document, READERS.get(key, "PANEL"), copies)
            shares.append(Share(recipient, amount, reason, copies))
        comparisons.append(Comparison(sent.sender, source, tuple(shares)))
    return comparisons


def compare_report(story: Story, exhibitor: Exhibitor) -> Comparison | None:
    """Return the reviewer's report beside its copies, if the story went that far."""
    if not story.published:
        return None
    sent = next(file for file in story.sent_files.values() if file.sender == "reviewer")
    published = exhibitor.open_copy(exhibitor.out / "public" / "review-1.pdf")
    shares = [Share("The public", "Redacted", "Anybody can download this file.", (published,))]
    for father, report in open_family_papers(story, "report", exhibitor).items():
        if report:
            reason = "He gets it before the public, and reads the names that were chosen for him."
            shares.append(Share(father, "Redacted", reason, (report,)))
        else:
            shares.append(Share(father, "Missing", "This run did not find his copy."))
    return Comparison(sent.sender, _save_source(sent, exhibitor), tuple(shares))


def open_family_papers(story: Story, kind: str, exhibitor: Exhibitor) -> dict[str, Exhibit | None]:
    """Return each father's "letter" or "report" by his name, or None if his folder lacks it."""
    opened: dict[str, Exhibit | None] = {}
    for key, audience in READERS.items():
        if not audience.startswith("FAMILY"):
            continue
        document = story.family_papers.get(audience, {}).get(kind)
        folder = exhibitor.out / key
        listed = _find_in_manifest(document, folder)
        opened[RECIPIENTS[key]] = exhibitor.open_copy(folder / listed["name"]) if listed else None
    return opened


def _find_in_manifest(document: str | None, folder: Path) -> dict[str, Any] | None:
    """Return what the manifest of a recipient's download says of a document's first file."""
    manifest = folder / "manifest.json"
    listed = json.loads(manifest.read_bytes())["files"] if manifest.exists() else []
    return next((file for file in listed if file["document"] == document), None)


def _list_emailed_annexes(document: str, out: Path) -> list[Path]:
    """Return a record's annexes in a pack that went by email, and so has no certificates.

    They are named by the record's reference, such as P-01, which begins the reviewer's title too.
    """
    listed = _find_in_manifest(document, out / "reviewer")
    if listed is None:
        return []
    reference = listed["title"].partition(" ")[0]
    return sorted((out / "panel").glob(f"{reference}-*.pdf"))


def _save_source(sent: SentFile, exhibitor: Exhibitor) -> Exhibit:
    path = exhibitor.out / SOURCES / sent.name
    path.write_bytes(sent.content)
    return exhibitor.open_source(path)


def _list_certified(folder: Path) -> dict[Path, str]:
    """Return the copies in a recipient's folder, each with the digest of its source."""
    digests = {}
    for path in sorted(folder.glob("*")):
        in_bundle = folder / "proofs" / f"{path.name}.json"
        in_pack = folder / f"{path.name}.certificate.json"
        for certificate in (in_bundle, in_pack):
            if certificate.exists():
                digests[path] = json.loads(certificate.read_bytes())["fields"]["source_sha256"]
    return digests


def _explain_share(
    story: Story, document: str, audience: str, copies: tuple[Exhibit, ...]
) -> tuple[str, str]:
    """Return how much of a record a recipient got, and why. The files decide, not the plan."""
    is_meant_for_them = (document, audience) not in story.not_given
    if not copies:
        if is_meant_for_them:
            return "Missing", "A copy was approved, but this run did not find it."
        return "Nothing", "No passage of this record was chosen for him."
    if not is_meant_for_them:
        return "Sent in error", "No passage was chosen for him, but he got a copy."
    return _explain_copies(copies, audience, is_unread=document in story.unread)


def _explain_copies(
    copies: tuple[Exhibit, ...], audience: str, *, is_unread: bool
) -> tuple[str, str]:
    if any(copy.fault for copy in copies):
        return "Could not be opened", "A copy arrived, but the demo could not open it."
    if is_unread:
        return "Withheld", "No machine could read this scan, so its page was withheld."
    if audience.startswith("FAMILY"):
        has_gaps = any(copy.holds(_GAP) for copy in copies)
        amount = "A part" if has_gaps else "Redacted"
        return amount, "He gets only the passages about his own contact with this service."
    if audience == "PANEL":
        return "Redacted", "It is an annex of the pack, with labels for names and the real dates."
    return "Redacted", "The reviewer gets labels for names, and the real dates of events."
