"""The secrets that a draft was read for."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0042"
down_revision = "0041"


def upgrade() -> None:
    op.create_table(
        "secrets_reading",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("secrets", TEXT, nullable=False),
        sa.Column("read_by", TEXT, nullable=False),
        sa.Column("read_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_secrets_reading")),
    )
    with op.batch_alter_table("secrets_reading", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_secrets_reading_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("secrets_reading", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_secrets_reading_case"))

    op.drop_table("secrets_reading")
