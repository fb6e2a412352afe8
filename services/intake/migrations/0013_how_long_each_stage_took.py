"""How long each stage took."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    op.create_table(
        "timing",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("code", TEXT, nullable=False),
        sa.Column("agency", TEXT, nullable=False),
        sa.Column("result", TEXT, nullable=False),
        sa.Column("taken", sa.BigInteger(), nullable=False),
        sa.Column("allowed", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_timing")),
    )
    with op.batch_alter_table("timing", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_timing_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("timing", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_timing_case"))

    op.drop_table("timing")
