"""A reviewer's question about a passage, and the request that passes it on."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0025"
down_revision = "0024"

_OF_MESSAGE = ("passage", "citation", "sealed_passage")


def upgrade() -> None:
    with op.batch_alter_table("message", schema=None) as batch_op:
        for name in _OF_MESSAGE:
            batch_op.add_column(sa.Column(name, TEXT, nullable=False, server_default=""))
    with op.batch_alter_table("request", schema=None) as batch_op:
        batch_op.add_column(sa.Column("question", TEXT, nullable=False, server_default=""))


def downgrade() -> None:
    with op.batch_alter_table("request", schema=None) as batch_op:
        batch_op.drop_column("question")
    with op.batch_alter_table("message", schema=None) as batch_op:
        for name in _OF_MESSAGE:
            batch_op.drop_column(name)
