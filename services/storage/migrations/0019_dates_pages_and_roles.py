"""Each edition's place in the contents and the pages of its original, and each case's roles."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    op.create_table(
        "page_starts",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("edition", TEXT, nullable=False),
        sa.Column("done", sa.BigInteger(), nullable=False),
        sa.Column("starts", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_page_starts")),
    )
    with op.batch_alter_table("page_starts", schema=None) as batch_op:
        batch_op.create_index("ix_page_starts_edition", ["edition"], unique=False)
    op.create_table(
        "roles_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_roles_fact")),
    )
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.add_column(sa.Column("sealed_order", sa.LargeBinary(), nullable=True))
        batch_op.add_column(sa.Column("original_pages", sa.BigInteger(), nullable=True))
        batch_op.add_column(sa.Column("typeset", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.drop_column("typeset")
        batch_op.drop_column("original_pages")
        batch_op.drop_column("sealed_order")
    op.drop_table("roles_fact")
    op.drop_table("page_starts")
