"""A withheld passage holds for its case until it has ended, whatever becomes of its document.

Earlier releases withheld in the case only the passages of each document's last version. All other
passages are marked as ended, so that the upgrade withholds nothing new.
"""

from typing import Any

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    for table in ("passage", "lifted_passage"):
        op.add_column(table, sa.Column("ended", sa.Boolean(), nullable=True))
    op.add_column("secrets_version", sa.Column("hashed", sa.Boolean(), nullable=True))
    op.create_table(
        "sealed_passage",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("wording", sa.LargeBinary(), nullable=False),
        sa.Column("hashes", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_sealed_passage")),
    )
    op.create_index(op.f("ix_sealed_passage_case"), "sealed_passage", ["case"])
    op.create_table(
        "lift_request",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("asked_by", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_lift_request")),
    )
    op.create_index(op.f("ix_lift_request_case"), "lift_request", ["case"])
    _mark_ended()


def _read(table: str, *columns: str) -> list[Any]:
    query = sa.select(sa.table(table, *map(sa.column, columns))).distinct()
    return list(op.get_bind().execute(query))


def _list_current_versions() -> set[tuple[str, int]]:
    """Return each document with its last version, unless a correction has taken it over."""
    last_versions = dict(sorted(map(tuple, _read("item", "document", "version"))))
    reviews = _read("review", "id", "state", "replaces", "carried_from")
    taken_over = {
        review.replaces if review.carried_from is None else review.carried_from
        for review in reviews
        if review.id in last_versions
    }
    # A withdrawn document's passages held for the case even after a correction.
    taken_over -= {review.id for review in reviews if review.state == "withdrawn"}
    return {
        (document, version)
        for document, version in last_versions.items()
        if document not in taken_over
    }


def _mark_ended() -> None:
    current = _list_current_versions()
    passages = _read("passage", "id", "secret", "document", "version", "repeat")
    chosen = [row for row in passages if not row.repeat]
    in_force = {row.secret or row.id for row in _read("lifted_passage", "id", "secret")}
    in_force |= {row.secret or row.id for row in chosen if (row.document, row.version) in current}

    table = sa.table("passage", sa.column("id"), sa.column("ended", sa.Boolean()))
    for row in chosen:
        if (row.secret or row.id) not in in_force:
            op.execute(table.update().where(table.c.id == row.id).values(ended=True))


def downgrade() -> None:
    op.drop_table("lift_request")
    op.drop_table("sealed_passage")
    with op.batch_alter_table("secrets_version", schema=None) as batch_op:
        batch_op.drop_column("hashed")
    for table in ("lifted_passage", "passage"):
        with op.batch_alter_table(table, schema=None) as batch_op:
            batch_op.drop_column("ended")
