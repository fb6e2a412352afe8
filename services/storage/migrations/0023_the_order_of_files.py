"""The order of a document's files."""

import sqlalchemy as sa
from alembic import op

revision = "0023"
down_revision = "0022"


def upgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.add_column(sa.Column("files_before", sa.BigInteger(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.drop_column("files_before")
