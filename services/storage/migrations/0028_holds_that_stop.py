"""Who in a family is not told yet, and which holds a destruction's two people have answered."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0028"
down_revision = "0027"


def upgrade() -> None:
    with op.batch_alter_table("family_hold", schema=None) as batch_op:
        batch_op.add_column(sa.Column("nobody_told", sa.Boolean(), nullable=True))
        batch_op.add_column(sa.Column("not_told", TEXT, nullable=True))
    with op.batch_alter_table("case_destruction", schema=None) as batch_op:
        batch_op.add_column(sa.Column("answered", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_destruction", schema=None) as batch_op:
        batch_op.drop_column("answered")
    with op.batch_alter_table("family_hold", schema=None) as batch_op:
        batch_op.drop_column("not_told")
        batch_op.drop_column("nobody_told")
