"""Safeguards that a worker lacks."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0049"
down_revision = "0048"


def upgrade() -> None:
    op.create_table(
        "safeguard_outage",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("seen_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("emailed_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_safeguard_outage")),
    )


def downgrade() -> None:
    op.drop_table("safeguard_outage")
