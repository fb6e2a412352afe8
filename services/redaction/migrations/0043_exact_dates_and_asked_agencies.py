"""Exact dates and asked agencies."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    op.create_table(
        "asked_agencies",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_asked_agencies")),
    )
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("exact_dates", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("exact_dates")

    op.drop_table("asked_agencies")
