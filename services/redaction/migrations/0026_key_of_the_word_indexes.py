"""Key of the word indexes."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0026"
down_revision = "0025"


def upgrade() -> None:
    op.create_table(
        "index_key",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_index_key")),
    )


def downgrade() -> None:
    op.drop_table("index_key")
