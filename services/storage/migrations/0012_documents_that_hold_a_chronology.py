"""Documents that hold a chronology."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0012"
down_revision = "0011"


def upgrade() -> None:
    op.create_table(
        "chronology_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("rows", sa.BigInteger(), nullable=False),
        sa.Column("flagged", sa.BigInteger(), nullable=False),
        sa.Column("confirmed", sa.Boolean(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_chronology_fact")),
    )
    with op.batch_alter_table("chronology_fact", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_chronology_fact_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("chronology_fact", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_chronology_fact_case"))

    op.drop_table("chronology_fact")
