"""What stays closed after a restore."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0050"
down_revision = "0049"


def upgrade() -> None:
    op.create_table(
        "restore_hold",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("what", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("about", TEXT, nullable=False),
        sa.Column("backup_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_restore_hold")),
    )


def downgrade() -> None:
    op.drop_table("restore_hold")
