"""Copies that wait for their document to be searched for a new register."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0022"
down_revision = "0021"


def upgrade() -> None:
    op.create_table(
        "copy_search",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("needed", sa.BigInteger(), nullable=False),
        sa.Column("done", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_copy_search")),
    )


def downgrade() -> None:
    op.drop_table("copy_search")
