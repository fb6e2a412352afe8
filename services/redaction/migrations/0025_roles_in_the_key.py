"""The newest version of a case's roles, and the register's role that a second reader saw."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0025"
down_revision = "0024"


def upgrade() -> None:
    op.create_table(
        "roles_version",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("digest", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_roles_version")),
    )
    with op.batch_alter_table("term_confirmation", schema=None) as batch_op:
        batch_op.add_column(sa.Column("entry_role", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("term_confirmation", schema=None) as batch_op:
        batch_op.drop_column("entry_role")
    op.drop_table("roles_version")
