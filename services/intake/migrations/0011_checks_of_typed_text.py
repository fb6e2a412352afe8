"""Checks of typed text."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0011"
down_revision = "0010"


def upgrade() -> None:
    op.create_table(
        "text_check",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("record", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("text_object", TEXT, nullable=False),
        sa.Column("waiting", sa.Boolean(), nullable=False),
        sa.Column("marks", TEXT, nullable=False),
        sa.Column("passed", TEXT, nullable=False),
        sa.Column("register_version", sa.BigInteger(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_text_check")),
    )
    with op.batch_alter_table("text_check", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_text_check_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_text_check_record"), ["record"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("text_check", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_text_check_record"))
        batch_op.drop_index(batch_op.f("ix_text_check_case"))

    op.drop_table("text_check")
