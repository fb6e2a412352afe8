"""The passages that people chose for a relative."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0036"
down_revision = "0035"

# A requester's copy that is approved and not built yet must leave out what it was approved without.
_KEEP_OUT_OF_APPROVED_ANSWERS = """
    UPDATE passage SET for_request = TRUE
    WHERE reason = 'not-theirs' AND document IN (
        SELECT edition.document FROM edition
        JOIN requester ON requester."case" = edition."case"
            AND requester.audience = edition.audience
        WHERE edition.state = 'approved' AND requester.open
    )
"""


def upgrade() -> None:
    op.create_table(
        "selection",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("for_request", sa.Boolean(), nullable=False),
        sa.Column("state", TEXT, nullable=False),
        sa.Column("officers", TEXT, nullable=False),
        sa.Column("choices", TEXT, nullable=False),
        sa.Column("was_submitted", sa.Boolean(), nullable=False),
        sa.Column("changed_by", TEXT, nullable=False),
        sa.Column("choices_before", TEXT, nullable=True),
        sa.Column("confirmed", TEXT, nullable=False),
        sa.Column("sealed_note", sa.LargeBinary(), nullable=False),
        sa.Column("has_unasked", sa.Boolean(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_selection")),
    )
    with op.batch_alter_table("selection", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_selection_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_selection_document"), ["document"], unique=False)

    op.create_table(
        "left_out_sentences",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("hashes", sa.LargeBinary(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_left_out_sentences")),
    )
    with op.batch_alter_table("left_out_sentences", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_left_out_sentences_case_audience"), ["case", "audience"], unique=False
        )

    for table in ("passage", "lifted_passage"):
        with op.batch_alter_table(table, schema=None) as batch_op:
            batch_op.add_column(sa.Column("for_request", sa.Boolean(), nullable=True))
    op.execute(_KEEP_OUT_OF_APPROVED_ANSWERS)


def downgrade() -> None:
    for table in ("passage", "lifted_passage"):
        with op.batch_alter_table(table, schema=None) as batch_op:
            batch_op.drop_column("for_request")

    with op.batch_alter_table("left_out_sentences", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_left_out_sentences_case_audience"))
    op.drop_table("left_out_sentences")

    with op.batch_alter_table("selection", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_selection_document"))
        batch_op.drop_index(batch_op.f("ix_selection_case"))
    op.drop_table("selection")
