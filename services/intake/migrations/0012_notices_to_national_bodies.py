"""Notices to national bodies."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0012"
down_revision = "0011"


def upgrade() -> None:
    op.create_table(
        "dispatch",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("mailing", TEXT, nullable=False),
        sa.Column("about", TEXT, nullable=False),
        sa.Column("notice", TEXT, nullable=False),
        sa.Column("body", TEXT, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("editions", TEXT, nullable=False),
        sa.Column("fact", TEXT, nullable=False),
        sa.Column("created_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("created_by", TEXT, nullable=False),
        sa.Column("state", TEXT, nullable=False),
        sa.Column("reason", TEXT, nullable=False),
        sa.Column("sent_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("hashes", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_dispatch")),
    )
    with op.batch_alter_table("dispatch", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_dispatch_about"), ["about"], unique=False)
        batch_op.create_index(batch_op.f("ix_dispatch_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("dispatch", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_dispatch_case"))
        batch_op.drop_index(batch_op.f("ix_dispatch_about"))

    op.drop_table("dispatch")
