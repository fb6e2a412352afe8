"""The status code with which the mail server last refused a delivery."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    with op.batch_alter_table("delivery", schema=None) as batch_op:
        batch_op.add_column(sa.Column("smtp_status", TEXT, nullable=False, server_default=""))


def downgrade() -> None:
    with op.batch_alter_table("delivery", schema=None) as batch_op:
        batch_op.drop_column("smtp_status")
