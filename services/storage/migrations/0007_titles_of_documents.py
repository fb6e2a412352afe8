"""Titles of documents."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    op.create_table(
        "document_title",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("reference", TEXT, nullable=False),
        sa.Column("purpose", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_title")),
    )
    with op.batch_alter_table("document_title", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_document_title_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("document_title", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_document_title_case"))

    op.drop_table("document_title")
