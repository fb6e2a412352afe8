"""What copies are checked by."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0015"
down_revision = "0014"


def upgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("relatives", TEXT, nullable=True))
        batch_op.add_column(sa.Column("copies_checked", sa.Boolean(), nullable=True))

    with op.batch_alter_table("page_copy", schema=None) as batch_op:
        batch_op.add_column(sa.Column("stretches", TEXT, nullable=True))

    with op.batch_alter_table("passage", schema=None) as batch_op:
        batch_op.add_column(sa.Column("shown_to", TEXT, nullable=True))
        batch_op.add_column(sa.Column("lifted", TEXT, nullable=True))

    with op.batch_alter_table("review", schema=None) as batch_op:
        batch_op.add_column(sa.Column("carried_from", TEXT, nullable=True))

    with op.batch_alter_table("secret_search", schema=None) as batch_op:
        batch_op.add_column(sa.Column("origins", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("secret_search", schema=None) as batch_op:
        batch_op.drop_column("origins")

    with op.batch_alter_table("review", schema=None) as batch_op:
        batch_op.drop_column("carried_from")

    with op.batch_alter_table("passage", schema=None) as batch_op:
        batch_op.drop_column("lifted")
        batch_op.drop_column("shown_to")

    with op.batch_alter_table("page_copy", schema=None) as batch_op:
        batch_op.drop_column("stretches")

    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("copies_checked")
        batch_op.drop_column("relatives")
