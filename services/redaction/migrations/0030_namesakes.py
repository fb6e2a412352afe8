"""The namesakes with whom a file was last resolved."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0030"
down_revision = "0029"


def upgrade() -> None:
    with op.batch_alter_table("file_findings", schema=None) as batch_op:
        batch_op.add_column(sa.Column("namesakes", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("file_findings", schema=None) as batch_op:
        batch_op.drop_column("namesakes")
