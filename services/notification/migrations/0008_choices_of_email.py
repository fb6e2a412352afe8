"""Choices of email."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0008"
down_revision = "0007"


def upgrade() -> None:
    op.create_table(
        "email_choice",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("wanted", sa.Boolean(), nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_email_choice")),
    )


def downgrade() -> None:
    op.drop_table("email_choice")
