"""Handwritten pages, boxes that hide a person or a mark, and documents that were read again."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0017"
down_revision = "0016"


def upgrade() -> None:
    with op.batch_alter_table("item", schema=None) as batch_op:
        batch_op.add_column(sa.Column("handwritten_pages", TEXT, nullable=True))
        batch_op.add_column(sa.Column("sent_version", sa.BigInteger(), nullable=True))

    with op.batch_alter_table("region", schema=None) as batch_op:
        batch_op.add_column(sa.Column("entry", TEXT, nullable=True))
        batch_op.add_column(sa.Column("mark", TEXT, nullable=True))

    with op.batch_alter_table("review", schema=None) as batch_op:
        batch_op.add_column(sa.Column("sent_version", sa.BigInteger(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("review", schema=None) as batch_op:
        batch_op.drop_column("sent_version")

    with op.batch_alter_table("region", schema=None) as batch_op:
        batch_op.drop_column("mark")
        batch_op.drop_column("entry")

    with op.batch_alter_table("item", schema=None) as batch_op:
        batch_op.drop_column("sent_version")
        batch_op.drop_column("handwritten_pages")
