"""Whether a recipient lacks a document."""

import sqlalchemy as sa
from alembic import op

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    with op.batch_alter_table("document_progress", schema=None) as batch_op:
        batch_op.add_column(sa.Column("wanted", sa.Boolean(), nullable=True))
        batch_op.add_column(sa.Column("wanted_told_at", sa.DateTime(timezone=True), nullable=True))
        batch_op.drop_index(batch_op.f("ix_document_progress_case_stage"))
        batch_op.create_index(
            batch_op.f("ix_document_progress_case_stage_wanted"),
            ["case", "stage", "wanted"],
            unique=False,
        )


def downgrade() -> None:
    with op.batch_alter_table("document_progress", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_document_progress_case_stage_wanted"))
        batch_op.create_index(
            batch_op.f("ix_document_progress_case_stage"), ["case", "stage"], unique=False
        )
        batch_op.drop_column("wanted_told_at")
        batch_op.drop_column("wanted")
