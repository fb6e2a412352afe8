"""Copies that are open and should not be, judged from the decisions' rows without any text."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from services.storage.fsck import layout
from services.storage.fsck.books import Books, Class, groups
from services.storage.fsck.tables import Row

OPEN_COPY = frozenset({
    "item-of-no-edition", "item-of-another-audience", "item-not-proved",
    "item-of-withdrawn-document", "copy-of-withheld-file", "copy-shows-more-than-twin",
    "copy-shows-withdrawn-picture", "copy-not-searched",
})  # fmt: skip
"""The reasons which say that a recipient can open what they should not."""
_TO_THE_END = 2**31 - 1


def check_open_copies(books: Books) -> None:
    """No proved copy shows a file that is withheld, a withdrawn picture, or more than its twin.

    Such a finding is only waiting while an event of its case is, so the messages are checked first.
    A copy that was not searched for the newest register is only waiting while that search goes on.
    """
    items = {row["id"]: row for row in books.tables[layout.ITEM]}
    proved = [
        row
        for row in books.tables[layout.EDITION]
        if row["state"] == "proved" and row["item"] in items and row["case"] not in books.destroyed
    ]
    wrong = (
        *_find_withheld(books, proved, items),
        *_find_twins(books, proved),
        *_find_pictures(books, proved),
    )
    for row, reason in wrong:
        found = books.early if reason in OPEN_COPY else Class.WAITING
        books.of(found, "edition", row, reason, row["document"])
    searching = _list_cases_being_searched(books)
    for row in _find_unsearched(books, proved):
        found = books.early if row["case"] in searching else Class.UNEXPECTED
        books.of(found, "edition", row, "copy-not-searched", row["document"])
    pending = {one.case for one in books.findings if one.what == "event"}
    books.findings = [
        replace(one, found=Class.UNEXPECTED)
        if one.reason in OPEN_COPY and one.found is Class.WAITING and one.case not in pending
        else one
        for one in books.findings
    ]


def _list_cases_being_searched(books: Books) -> set[str]:
    """Return the cases with a request for a search that is neither handled nor a dead letter."""
    handled = {row["id"] for inbox in layout.INBOXES for row in books.tables[inbox]}
    given_up = {row["id"] for row in books.tables[layout.QUEUED] if row["died_at"]}
    ended = handled | given_up
    events = [row for outbox in layout.OUTBOXES for row in books.tables[outbox]]
    searches = [row for row in events if row["type"] in {"register.changed", "case.upgraded"}]
    return {row["case_id"] for row in searches if row["id"] not in ended}


def _find_unsearched(books: Books, proved: Sequence[Row]) -> Iterator[Row]:
    """Yield the copies whose document was last searched for an earlier register."""
    newest = {row["id"]: row["version"] for row in books.tables[layout.REGISTER]}
    searched_for = {
        row["id"]: row["register_version"]
        for row in books.tables[layout.SUBMISSION]
        if row["state"] in {"proposed", "submitted"}
    }
    for row in proved:
        version = searched_for.get(row["document"])
        # A destroyed source keeps its old version for good: there is nothing left to search.
        if version is None or f"{row['case']}-sources" in books.destroyed:
            continue
        if version < newest.get(row["case"], 0):
            yield row


def _find_withheld(
    books: Books, proved: Sequence[Row], items: Mapping[str, Row]
) -> Iterator[tuple[Row, str]]:
    current = {
        (row["id"], row["version"])
        for row in books.tables[layout.REVIEW]
        if row["state"] != "superseded"
    }
    passages = groups(
        (
            row
            for row in books.tables[layout.PASSAGE]
            if (row["document"], row["version"]) in current
        ),
        "case",
    )
    trees = groups(items.values(), "document", "version")
    excused = {
        (row["document"], row["audience"])
        for row in books.tables[layout.RISK_ANSWER]
        if row["kind"] == "secret-shown"
    }
    searched = {row["id"] for row in books.tables[layout.SECRET_SEARCH] if row["origins"]}

    def list_taken(passage: Row) -> list[Row]:
        tree = trees[passage["document"], passage["version"]]
        if passage["whole"]:
            return tree
        top = items[passage["item"]]["path"] + "."
        whole_file = passage["end"] - passage["start"] == _TO_THE_END
        return [one for one in tree if whole_file and f"{one['path']}.".startswith(top)]

    def get_hash(item: Row) -> str:
        return str(books.objects.get(item["object"], {}).get("sha256", item["id"]))

    for (case, audience), editions in groups(proved, "case", "audience").items():
        names = {audience, audience.partition(":")[0]}
        theirs = [one for one in passages[case] if names & set(json.loads(one["audiences"]))]
        chosen = [one for one in theirs if not one["repeat"] and not one["lost"]]
        withheld = {get_hash(item) for one in chosen for item in list_taken(one)}
        left_out = {
            item["id"]
            for one in theirs
            for item in list_taken(one)
            if one["whole"] or item["id"] == one["item"]
        }
        with_passages = {one["document"] for one in chosen}
        for row in editions:
            item = items[row["item"]]
            if item["id"] in left_out or (row["document"], audience) in excused:
                continue
            if get_hash(item) in withheld:
                yield row, "copy-of-withheld-file"
            elif (
                item["path"] != "0"
                and row["document"] in with_passages
                and item["id"] not in searched
            ):
                yield row, "copy-not-checked"


def _find_pictures(books: Books, proved: Sequence[Row]) -> Iterator[tuple[Row, str]]:
    shown = {row["id"]: row["pictures"] for row in books.tables[layout.SHOWN_PICTURES]}
    still_open = {(row["id"], row["audience"]) for row in proved}
    for row in proved:
        pictures = json.loads(shown.get(row["id"]) or "[]")
        if any((one, row["audience"]) not in still_open for one in pictures):
            yield row, "copy-shows-withdrawn-picture"


def _find_twins(books: Books, proved: Sequence[Row]) -> Iterator[tuple[Row, str]]:
    reviews = {row["id"]: row for row in books.tables[layout.SUBMISSION]}
    copies = groups((row for row in books.tables[layout.PAGE_COPY] if row["same"]), "item")
    marks = groups(books.tables[layout.PROPOSAL], "item")
    for item, editions in groups(proved, "item").items():
        twin, reasons = reviews[editions[0]["document"]], set()
        for copy in copies[item] if twin["state"] == "submitted" else ():
            source = reviews[copy["source_document"]]
            in_force = source["state"] in {"proposed", "submitted"}
            if (
                not in_force
                or twin is source
                or "partnership" in {twin["agency"], source["agency"]}
            ):
                continue
            later = [
                one
                for one in marks[copy["source_item"]]
                if one["decided_by"] and one["decided_at"] > twin["submitted_at"]
            ]
            if later and copy["stretches"] is None and not copy["identical"]:
                reasons.add("copy-not-checked")
            elif any(_is_shown(one, copy, marks[item]) for one in later):
                reasons.add("copy-shows-more-than-twin")
        yield from ((row, reason) for row in editions for reason in sorted(reasons))


def _is_shown(mark: Row, copy: Row, own: Sequence[Row]) -> bool:
    """Whether a mark of the source begins on the copy's page, where no mark of the copy is."""
    flat = [0, 0, _TO_THE_END] if copy["identical"] else json.loads(copy["stretches"])
    places = (
        here + mark["start"] - there
        for here, there, length in zip(flat[::3], flat[1::3], flat[2::3], strict=True)
        if there <= mark["start"] < there + length
    )
    return any(not any(one["start"] <= at < one["end"] for one in own) for at in places)
