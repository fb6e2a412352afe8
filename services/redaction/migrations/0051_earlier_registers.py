"""A case's register names its earlier versions, so that a search can tell what has changed."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0051"
down_revision = "0050"


def upgrade() -> None:
    op.add_column("case_register", sa.Column("earlier_objects", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register") as batch_op:
        batch_op.drop_column("earlier_objects")
