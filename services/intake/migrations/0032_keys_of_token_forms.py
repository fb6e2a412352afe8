"""The idempotency key that a token was made with, so that a form sent twice makes one token.

Tokens that are there have none.
"""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0032"
down_revision = "0031"


def upgrade() -> None:
    with op.batch_alter_table("api_token", schema=None) as batch_op:
        batch_op.add_column(sa.Column("idempotency_key", TEXT, nullable=True))
        batch_op.create_unique_constraint(
            batch_op.f("uq_api_token_made_by_idempotency_key"), ["made_by", "idempotency_key"]
        )

    with op.batch_alter_table("reviewer_token", schema=None) as batch_op:
        batch_op.add_column(sa.Column("idempotency_key", TEXT, nullable=True))
        batch_op.create_unique_constraint(
            batch_op.f("uq_reviewer_token_person_idempotency_key"), ["person", "idempotency_key"]
        )


def downgrade() -> None:
    with op.batch_alter_table("reviewer_token", schema=None) as batch_op:
        batch_op.drop_constraint(
            batch_op.f("uq_reviewer_token_person_idempotency_key"), type_="unique"
        )
        batch_op.drop_column("idempotency_key")

    with op.batch_alter_table("api_token", schema=None) as batch_op:
        batch_op.drop_constraint(batch_op.f("uq_api_token_made_by_idempotency_key"), type_="unique")
        batch_op.drop_column("idempotency_key")
