"""What was approved for a relative, and the hashes of what was taken back from her."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0040"
down_revision = "0039"


def upgrade() -> None:
    with op.batch_alter_table("selection", schema=None) as batch_op:
        batch_op.add_column(sa.Column("approved", TEXT, nullable=True))
    with op.batch_alter_table("left_out_sentences", schema=None) as batch_op:
        batch_op.add_column(sa.Column("taken_back", TEXT, nullable=True))
        batch_op.add_column(sa.Column("labels_stamp", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("left_out_sentences", schema=None) as batch_op:
        batch_op.drop_column("labels_stamp")
        batch_op.drop_column("taken_back")
    with op.batch_alter_table("selection", schema=None) as batch_op:
        batch_op.drop_column("approved")
