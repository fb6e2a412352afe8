"""Work put off until the next email."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    op.create_table(
        "deferred_work",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_deferred_work")),
    )


def downgrade() -> None:
    op.drop_table("deferred_work")
