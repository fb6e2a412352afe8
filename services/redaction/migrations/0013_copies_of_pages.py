"""Copies of pages."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    op.create_table(
        "page_copy",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("page", sa.BigInteger(), nullable=False),
        sa.Column("source_document", TEXT, nullable=False),
        sa.Column("source_version", sa.BigInteger(), nullable=False),
        sa.Column("source_item", TEXT, nullable=False),
        sa.Column("source_pages", TEXT, nullable=False),
        sa.Column("identical", sa.Boolean(), nullable=False),
        sa.Column("same", sa.Boolean(), nullable=False),
        sa.Column("runs", TEXT, nullable=False),
        sa.Column("differences", TEXT, nullable=False),
        sa.Column("checked_by", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_page_copy")),
    )
    with op.batch_alter_table("page_copy", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_page_copy_document"), ["document"], unique=False)
        batch_op.create_index(
            batch_op.f("ix_page_copy_source_document"), ["source_document"], unique=False
        )

    with op.batch_alter_table("item_print", schema=None) as batch_op:
        batch_op.add_column(sa.Column("digest", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("item_print", schema=None) as batch_op:
        batch_op.drop_column("digest")

    with op.batch_alter_table("page_copy", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_page_copy_source_document"))
        batch_op.drop_index(batch_op.f("ix_page_copy_document"))

    op.drop_table("page_copy")
