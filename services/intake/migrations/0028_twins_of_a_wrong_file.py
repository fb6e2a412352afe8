"""Twins of a wrong child's file."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0028"
down_revision = "0027"


def upgrade() -> None:
    op.create_table(
        "twin_note",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("path", TEXT, nullable=False),
        sa.Column("sha256", TEXT, nullable=False),
        sa.Column("access", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_twin_note")),
    )
    with op.batch_alter_table("twin_note", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_twin_note_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_twin_note_document"), ["document"], unique=False)

    op.create_table(
        "wrong_file",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("sha256", TEXT, nullable=False),
        sa.Column("agency", TEXT, nullable=False),
        sa.Column("access", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_wrong_file")),
    )
    with op.batch_alter_table("wrong_file", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_wrong_file_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("wrong_file", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_wrong_file_case"))

    op.drop_table("wrong_file")
    with op.batch_alter_table("twin_note", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_twin_note_document"))
        batch_op.drop_index(batch_op.f("ix_twin_note_case"))

    op.drop_table("twin_note")
