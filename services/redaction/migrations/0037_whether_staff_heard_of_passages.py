"""Whether the staff of an older case were told what choosing passages asks of them."""

import sqlalchemy as sa
from alembic import op

revision = "0037"
down_revision = "0036"


def upgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("passages_checked", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("passages_checked")
