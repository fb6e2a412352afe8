"""Texts that partners sign leave as they are, so they are checked, not changed.

A decision (or the reasons of a dissent) goes to the Panel word for word. It must therefore hold
nothing that the Panel's copy of a document would lose: every detector reads it, and the verifier
looks for the register's values on its own. Anything found sends the text back with the places. A
second reader may pass what is only a doubt. A text that was cleared is checked again whenever the
register or the secrets change.
"""

import hashlib
import json
from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from services.redaction.domain.records import CaseRegister, CheckedText
from services.redaction.domain.spans import Detect
from services.redaction.domain.typed_text.passed_words import PassedWords
from services.redaction.domain.typed_text.signed_texts import (
    Finding,
    get_passed_words,
    make_finding,
    written,
)
from services.redaction.handlers.approving.typed_text.text_checker import (
    Prove,
    TextChecker,
    Texts,
    open_checker,
)
from services.redaction.handlers.rules.withholding.case_secrets import get_version
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from shared.contracts.envelope import Event, canonical
from shared.contracts.marks import HIDDEN_SINCE, MAX_MARKS, REGISTERED, WITHHELD, Mark
from shared.domain.copies.audience import Audience
from shared.domain.errors import Corrupt
from shared.domain.ids import new_id
from shared.domain.typed_text import SIGNED
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault

_CHECKER = Actor("redaction", "check-decision")
_PASSED = "passed-words"
_HIDES_MORE = frozenset({"secrets.changed", "names.changed"})
_READER = Audience.parse(SIGNED.audience)
_open_checker = partial(open_checker, is_in_pack=True)
"""A decision goes to the Panel in the pack, so it follows the pack's rule for dates."""


def on_decision_prepared(
    event: Event,
    uow: UnitOfWork,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    detect: Detect,
    prove: Prove,
) -> None:
    """Clear a text for signature, or say where it identifies somebody.

    Also for ``decision.passed``, whose marks are no longer held against these words.
    """
    body = event.body
    with units() as early:
        secrets = get_version(event.case, early)
        earlier = early.find(PassedWords, case=event.case)
        was_cleared = bool(early.count(CheckedText, id=body["decision"], version=body["version"]))
    checker = _open_checker(
        event.case, _READER, _CHECKER, units=units, vault=vault, detect=detect, prove=prove
    )
    text = CheckedText(
        id=body["decision"],
        case=event.case,
        version=body["version"],
        object=body["object"],
        content_hash=body["content_hash"],
        register_version=checker.record.version,
    )
    texts = _texts(text, vault)
    passed = _opened(earlier, vault)
    found = _find_words(checker, texts, passed, was_cleared=was_cleared)
    asked = body.get("marks", ())
    fresh = {one.setting for one in found if one.mark.passable and str(one.mark) in asked} - passed
    sealed = [vault.seal_value(text.case, _PASSED, one) for one in fresh]
    marks = checker.list_marks(texts, found, passed | fresh)
    for one in sealed:
        uow.add(PassedWords(new_id("pas"), text.case, body["person"], one))
    _keep(text, cleared=not marks, uow=uow)
    _answer(text, marks, uow, vault)
    newest = uow.get(CaseRegister, event.case).version
    if not marks and newest != text.register_version:
        # The register changed while this was checked, and its event may have gone by already.
        uow.emit(
            "register.changed", case=event.case, aggregate=event.case, body={"version": newest}
        )
    if not marks and get_version(event.case, uow) != secrets:
        announce_secrets(event.case, uow)


def check_again(
    event: Event,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    detect: Detect,
    prove: Prove,
) -> None:
    """Check cleared texts against a new register, secret or name, before a transaction begins.

    A text that holds something of them is blocked; one that does not stays cleared, in silence.
    """
    with units() as early:
        record = early.get(CaseRegister, event.case)
        stale = [
            text
            for text in early.find(CheckedText, case=event.case)
            if not text.is_blocked
            if text.register_version < record.version or event.type in _HIDES_MORE
        ]
        earlier = early.find(PassedWords, case=event.case)
    if not stale:
        return
    checker = _open_checker(
        event.case, _READER, _CHECKER, units=units, vault=vault, detect=detect, prove=prove
    )
    passed = _opened(earlier, vault)
    marks = {}
    for text in stale:
        texts = _texts(text, vault)
        # Names change with most decisions, so the whole check runs only if the text has one.
        if event.type == "names.changed" and not checker.list_non_secrets(texts):
            continue
        found = _find_words(checker, texts, passed, was_cleared=True)
        marks[text.id] = checker.list_marks(texts, found, passed)
    with units() as uow:
        for text in (text for text in stale if text.id in marks):
            checked = replace(text, register_version=record.version)
            _keep(checked, cleared=not marks[text.id], uow=uow)
            if marks[text.id]:
                _answer(checked, marks[text.id], uow, vault)
        uow.commit()


def _find_words(
    checker: TextChecker, texts: Texts, passed: Collection[bytes], *, was_cleared: bool
) -> list[Finding]:
    """Return what is marked in a text. Once it was cleared, partners may have signed it.

    Then only the register can call for new words and new signatures. What a second reader passed
    stays passed unless it has become a secret, and she can pass whatever else was hidden since.
    """
    found = checker.find_words(texts)
    if not was_cleared or not found:
        return found
    passed_words = {get_passed_words(setting) for setting in passed}
    non_secrets = checker.list_non_secrets(texts)
    text_of = dict(texts)
    remaining = []
    for finding in found:
        mark = finding.mark
        is_allowed = (
            finding.setting not in passed  # ``list_marks`` must know of those that are.
            and mark.category != REGISTERED
            and get_passed_words(finding.setting) in passed_words
            and (mark.field, mark.start, mark.end) in non_secrets
        )
        if is_allowed:
            continue
        if mark.category == WITHHELD:
            passable = replace(mark, category=HIDDEN_SINCE)
            remaining.append(make_finding(passable, text_of[mark.field]))
        else:
            remaining.append(finding)
    return remaining


def _answer(text: CheckedText, marks: Sequence[Mark], uow: UnitOfWork, vault: Vault) -> None:
    def emit(kind: str, **more: Any) -> None:
        body = {"decision": text.id, "version": text.version, **more}
        uow.emit(kind, case=text.case, aggregate=text.id, body=body)

    if marks:
        emit("decision.marked", marks=[str(one) for one in marks[:MAX_MARKS]])
        emit("decision.blocked", places=len(marks))
    else:
        emit("decision.cleared", content_hash=text.content_hash)
    _log(text, "decision.blocked" if marks else "decision.cleared", len(marks), vault)


def _keep(text: CheckedText, *, cleared: bool, uow: UnitOfWork) -> None:
    """Remember a text once it is cleared; an older version gives way, a newer one stays."""
    known = uow.find(CheckedText, id=text.id)
    if known and known[0].version > text.version:
        return
    was_cleared = bool(known) and known[0].version == text.version
    if not cleared and not was_cleared:
        uow.remove(CheckedText, text.id)
    elif known:
        uow.save(replace(text, revision=known[0].revision, is_blocked=not cleared))
    else:
        uow.add(text)


def _texts(text: CheckedText, vault: Vault) -> list[tuple[str, str]]:
    context = ObjectContext(text.case, text.id, text.version, "decision")
    content = vault.read(text.object, context, _CHECKER)
    if hashlib.sha256(content).hexdigest() != text.content_hash:
        raise Corrupt("decision-differs", "The text is not the one that was announced.")
    return list(written(_json(content)))


def _log(text: CheckedText, kind: str, places: int, vault: Vault) -> None:
    facts: dict[str, str | int] = {
        "content_hash": text.content_hash,
        "register": text.register_version,
        "places": places,
    }
    digest = hashlib.sha256(canonical(facts)).hexdigest()[:16]
    entry = f"{text.id}.{text.version}.checked.{digest}"
    vault.log(LogEntry(entry, kind.replace(".", "-"), text.case, facts))


def _opened(passed: Sequence[PassedWords], vault: Vault) -> set[bytes]:
    sealed = [one.sealed for one in passed]
    return set(vault.open_values(passed[0].case, _PASSED, sealed)) if passed else set()


def _json(content: bytes) -> Any:
    try:
        return json.loads(content)
    except (ValueError, RecursionError) as error:
        raise Corrupt("decision-differs", "The text is not in its form.") from error
