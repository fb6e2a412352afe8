"""Labels that say too much."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0048"
down_revision = "0047"


def upgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("telling_labels", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("telling_labels")
