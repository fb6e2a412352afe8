"""The sealed places and words at which the verifier stopped an edition."""

import sqlalchemy as sa
from alembic import op

revision = "0031"
down_revision = "0030"


def upgrade() -> None:
    op.add_column("edition", sa.Column("sealed_stops", sa.LargeBinary(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("edition", schema=None) as batch_op:
        batch_op.drop_column("sealed_stops")
