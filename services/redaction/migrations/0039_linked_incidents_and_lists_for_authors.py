"""The incident days of a national review's cases, and the lists that were sent to authors."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0039"
down_revision = "0038"


def upgrade() -> None:
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.add_column(sa.Column("sealed_linked_incidents", sa.LargeBinary(), nullable=True))

    op.create_table(
        "author_list",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("people", TEXT, nullable=False),
        sa.Column("sent_by", TEXT, nullable=False),
        sa.Column("sent_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_author_list")),
    )


def downgrade() -> None:
    op.drop_table("author_list")
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("sealed_linked_incidents")
