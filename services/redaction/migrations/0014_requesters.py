"""Subject access requesters."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0014"
down_revision = "0013"


def upgrade() -> None:
    op.create_table(
        "requester",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("open", sa.Boolean(), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_requester")),
    )
    with op.batch_alter_table("requester", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_requester_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("requester", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_requester_case"))

    op.drop_table("requester")
