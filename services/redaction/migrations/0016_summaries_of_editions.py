"""The ways in which an edition differs from its original."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0016"
down_revision = "0015"


def upgrade() -> None:
    op.create_table(
        "edition_summary",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("taken_out", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_edition_summary")),
    )
    with op.batch_alter_table("edition_summary", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_edition_summary_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("edition_summary", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_edition_summary_case"))

    op.drop_table("edition_summary")
