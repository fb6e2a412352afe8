"""The language of a letter."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    with op.batch_alter_table("document_title", schema=None) as batch_op:
        batch_op.add_column(sa.Column("language", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("document_title", schema=None) as batch_op:
        batch_op.drop_column("language")
