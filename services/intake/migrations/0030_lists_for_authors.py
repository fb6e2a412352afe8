"""The lists of words that the authors of papers are asked to change."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0030"
down_revision = "0029"


def upgrade() -> None:
    op.create_table(
        "author_list_note",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("sent_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_author_list_note")),
    )
    with op.batch_alter_table("author_list_note", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_author_list_note_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("author_list_note", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_author_list_note_case"))

    op.drop_table("author_list_note")
