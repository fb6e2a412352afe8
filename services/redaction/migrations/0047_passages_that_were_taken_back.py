"""Passages that were taken back."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0047"
down_revision = "0046"


def upgrade() -> None:
    with op.batch_alter_table("left_out_sentences", schema=None) as batch_op:
        batch_op.add_column(sa.Column("taken_back_passages", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("left_out_sentences", schema=None) as batch_op:
        batch_op.drop_column("taken_back_passages")
