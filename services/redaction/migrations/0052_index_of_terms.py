"""Each document has an index of its terms, so that a decision finds those that it concerns."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0052"
down_revision = "0051"


def upgrade() -> None:
    op.create_table(
        "term_index",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("stamp", TEXT, nullable=False),
        sa.Column("term_keys", sa.LargeBinary(), nullable=False),
        sa.Column("followed", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_term_index")),
    )
    with op.batch_alter_table("term_index", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_term_index_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("term_index", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_term_index_case"))
    op.drop_table("term_index")
