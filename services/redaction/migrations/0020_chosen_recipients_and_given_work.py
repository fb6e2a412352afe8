"""Chosen recipients and given work."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0020"
down_revision = "0019"


def upgrade() -> None:
    op.create_table(
        "assignment",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("officer", TEXT, nullable=False),
        sa.Column("second_reader", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_assignment")),
    )
    with op.batch_alter_table("assignment", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_assignment_case"), ["case"], unique=False)

    op.create_table(
        "recipient_choice",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("given", TEXT, nullable=False),
        sa.Column("not_given", TEXT, nullable=False),
        sa.Column("approved", TEXT, nullable=False),
        sa.Column("takes_defaults", sa.Boolean(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_recipient_choice")),
    )
    with op.batch_alter_table("recipient_choice", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_recipient_choice_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("recipient_choice", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_recipient_choice_case"))

    op.drop_table("recipient_choice")
    with op.batch_alter_table("assignment", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_assignment_case"))

    op.drop_table("assignment")
