"""Passages that readers mark, and the questions that they ask about them."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    op.create_table(
        "marked_passage",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("release", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("page", sa.BigInteger(), nullable=False),
        sa.Column("first", sa.BigInteger(), nullable=False),
        sa.Column("length", sa.BigInteger(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("saved_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_marked_passage")),
    )
    op.create_index(op.f("ix_marked_passage_release"), "marked_passage", ["release"])
    op.create_table(
        "question_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("passage", TEXT, nullable=False),
        sa.Column("question", TEXT, nullable=False),
        sa.Column("answer", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_question_fact")),
    )
    op.create_index(op.f("ix_question_fact_case"), "question_fact", ["case"])


def downgrade() -> None:
    op.drop_table("question_fact")
    op.drop_table("marked_passage")
