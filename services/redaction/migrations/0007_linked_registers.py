"""Linked registers."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    op.create_table(
        "linked_register",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("review", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.Column("entries", sa.BigInteger(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_linked_register")),
    )
    with op.batch_alter_table("linked_register", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_linked_register_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_linked_register_review"), ["review"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("linked_register", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_linked_register_review"))
        batch_op.drop_index(batch_op.f("ix_linked_register_case"))

    op.drop_table("linked_register")
