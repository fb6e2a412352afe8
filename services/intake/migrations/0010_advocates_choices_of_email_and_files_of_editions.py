"""Advocates choices of email and files of editions."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0010"
down_revision = "0009"


def upgrade() -> None:
    op.create_table(
        "advocate",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("relative", TEXT, nullable=False),
        sa.Column("membership", TEXT, nullable=False),
        sa.Column("chosen", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_advocate")),
        sa.UniqueConstraint("chosen", name=op.f("uq_advocate_chosen")),
    )
    with op.batch_alter_table("advocate", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_advocate_case"), ["case"], unique=False)

    op.create_table(
        "edition_file",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("sha256", TEXT, nullable=False),
        sa.Column("file_type", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition_file")),
    )
    op.create_table(
        "email_choice",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("wanted", sa.Boolean(), nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_email_choice")),
    )


def downgrade() -> None:
    op.drop_table("email_choice")
    op.drop_table("edition_file")
    with op.batch_alter_table("advocate", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_advocate_case"))

    op.drop_table("advocate")
