"""Copies that are paused."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0046"
down_revision = "0045"


def upgrade() -> None:
    with op.batch_alter_table("approved_copy", schema=None) as batch_op:
        batch_op.add_column(sa.Column("pause", TEXT, nullable=True))

    with op.batch_alter_table("checked_text", schema=None) as batch_op:
        batch_op.add_column(sa.Column("is_blocked", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("checked_text", schema=None) as batch_op:
        batch_op.drop_column("is_blocked")

    with op.batch_alter_table("approved_copy", schema=None) as batch_op:
        batch_op.drop_column("pause")
