"""Why documents are open again."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0021"
down_revision = "0020"


def upgrade() -> None:
    op.create_table(
        "reopening",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("reasons", TEXT, nullable=False),
        sa.Column("visited", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reopening")),
    )
    with op.batch_alter_table("reopening", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_reopening_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("reopening", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_reopening_case"))

    op.drop_table("reopening")
