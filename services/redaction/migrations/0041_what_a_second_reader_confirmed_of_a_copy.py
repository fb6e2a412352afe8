"""What a second reader confirmed of a copy."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    op.create_table(
        "copy_confirmation",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("readers", TEXT, nullable=False),
        sa.Column("words", TEXT, nullable=False),
        sa.Column("others", TEXT, nullable=False),
        sa.Column("covers", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_copy_confirmation")),
    )
    with op.batch_alter_table("copy_confirmation", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_copy_confirmation_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("copy_confirmation", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_copy_confirmation_case"))

    op.drop_table("copy_confirmation")
