"""The editions of pictures that a typeset edition shows."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    with op.batch_alter_table("edition", schema=None) as batch_op:
        batch_op.add_column(sa.Column("pictures", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("edition", schema=None) as batch_op:
        batch_op.drop_column("pictures")
