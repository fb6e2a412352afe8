"""Cases that could not be converted."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    op.create_table(
        "conversion_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("has_failed", sa.Boolean(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_conversion_fact")),
    )


def downgrade() -> None:
    op.drop_table("conversion_fact")
