"""Opens the wordings that officers typed for a paper, and holds them to today's case.

One that a reader may no longer read is left aside. Her copy then has the offer in its place, so a
copy that was made with it closes.
"""

from services.redaction.domain.papers.days import name_key_day
from services.redaction.domain.papers.records import REWORDING, Rewording
from services.redaction.domain.records import Item
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.engine.copies.kept_values import select_hidden
from services.redaction.handlers.rules.case_rules import CaseRules
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault


def open_typed(item: Item, uow: UnitOfWork, vault: Vault) -> dict[Rewording, str]:
    """Return each stored wording of a file with its words, in the order of their places."""
    stored = uow.find(Rewording, document=item.document, item=item.id, order_by="start")
    if not stored:
        return {}
    opened = vault.open_values(item.case, REWORDING, [wording.sealed for wording in stored])
    return {wording: words.decode() for wording, words in zip(stored, opened, strict=True)}


def list_readable_wordings(
    item: Item, audience: Audience, register: Register, units: UnitOfWorkFactory, vault: Vault
) -> list[Replacement]:
    """Return the typed wordings of a file that an audience may read, each with its place."""
    with units() as uow:
        typed = open_typed(item, uow, vault)
    rules = CaseRules(item.case, units, vault, register)
    refused = {words for words in set(typed.values()) if explain_refusal(words, audience, rules)}
    return [
        Replacement(wording.start, wording.end, words)
        for wording, words in typed.items()
        if words not in refused
    ]


def explain_refusal(words: str, audience: Audience, rules: CaseRules) -> str:
    """Return what some words hold that an audience must not read, or nothing."""
    if day := name_key_day(words, rules.register):
        return f"the date of {day}"
    if select_hidden({words}, rules.register, audience):
        return "a name or a detail that is on the register"
    if any(is_certain for _, _, is_certain in rules.find_words(words, audience)):
        return "words that are hidden elsewhere in this case"
    if any(place.certain for _, place in rules.find_passages(words, audience)):
        return "words of a withheld passage"
    return ""
