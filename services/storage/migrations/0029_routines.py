"""How the nightly backup and the checks of the stored files last went."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    op.create_table(
        "routine",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("ran_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("failed", sa.Boolean(), nullable=False),
        sa.Column("reported_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_routine")),
    )


def downgrade() -> None:
    op.drop_table("routine")
