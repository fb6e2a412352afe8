"""The keyring's keys against the cases that the database knows."""

from collections.abc import Collection

from services.storage.fsck import layout
from services.storage.fsck.books import Books


def check_keys(books: Books, key_sets: Collection[str]) -> None:
    """Name each case that has keys and no row, as one has that was opened after a restored backup.

    No page can destroy such a case, and its keys still open any later backup. ``key_sets`` are
    those without a tombstone, listed before the tables were read. A new case has its key a moment
    before its row, so on a running site the finding is only waiting.

    The keys of a case's sources need no row of their own: destroying the case erases them too.
    """
    known = {row["id"] for row in books.tables[layout.CASE_KEY]}
    for case in sorted({key_set.removesuffix("-sources") for key_set in key_sets} - known):
        books.say(books.early, "keys", case, "keys-of-no-case", case)
