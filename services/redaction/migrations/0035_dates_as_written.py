"""Whether a case's relatives read dates and ages as written. Cases that exist keep months."""

import sqlalchemy as sa
from alembic import op

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    op.add_column("case_register", sa.Column("dates_as_written", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("dates_as_written")
