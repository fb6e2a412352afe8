"""Aids for tests of what a change does under the write lock, and of the copies that it leaves."""

import sqlite3
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from services.redaction.domain.records import Edition, EditionState
from services.redaction.handlers.rules.copies.live import list_changed_documents


def is_locked(case):
    """Return whether a writer would have to wait for redaction's database."""
    with closing(sqlite3.connect(case.exchange.database_file, timeout=0)) as connection:
        try:
            connection.execute("BEGIN IMMEDIATE")
        except sqlite3.OperationalError:
            return True
    return False


def run_elsewhere(work):
    """Run something to its end in another thread."""
    with ThreadPoolExecutor(1) as pool:
        pool.submit(work).result()


def list_open(case):
    """Return the documents that have a live copy."""
    with case.exchange.units() as uow:
        live = uow.find(Edition, case=case.id, state=(EditionState.APPROVED, EditionState.PROVED))
    return {case.find_name(edition.document) for edition in live}


def list_uncompared(case):
    """Return the documents with a copy that is yet to be compared with the case as it is."""
    with case.exchange.units() as uow:
        return set(map(case.find_name, list_changed_documents(case.id, None, uow)))
