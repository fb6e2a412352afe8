"""The checker's look at records, emails to national bodies and the public page.

It reads tables, the mail server's messages and public addresses, with none of the writers' code.
"""

import email
import email.policy
import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

import requests

from services.storage.fsck.layout import LOG_LEAF, Table
from services.storage.fsck.tables import Tables
from shared.ports.vault import Vault

RECORD = Table("intake", "case_record", ("id", "case", "record_kind", "sealed", "holds"))
FACT = Table("intake", "clock_fact", ("id", "case", "kind"))
DISPATCH = Table("intake", "dispatch", ("id", "case", "notice", "body", "state"))
PUBLICATION = Table("intake", "publication", ("id", "number"))
RETENTION = Table("storage", "publication_fact", ("id",))
MAILBOXES = {body: f"{body}@bodies.example" for body in ("panel", "dfe", "ofsted", "nspcc")}

Findings = Iterator[tuple[str, str]]
"""``lost``, ``doubled`` or ``stuck``, and what."""


@dataclass(frozen=True, slots=True)
class TypedRecord:
    """A record as its writer typed it."""

    case: str
    kind: str
    values: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Published:
    """The hash of the edition that was published, and whether a takedown was acknowledged."""

    sha256: str
    taken_down: bool = False


@dataclass(frozen=True, slots=True)
class Email:
    """What a recipient gets. ``id`` is the Message-ID without brackets and host."""

    id: str
    to: str
    text: str
    files: tuple[tuple[str, bytes], ...]


def read_emails(received: Iterable[bytes]) -> Counter[Email]:
    """How often each came. SMTP cannot rule out a repeat: the same Message-ID, words and files."""
    return Counter(map(_parse_email, received))


def _parse_email(data: bytes) -> Email:
    message: Any = email.message_from_bytes(data, policy=email.policy.default)
    files = [(p.get_filename(), p.get_payload(decode=True)) for p in message.iter_attachments()]
    name = message["Message-ID"].strip().strip("<>").partition("@")[0]
    return Email(name, str(message["To"]), message.get_body().get_content(), tuple(files))


def check_records(typed: Mapping[str, TypedRecord], rows: Tables, vault: Vault) -> Findings:
    """Each acknowledged record holds, opens to what was typed and is logged; none has a twin."""
    kept = {row["id"]: row for row in rows(RECORD)}
    logged = count_logged_records(rows)
    for name, record in typed.items():
        if name not in kept or not kept[name]["holds"]:
            yield "lost", f"record {record.kind}"
            continue
        values = vault.open_value(record.case, "case-record", bytes(kept[name]["sealed"]))
        if not json.loads(values).items() >= record.values.items():
            yield "lost", f"record {record.kind} differs from what was typed"
        yield from _expect_once(logged[name], f"record {record.kind} on the log")
    written = {(one.case, one.kind) for one in typed.values()}
    for name, row in kept.items():
        if name not in typed and (row["case"], row["record_kind"]) in written:
            yield "doubled", f"record {row['record_kind']}"


def count_logged_records(rows: Tables) -> Counter[str]:
    """How often the log names each record."""
    return Counter(row["entry"] for row in rows(LOG_LEAF) if row["entry_kind"] == "record-added")


def check_mailed_packs(cases: Iterable[str], emails: Iterable[Email]) -> Findings:
    """The Panel's mailbox has one pack of each case, with the files that its manifest lists."""
    arrived = Counter[str]()
    for one in emails:
        files = dict(one.files)
        if "manifest.json" not in files or one.to != MAILBOXES["panel"]:
            continue
        manifest = json.loads(files["manifest.json"])
        arrived[manifest["case"]] += 1
        hashes = {n: sha256(data).hexdigest() for n, data in one.files if "manifest." not in n}
        if hashes != {name: file["sha256"] for name, file in manifest["files"].items()}:
            yield "lost", "pack differs from its manifest"
    for case in cases:
        yield from _expect_once(arrived.pop(case, 0), "pack in the Panel's mailbox")
    for _ in arrived:
        yield "doubled", "pack that nobody asked for"


def check_publication(
    case: str, review: Published, rows: Tables, emails: Iterable[Email], site: str
) -> Findings:
    """The public gets the approved bytes, or nothing after a takedown; everybody is told once."""
    numbers = [row["number"] for row in rows(PUBLICATION) if row["id"] == case]
    yield from _expect_once(len(numbers), "publication")
    for number in numbers:
        yield from _check_download(f"{site}/public/reviews/{number}/download", review)
    if case not in {row["id"] for row in rows(RETENTION)}:
        yield "stuck", "publication unknown to retention"
    facts = Counter(row["kind"] for row in rows(FACT) if row["case"] == case)
    yield from _expect_once(facts["lcspr-published"] + facts["republished"], "publication's fact")
    notices = {("published", "nspcc"): [review.sha256]}
    if review.taken_down:
        yield from _expect_once(facts["taken-down"], "publication's fact of the takedown")
        notices |= {("taken-down", body): [] for body in ("panel", "dfe", "nspcc")}
    dispatches = [row for row in rows(DISPATCH) if row["case"] == case]
    arrived = Counter(
        (one.id, one.to, *(sha256(data).hexdigest() for _, data in one.files)) for one in emails
    )
    for (notice, body), hashes in notices.items():
        what = f"publication's notice {notice} to {body}"
        made = [row for row in dispatches if (row["notice"], row["body"]) == (notice, body)]
        yield from _expect_once(len(made), what)
        for row in made:
            if row["state"] == "sent":
                yield from _expect_once(arrived[row["id"], MAILBOXES[body], *hashes], what)
            else:
                yield "stuck", what


def _check_download(address: str, review: Published) -> Findings:
    try:
        answer = requests.get(address, timeout=60)
    except requests.RequestException:
        yield "stuck", "publication does not answer"
        return
    if review.taken_down and answer.status_code != 404:
        yield "lost", "publication still served after its takedown"
    if not review.taken_down and sha256(answer.content).hexdigest() != review.sha256:
        yield "lost", "publication differs from what was approved"


def _expect_once(times: int, what: str) -> Findings:
    if times != 1:
        yield "doubled" if times else "lost", what
