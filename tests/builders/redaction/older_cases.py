"""Cases as an earlier release left them."""

from contextlib import contextmanager
from dataclasses import replace

import pytest

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.withholding.secret_records import SecretSearch
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.earlier_data.conversions import convert_cases
from services.redaction.handlers.approving import approved_selections
from services.redaction.handlers.reading import readings
from services.redaction.handlers.rules.repeats import checked_pages
from services.redaction.handlers.rules.withholding import secret_files
from services.redaction.web import desk
from tests.builders.redaction.room import Room

ADDED = {
    CaseRegister: ("relatives", "copies_checked", "release"),
    Passage: ("shown_to",),
    PageCopy: ("stretches",),
    SecretSearch: ("origins",),
}


CONVERT = "redaction.convert-cases"


def mark_as_older(case, uow, **columns):
    """Store a case as one that waits to be converted, with these columns as they were then."""
    uow.save(replace(uow.get(CaseRegister, case), release=None, **columns))


def forget_namesakes(case, uow):
    """Store no hash, as releases up to 0.7.0 did for a file whose short names no stranger bore."""
    for findings in uow.find(FileFindings, case=case):
        uow.save(replace(findings, namesakes=None))


def convert(room):
    """Do what the timer does."""
    convert_cases(room.units, room.vault, room.clock)


def forget_new_columns(site):
    """Leave the rows as the migration finds them."""
    with site.units() as uow:
        for record in uow.find(ApprovedCopy):
            uow.remove(ApprovedCopy, record.id)
        for kind, names in ADDED.items():
            for row in uow.find(kind):
                uow.save(replace(row, **dict.fromkeys(names)))
        uow.commit()


@contextmanager
def approving_alone():
    """Let a program approve as up to release 0.7.0: with no officer's choice, and unfetched."""
    with pytest.MonkeyPatch.context() as old:
        old.setattr(approved_selections, "require_submitted", lambda *_: None)
        old.setattr(Room, "choose_passages", lambda *_: None)
        old.setattr(desk, "require_submitted", lambda *_: None)
        old.setattr(desk, "require_confirmed", lambda *_: None)
        old.setattr(desk, "is_read_as_copy", lambda *_, **__: False)
        yield


@contextmanager
def upgrade_after(site):
    """Work without today's rules, then start the new release; a second check changes nothing."""
    with pytest.MonkeyPatch.context() as old:
        old.setattr(checked_pages, "_find_broken", lambda *_, **__: [])
        old.setattr(secret_files.SecretFiles, "widen", lambda *given: given[-1])
        old.setattr(readings, "_replace_earlier", lambda *_: None)
        yield
    forget_new_columns(site)
    convert(site)
    opened_so_far = len(site.vault.openings)
    convert(site)
    assert len(site.vault.openings) == opened_so_far
