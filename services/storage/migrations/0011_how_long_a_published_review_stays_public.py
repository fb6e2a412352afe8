"""How long a published review stays public."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0011"
down_revision = "0010"


def upgrade() -> None:
    op.create_table(
        "publication_fact",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("keep_until", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_publication_fact")),
    )


def downgrade() -> None:
    op.drop_table("publication_fact")
