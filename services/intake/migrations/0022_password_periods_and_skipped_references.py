"""The last day of a locked upload, and the document references that a restore skipped."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0022"
down_revision = "0021"


def upgrade() -> None:
    with op.batch_alter_table("upload") as batch_op:
        batch_op.add_column(sa.Column("password_due", sa.Date(), nullable=True))
    op.create_table(
        "skipped_references",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_skipped_references")),
    )


def downgrade() -> None:
    op.drop_table("skipped_references")
    with op.batch_alter_table("upload") as batch_op:
        batch_op.drop_column("password_due")
