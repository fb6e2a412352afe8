"""Answers that carry to copies of their passage, and the pages shown to second readers."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0022"
down_revision = "0021"


def upgrade() -> None:
    op.create_table(
        "passage_answer",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("passage", TEXT, nullable=False),
        sa.Column("answer", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_passage_answer")),
    )
    with op.batch_alter_table("passage_answer", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_passage_answer_case_passage"), ["case", "passage"], unique=False
        )

    op.create_table(
        "second_view",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("page", sa.BigInteger(), nullable=False),
        sa.Column("start", sa.BigInteger(), nullable=False),
        sa.Column("end", sa.BigInteger(), nullable=False),
        sa.Column("decisions", TEXT, nullable=False),
        sa.Column("seen_by", TEXT, nullable=False),
        sa.Column("seen_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_second_view")),
    )
    with op.batch_alter_table("second_view", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_second_view_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_second_view_item"), ["item"], unique=False)

    with op.batch_alter_table("risk_answer", schema=None) as batch_op:
        batch_op.add_column(sa.Column("passages", TEXT, nullable=True))
        batch_op.add_column(sa.Column("carried_from", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("risk_answer", schema=None) as batch_op:
        batch_op.drop_column("carried_from")
        batch_op.drop_column("passages")

    with op.batch_alter_table("second_view", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_second_view_item"))
        batch_op.drop_index(batch_op.f("ix_second_view_case"))

    op.drop_table("second_view")
    with op.batch_alter_table("passage_answer", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_passage_answer_case_passage"))

    op.drop_table("passage_answer")
