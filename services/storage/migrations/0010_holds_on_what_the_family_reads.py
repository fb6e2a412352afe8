"""Holds on what the family reads."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    op.create_table(
        "family_hold",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("held", sa.Boolean(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_family_hold")),
    )


def downgrade() -> None:
    op.drop_table("family_hold")
