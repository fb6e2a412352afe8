"""Withheld passages."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    op.create_table(
        "passage",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("start", sa.BigInteger(), nullable=False),
        sa.Column("end", sa.BigInteger(), nullable=False),
        sa.Column("whole", sa.Boolean(), nullable=False),
        sa.Column("audiences", TEXT, nullable=False),
        sa.Column("reason", TEXT, nullable=False),
        sa.Column("withheld_by", TEXT, nullable=False),
        sa.Column("withheld_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("at_approval", sa.Boolean(), nullable=False),
        sa.Column("lost", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_passage")),
    )
    with op.batch_alter_table("passage", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_passage_document_version"), ["document", "version"], unique=False
        )


def downgrade() -> None:
    with op.batch_alter_table("passage", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_passage_document_version"))

    op.drop_table("passage")
