"""Answers that are awaited."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0036"
down_revision = "0035"


def upgrade() -> None:
    op.create_table(
        "awaited_answer",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("step", TEXT, nullable=False),
        sa.Column("about", TEXT, nullable=False),
        sa.Column("asked_by", TEXT, nullable=False),
        sa.Column("waits", sa.Boolean(), nullable=False),
        sa.Column("until", sa.DateTime(timezone=True), nullable=True),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_awaited_answer")),
    )
    with op.batch_alter_table("awaited_answer", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_awaited_answer_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("awaited_answer", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_awaited_answer_case"))

    op.drop_table("awaited_answer")
