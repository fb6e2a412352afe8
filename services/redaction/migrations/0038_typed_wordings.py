"""The words that officers type in place of an author's."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    op.create_table(
        "rewording",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("item", TEXT, nullable=False),
        sa.Column("start", sa.BigInteger(), nullable=False),
        sa.Column("end", sa.BigInteger(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("has_detail", sa.Boolean(), nullable=False),
        sa.Column("typed_by", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_rewording")),
    )
    with op.batch_alter_table("rewording", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_rewording_document"), ["document"], unique=False)


def downgrade() -> None:
    op.drop_table("rewording")
