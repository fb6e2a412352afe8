"""Copies that are paused or closed."""

import sqlalchemy as sa
from alembic import op

revision = "0025"
down_revision = "0024"


def upgrade() -> None:
    with op.batch_alter_table("copy_search", schema=None) as batch_op:
        batch_op.add_column(sa.Column("paused", sa.BigInteger(), nullable=True))
        batch_op.add_column(sa.Column("resumed", sa.BigInteger(), nullable=True))
        batch_op.add_column(sa.Column("is_closed", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("copy_search", schema=None) as batch_op:
        batch_op.drop_column("is_closed")
        batch_op.drop_column("resumed")
        batch_op.drop_column("paused")
