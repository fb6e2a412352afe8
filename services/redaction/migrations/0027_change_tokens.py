"""Change tokens."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0027"
down_revision = "0026"


def upgrade() -> None:
    op.create_table(
        "change_token",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("token", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_change_token")),
    )
    op.create_index(op.f("ix_change_token_case"), "change_token", ["case"], unique=False)


def downgrade() -> None:
    op.drop_index(op.f("ix_change_token_case"), table_name="change_token")
    op.drop_table("change_token")
