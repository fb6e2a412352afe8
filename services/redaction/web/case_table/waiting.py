"""Says whether the board's main button leads to the table, without loading the case's terms.

It looks at the rows of a few records, where a row is likeliest to wait. So it can miss one, until
that row's record is the person's next. The board links to the table either way.
"""

from collections.abc import Iterator, Sequence

from services.redaction.domain.case_table.hidden_words import RowName
from services.redaction.domain.case_table.rows import Row, RowState
from services.redaction.domain.records import UNDER_REVIEW, Item, Review
from services.redaction.handlers.approving.board.listing import Board
from services.redaction.handlers.approving.needless_marks import list_record_recipients
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.rules.case_table.word_rules import WordRules, load_word_rules
from services.redaction.web.case_table.contents import Table, glance_at_table
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action, Target
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import identity, may

_MOST_RECORDS = 3


def waits_for_me(table: Table, row: Row, *, decides: bool, confirms: bool) -> bool:
    """Return whether the present person has to decide a row, or to confirm a colleague's."""
    if decides and table.waits_for_officer(row):
        return True
    may_confirm = confirms and identity().actor not in row.authors
    return may_confirm and table.waits_for_second_reader(row)


def has_rows_waiting(desk: Desk, case: str, board: Board, next_document: str | None) -> bool:
    """Return whether the present person should go to the table before the agencies' records."""
    target = Target(case=case)
    decides, confirms = may(Action.REDACTION_DECIDE, target), may(Action.REDACTION_APPROVE, target)
    if not board.rows:
        return False
    with desk.units() as uow:
        rules = load_word_rules(case, uow, desk.vault)
        first = _list_disputed(rules, uow) if decides else set()
        ranked = _rank_documents(board, first, next_document, decides=decides)
        recipients = list_record_recipients(ranked, CaseRecipients(case, uow))
    wanted_records = [review.id for review in ranked if recipients.get(review.id)]

    confirmed = _list_confirmed_rows(rules)
    for document in wanted_records[:_MOST_RECORDS]:
        table = glance_at_table(desk, case, document, recipients)
        for row in _drop_settled_elsewhere(table.rows, rules, confirmed):
            if waits_for_me(table, row, decides=decides, confirms=confirms):
                return True
    return False


def _rank_documents(
    board: Board, disputed: set[str], next_document: str | None, *, decides: bool
) -> list[Review]:
    """Put first the person's next document, and then those with the most marks for her."""
    ranks = {}
    for row in board.rows:
        if row.work.review.state in UNDER_REVIEW:
            undecided = row.progress.marks - row.progress.decided
            marks = undecided if decides else row.progress.decided
            ranks[row.work.review] = (row.id == next_document, row.id in disputed, marks)
    return sorted(ranks, key=ranks.__getitem__, reverse=True)


def _list_disputed(rules: WordRules, uow: UnitOfWork) -> set[str]:
    """Return the documents with words of which a second reader's last answer is to disagree."""
    disputed = set()
    for term, answer in rules.decisions.said.items():
        decision = rules.decisions.made.get(term)
        is_decided_since = decision is not None and decision.decided_at > answer.said_at
        if not answer.agreed and not is_decided_since:
            disputed.add(term)
    item_ids = [
        item_id
        for item_id, stored in rules.stored.items()
        if any(words.term in disputed for words in stored)
    ]
    return {document for (document,) in uow.tally(Item, ("document",), id=item_ids)}


def _list_confirmed_rows(rules: WordRules) -> set[RowName]:
    return {
        words.name_row(rules.labeller)
        for stored in rules.stored.values()
        for words in stored
        if words.term in rules.decisions.said
    }


def _drop_settled_elsewhere(
    rows: Sequence[Row], rules: WordRules, confirmed: set[RowName]
) -> Iterator[Row]:
    """Leave out a row that seems to wait only because its decided forms are in other documents."""
    for row in rows:
        name = (row.key.name, row.key.doubt)
        is_settled = name in (rules.rows if row.state is RowState.OPEN else confirmed)
        if row.made or row.confirmation or not is_settled:
            yield row
