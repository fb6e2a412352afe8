"""Names that a reviewer may know."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    op.create_table(
        "name_choice",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("membership", TEXT, nullable=False),
        sa.Column("label", TEXT, nullable=False),
        sa.Column("name_key", TEXT, nullable=False),
        sa.Column("is_registered", sa.Boolean(), nullable=False),
        sa.Column("chosen_by", TEXT, nullable=False),
        sa.Column("chosen_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("agreed_by", TEXT, nullable=False),
        sa.Column("known_secrets", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_name_choice")),
    )
    with op.batch_alter_table("name_choice", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_name_choice_case"), ["case"], unique=False)

    with op.batch_alter_table("roles_version", schema=None) as batch_op:
        batch_op.add_column(sa.Column("names_digest", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("roles_version", schema=None) as batch_op:
        batch_op.drop_column("names_digest")

    with op.batch_alter_table("name_choice", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_name_choice_case"))

    op.drop_table("name_choice")
