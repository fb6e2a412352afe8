"""Entries of children from duplicates."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    with op.batch_alter_table("register_note", schema=None) as batch_op:
        batch_op.add_column(sa.Column("handed_children", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("register_note", schema=None) as batch_op:
        batch_op.drop_column("handed_children")
