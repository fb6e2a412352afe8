"""Packs for a mailbox."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    op.create_table(
        "pack_draft",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("decision", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("content", TEXT, nullable=False),
        sa.Column("signatures", TEXT, nullable=False),
        sa.Column("content_hash", TEXT, nullable=False),
        sa.Column("sin_reference", TEXT, nullable=False),
        sa.Column("annexes", TEXT, nullable=False),
        sa.Column("created_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_pack_draft")),
    )
    op.create_table(
        "pack_link",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("digest", TEXT, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("code_digest", TEXT, nullable=False),
        sa.Column("code_expires_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("attempts_left", sa.BigInteger(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_pack_link")),
    )
    with op.batch_alter_table("pack_link", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_pack_link_digest"), ["digest"], unique=False)

    with op.batch_alter_table("pack", schema=None) as batch_op:
        batch_op.add_column(
            sa.Column("by_mail", sa.Boolean(), nullable=False, server_default=sa.false())
        )
        batch_op.add_column(sa.Column("way", TEXT, nullable=False, server_default=""))
        batch_op.add_column(sa.Column("sent_at", sa.DateTime(timezone=True), nullable=True))
        batch_op.add_column(
            sa.Column("rehearsed", sa.Boolean(), nullable=False, server_default=sa.false())
        )


def downgrade() -> None:
    with op.batch_alter_table("pack", schema=None) as batch_op:
        batch_op.drop_column("rehearsed")
        batch_op.drop_column("sent_at")
        batch_op.drop_column("way")
        batch_op.drop_column("by_mail")

    with op.batch_alter_table("pack_link", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_pack_link_digest"))

    op.drop_table("pack_link")
    op.drop_table("pack_draft")
