"""Which release converted a case."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("release", TEXT, nullable=True))
        batch_op.add_column(
            sa.Column("converting_since", sa.DateTime(timezone=True), nullable=True)
        )
        batch_op.add_column(sa.Column("conversion_failure", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("conversion_failure")
        batch_op.drop_column("converting_since")
        batch_op.drop_column("release")
