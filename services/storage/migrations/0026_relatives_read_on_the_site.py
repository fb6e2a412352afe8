"""Relatives read on the site: no downloads in a new case, except of an answer to their request."""

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"


def upgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.add_column(sa.Column("answers_request", sa.Boolean(), nullable=True))
    with op.batch_alter_table("case_fact", schema=None) as batch_op:
        batch_op.add_column(sa.Column("reads_on_site", sa.Boolean(), nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("case_fact", schema=None) as batch_op:
        batch_op.drop_column("reads_on_site")
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.drop_column("answers_request")
