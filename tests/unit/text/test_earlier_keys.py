"""Keys as releases up to 0.5.0 wrote them. In ``tests/upgrade`` that release writes a case."""

import json
from dataclasses import replace

import pytest

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading import serialising
from services.redaction.domain.recipients.policy import labelled
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.file_sentences import split_paragraph
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.domain.withholding.secret_records import Wording
from services.redaction.engine.withholding.retellings import Ranking, stem_sentences
from services.redaction.handlers.documents.labels import LABELS, open_labels, with_labels
from services.redaction.handlers.reading.destroyed_files import on_document_deleted
from tests.builders.redaction.case_table import table
from tests.builders.redaction.room import CASE, paragraphs

__all__ = ["table"]

STORED = {
    "@|paweł głowacki|": "Person 1",
    "@|pawel glowacki|": "Person 2",
    "@|ingrid sørensen|": "Person 3",
    "@|ta riq mah mood|": "Person 4",
    "@|tariq mahmood|": "Person 5",
    "@|łukasz nowak|": "Person 6",
    "@|lisa smith|": "Person 7",
    "@|र म|": "Person 8",
    "Place|łodz": "Place 1",
    "Place|lodz": "Place 2",
}


def store_earlier_labels(site) -> CaseRegister:
    """Give the case the labels of ``STORED``, in that release's format."""
    sealed = site.vault.seal_value(CASE, LABELS, json.dumps(STORED).encode())
    with site.units() as uow:
        uow.save(replace(uow.get(CaseRegister, CASE), sealed_labels=sealed))
        uow.commit()
    with site.units() as uow:
        return uow.get(CaseRegister, CASE)


def test_each_keeps_his_label_and_a_new_spelling_joins_the_only_one(table) -> None:
    """The labels are sealed and opened again after each name."""
    expected = {
        "Paweł Głowacki": "Person 1",
        "Pawel Glowacki": "Person 2",
        "Mr Głowacki": "Person 1",
        "Mr Glowacki": "Person 2",
        "Ingrid Sorensen": "Person 3",
        "Ta\u200briq Mah\u00admood": "Person 4",
        "Tariq Mahmood": "Person 5",
        "Ł. Nowak": "Person 6",
        "Lukasz Nowak": "Person 6",
        "L. Smith": "Person 7",
        "राम": "Person 8",
        "Işık Yıldız": "Person 9",
        "Isik Yildiz": "Person 9",
        "कमल": "Person 10",
        "कमला": "Person 11",
        "Łódź": "Place 1",
        "Lodz": "Place 2",
    }
    record, vault, given = store_earlier_labels(table.site), table.site.vault, {}
    for name, label in [*expected.items()] * 2:
        kind, labeller = label.split()[0], open_labels(record, vault)
        span = Span(0, len(name), Category(kind.lower()), kind, Reason.THIRD_PARTY, "proper", 0.9)
        given.setdefault(name, set()).add(labelled(name, [span], Register(), labeller)[0].label)
        record = with_labels(record, labeller, vault)
    assert given == {name: {label} for name, label in expected.items()}


def test_only_the_names_that_an_earlier_release_stored_keep_its_reading(table) -> None:
    """That holds after the labels are sealed again with a new name."""
    record, vault = store_earlier_labels(table.site), table.site.vault
    labeller = open_labels(record, vault)
    labeller.keep("@|owen tapley brook|", "Person 20")

    reopened = open_labels(with_labels(record, labeller, vault), vault)

    assert reopened.has_earlier_name(("lisa", "smith"))
    assert not reopened.has_earlier_name(("owen", "tapley", "brook"))


def test_a_wrong_childs_file_takes_its_earlier_spellings_with_it(table) -> None:
    """Only the names that the case still has stay in its sealed labels."""
    site = table.site
    store_earlier_labels(site)
    table.upload(wrong="The lodger is Mr Paweł Głowacki.", right="We met Mrs Ingrid Sorensen.")
    site.withdraw("wrong")
    withdrawal = site.event(
        "document.withdrawn", document="wrong", reason="wrong-child", person="p"
    )
    event = replace(withdrawal, type="document.deleted")
    site.do(on_document_deleted, event, vault=site.vault)
    with site.units() as uow:
        sealed = uow.get(CaseRegister, CASE).sealed_labels
    stored = site.vault.open_value(CASE, LABELS, sealed).decode()
    assert "sørensen" in stored
    assert "głowacki" not in stored


@pytest.mark.parametrize(
    ("is_earlier", "sentences"),
    [(True, ["Seen in Sept.", "2024 at home."]), (False, ["Seen in Sept. 2024 at home."])],
)
def test_a_stored_reading_keeps_the_sentences_of_its_release(is_earlier, sentences) -> None:
    """It does so when it is stored again, too."""
    stored = json.loads(serialising.to_bytes(paragraphs("Seen in Sept. 2024 at home.")))
    if is_earlier:
        del stored["sentences"]
    reading = serialising.from_bytes(json.dumps(stored).encode())
    reading = serialising.from_bytes(serialising.to_bytes(reading))
    ranges = split_paragraph(reading, 0, len(reading.text))
    assert [reading.text[start:end] for start, end in ranges] == sentences


def test_a_stored_ranking_of_retellings_goes_on_with_more_stems() -> None:
    """The earlier fold made one stem of these two names."""
    ranking = Ranking(Wording("कमल कमला"), counts=(5, 20, 1))
    ranking.add_file("item", stem_sentences("कमल कमला"), Covered(()))
    assert ranking.counts == [6, 22, 2, 1]
