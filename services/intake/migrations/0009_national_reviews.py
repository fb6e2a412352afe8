"""National reviews."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0009"
down_revision = "0008"


def upgrade() -> None:
    op.create_table(
        "linked_case",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("review", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_linked_case")),
        sa.UniqueConstraint("review", "case", name=op.f("uq_linked_case_review_case")),
    )
    with op.batch_alter_table("linked_case", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_linked_case_case"), ["case"], unique=False)

    op.create_table(
        "pool_reviewer",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("name", TEXT, nullable=False),
        sa.Column("expertise", TEXT, nullable=False),
        sa.Column("effective_from", sa.Date(), nullable=False),
        sa.Column("effective_until", sa.Date(), nullable=True),
        sa.Column("added_by", TEXT, nullable=False),
        sa.Column("added_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("removed_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_pool_reviewer")),
    )


def downgrade() -> None:
    op.drop_table("pool_reviewer")
    with op.batch_alter_table("linked_case", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_linked_case_case"))

    op.drop_table("linked_case")
