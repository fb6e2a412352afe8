"""What detection found in each file beside its proposals."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    op.create_table(
        "file_findings",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("document", TEXT, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("by_model", sa.Boolean(), nullable=False),
        sa.Column("listed", sa.LargeBinary(), nullable=False),
        sa.Column("names", sa.LargeBinary(), nullable=False),
        sa.Column("words", sa.LargeBinary(), nullable=False),
        sa.Column("sought", sa.LargeBinary(), nullable=False),
        sa.Column("mentions", sa.LargeBinary(), nullable=False),
        sa.Column("waiting", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_file_findings")),
    )
    with op.batch_alter_table("file_findings", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_file_findings_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_file_findings_document"), ["document"], unique=False)


def downgrade() -> None:
    with op.batch_alter_table("file_findings", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_file_findings_document"))
        batch_op.drop_index(batch_op.f("ix_file_findings_case"))

    op.drop_table("file_findings")
