"""Published reviews."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0014"
down_revision = "0013"


def upgrade() -> None:
    op.create_table(
        "publication",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("number", TEXT, nullable=False),
        sa.Column("year", sa.BigInteger(), nullable=False),
        sa.Column("national", sa.Boolean(), nullable=False),
        sa.Column("outcome", TEXT, nullable=False),
        sa.Column("edition", TEXT, nullable=False),
        sa.Column("published_on", sa.Date(), nullable=False),
        sa.Column("keep_until", sa.Date(), nullable=False),
        sa.Column("revised_on", sa.Date(), nullable=True),
        sa.Column("down_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("down_reason", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_publication")),
        sa.UniqueConstraint("number", name=op.f("uq_publication_number")),
    )


def downgrade() -> None:
    op.drop_table("publication")
