"""Holds on health records."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    op.create_table(
        "health_hold",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("since", sa.DateTime(timezone=True), nullable=False),
        sa.Column("open", sa.Boolean(), nullable=False),
        sa.Column("waiting", TEXT, nullable=False),
        sa.Column("harmful", TEXT, nullable=False),
        sa.Column("cleared", TEXT, nullable=False),
        sa.Column("cleared_until", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_health_hold")),
    )
    with op.batch_alter_table("health_hold", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_health_hold_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("health_hold", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_health_hold_case"))

    op.drop_table("health_hold")
