"""Copies that are paused."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0034"
down_revision = "0033"


def upgrade() -> None:
    op.create_table(
        "pause_note",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("is_paused", sa.Boolean(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_pause_note")),
    )
    with op.batch_alter_table("pause_note", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_pause_note_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("pause_note", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_pause_note_case"))

    op.drop_table("pause_note")
