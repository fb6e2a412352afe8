"""Second reading and deadlines."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    op.create_table(
        "approval",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("audiences", TEXT, nullable=False),
        sa.Column("is_return", sa.Boolean(), nullable=False),
        sa.Column("stands", sa.Boolean(), nullable=False),
        sa.Column("approved_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_approval")),
    )
    with op.batch_alter_table("approval", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_approval_case"), ["case"], unique=False)

    op.create_table(
        "deadline",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("code", TEXT, nullable=False),
        sa.Column("due_on", sa.Date(), nullable=True),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_deadline")),
    )
    with op.batch_alter_table("deadline", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_deadline_case"), ["case"], unique=False)

    op.create_table(
        "holder",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("state", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_holder")),
    )
    with op.batch_alter_table("holder", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_holder_case"), ["case"], unique=False)

    op.create_table(
        "last_look",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("seen", TEXT, nullable=False),
        sa.Column("before", TEXT, nullable=False),
        sa.Column("looked_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_last_look")),
    )
    with op.batch_alter_table("last_look", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_last_look_case"), ["case"], unique=False)

    op.create_table(
        "send_back",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("sealed_note", sa.LargeBinary(), nullable=False),
        sa.Column("sent_by", TEXT, nullable=False),
        sa.Column("sent_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("answered", sa.Boolean(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_send_back")),
    )
    with op.batch_alter_table("send_back", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_send_back_case"), ["case"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("send_back", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_send_back_case"))

    op.drop_table("send_back")
    with op.batch_alter_table("last_look", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_last_look_case"))

    op.drop_table("last_look")
    with op.batch_alter_table("holder", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_holder_case"))

    op.drop_table("holder")
    with op.batch_alter_table("deadline", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_deadline_case"))

    op.drop_table("deadline")
    with op.batch_alter_table("approval", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_approval_case"))

    op.drop_table("approval")
