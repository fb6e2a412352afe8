"""Whether anybody is to get a redacted copy of a document.

Documents that are there have no note, so they count as needed until their recipients change.
"""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0033"
down_revision = "0032"


def upgrade() -> None:
    op.create_table(
        "need_note",
        sa.Column("id", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("needed", sa.Boolean(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_need_note")),
    )
    with op.batch_alter_table("need_note", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_need_note_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("need_note", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_need_note_case"))

    op.drop_table("need_note")
