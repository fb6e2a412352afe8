"""Relatives read on the site: no downloads in a new case, and no word of a correction."""

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"

_CASES = sa.table("case_fact", sa.column("id", sa.Text()))
_RULES = sa.table("download_rule", sa.column("id", sa.Text()), sa.column("allowed", sa.Boolean()))
_RELEASES = sa.table("release", sa.column("id"), sa.column("audience", sa.Text()))
_CORRECTIONS = sa.table("correction", sa.column("release"))


def upgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.add_column(sa.Column("answers_request", sa.Boolean(), nullable=True))

    # Without a rule relatives could download, and in the cases of today they still can.
    rule = _CASES.c.id + "/FAMILY"
    unruled = sa.select(rule, sa.true()).where(rule.not_in(sa.select(_RULES.c.id)))
    op.execute(_RULES.insert().from_select(["id", "allowed"], unruled))

    # Each of these would send a relative the email that a corrected document is back.
    of_relatives = sa.select(_RELEASES.c.id).where(_RELEASES.c.audience.like("FAMILY:%"))
    op.execute(_CORRECTIONS.delete().where(_CORRECTIONS.c.release.in_(of_relatives)))


def downgrade() -> None:
    with op.batch_alter_table("edition_fact", schema=None) as batch_op:
        batch_op.drop_column("answers_request")
