"""The tokens with which reviewers' programs download."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0031"
down_revision = "0030"


def upgrade() -> None:
    op.create_table(
        "reviewer_token",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("membership", TEXT, nullable=False),
        sa.Column("digest", TEXT, nullable=False),
        sa.Column("made_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("expires_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("used_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("ended_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("ended_because", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reviewer_token")),
        sa.UniqueConstraint("digest", name=op.f("uq_reviewer_token_digest")),
    )
    with op.batch_alter_table("reviewer_token", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_reviewer_token_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_reviewer_token_person"), ["person"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("reviewer_token", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_reviewer_token_person"))
        batch_op.drop_index(batch_op.f("ix_reviewer_token_case"))

    op.drop_table("reviewer_token")
