"""Twins of a wrong child's file."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0034"
down_revision = "0033"


def upgrade() -> None:
    op.create_table(
        "closed_item",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("path", TEXT, nullable=False),
        sa.Column("sha256", TEXT, nullable=False),
        sa.Column("access", TEXT, nullable=False),
        sa.Column("was_submitted", sa.Boolean(), nullable=False),
        sa.Column("register_version", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_closed_item")),
    )
    with op.batch_alter_table("closed_item", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_closed_item_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_closed_item_document"), ["document"], unique=False)

    op.create_table(
        "wrong_file_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("sha256", TEXT, nullable=False),
        sa.Column("agency", TEXT, nullable=False),
        sa.Column("access", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_wrong_file_fact")),
    )
    with op.batch_alter_table("wrong_file_fact", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_wrong_file_fact_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("wrong_file_fact", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_wrong_file_fact_case"))

    op.drop_table("wrong_file_fact")
    with op.batch_alter_table("closed_item", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_closed_item_document"))
        batch_op.drop_index(batch_op.f("ix_closed_item_case"))

    op.drop_table("closed_item")
