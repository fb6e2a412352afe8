"""What each live copy hid when it was approved, and how often a case's labels have changed."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0032"
down_revision = "0031"


def upgrade() -> None:
    op.add_column("case_register", sa.Column("labels_version", sa.BigInteger(), nullable=True))
    op.create_table(
        "approved_copy",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("contents", sa.LargeBinary(), nullable=False),
        sa.Column("for_requester", sa.Boolean(), nullable=False),
        sa.Column("release", TEXT, nullable=False),
        sa.Column("register_version", sa.BigInteger(), nullable=False),
        sa.Column("register_object", TEXT, nullable=False),
        sa.Column("read_with", sa.BigInteger(), nullable=False),
        sa.Column("case_stamp", TEXT, nullable=False),
        sa.Column("document_stamp", TEXT, nullable=False),
        sa.Column("open_questions", TEXT, nullable=False),
        sa.Column("failed_check", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_approved_copy")),
    )
    with op.batch_alter_table("approved_copy", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_approved_copy_document"), ["document"], unique=False)
        batch_op.create_index(
            batch_op.f("ix_approved_copy_case_release_case_stamp"),
            ["case", "release", "case_stamp"],
            unique=False,
        )


def downgrade() -> None:
    op.drop_table("approved_copy")
    with op.batch_alter_table("case_register", schema=None) as batch_op:
        batch_op.drop_column("labels_version")
