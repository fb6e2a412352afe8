"""The number by which a file is cited, whichever other files its recipient has."""

import sqlalchemy as sa
from alembic import op

revision = "0027"
down_revision = "0026"


def upgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.add_column(sa.Column("file_number", sa.BigInteger(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.drop_column("file_number")
