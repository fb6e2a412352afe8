"""Twins of a wrong child's file."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0021"
down_revision = "0020"


def upgrade() -> None:
    op.create_table(
        "twin_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("path", TEXT, nullable=False),
        sa.Column("access", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_twin_fact")),
    )
    with op.batch_alter_table("twin_fact", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_twin_fact_document"), ["document"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("twin_fact", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_twin_fact_document"))

    op.drop_table("twin_fact")
