"""The first fifteen working days."""

import sqlalchemy as sa
from alembic import op

from shared.adapters.columns import TEXT

revision = "0007"
down_revision = "0006"


def upgrade() -> None:
    op.create_table(
        "case_record",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("record_kind", TEXT, nullable=False),
        sa.Column("about", TEXT, nullable=False),
        sa.Column("outcome", TEXT, nullable=False),
        sa.Column("due_on", sa.Date(), nullable=True),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("recorded_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("recorded_by", TEXT, nullable=False),
        sa.Column("replaces", TEXT, nullable=False),
        sa.Column("holds", sa.Boolean(), nullable=False),
        sa.Column("reminded", sa.Boolean(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_case_record")),
    )
    with op.batch_alter_table("case_record", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_case_record_case_record_kind"), ["case", "record_kind"], unique=False
        )
        batch_op.create_index(
            batch_op.f("ix_case_record_record_kind_reminded"),
            ["record_kind", "reminded"],
            unique=False,
        )

    op.create_table(
        "case_seat",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("partner", TEXT, nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.Column("body", TEXT, nullable=False),
        sa.Column("removed", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_case_seat")),
    )
    with op.batch_alter_table("case_seat", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_case_seat_case"), ["case"], unique=False)

    op.create_table(
        "decision_draft",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("follows", TEXT, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("saved_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_decision_draft")),
    )
    op.create_table(
        "document_name",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("letter", TEXT, nullable=False),
        sa.Column("number", sa.BigInteger(), nullable=False),
        sa.Column("purpose", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_name")),
    )
    with op.batch_alter_table("document_name", schema=None) as batch_op:
        batch_op.create_index(
            batch_op.f("ix_document_name_case_letter"), ["case", "letter"], unique=False
        )

    op.create_table(
        "draft",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("part", TEXT, nullable=False),
        sa.Column("aside", TEXT, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.Column("sitting", TEXT, nullable=False),
        sa.Column("written_by", TEXT, nullable=False),
        sa.Column("written_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("authors", TEXT, nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_draft")),
        sa.UniqueConstraint("case", "part", "aside", name=op.f("uq_draft_case_part_aside")),
    )
    op.create_table(
        "guest",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("membership", TEXT, nullable=False),
        sa.Column("request", TEXT, nullable=False),
        sa.Column("digest", TEXT, nullable=False),
        sa.Column("sealed_mobile", sa.LargeBinary(), nullable=False),
        sa.Column("made_by", TEXT, nullable=False),
        sa.Column("made_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("expires_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("code_digest", TEXT, nullable=False),
        sa.Column("code_expires_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("attempts_left", sa.BigInteger(), nullable=False),
        sa.Column("asked", TEXT, nullable=False),
        sa.Column("wrong", sa.BigInteger(), nullable=False),
        sa.Column("waits_since", sa.DateTime(timezone=True), nullable=True),
        sa.Column("entered_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("revoked_at", sa.DateTime(timezone=True), nullable=True),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_guest")),
        sa.UniqueConstraint("digest", name=op.f("uq_guest_digest")),
    )
    with op.batch_alter_table("guest", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_guest_case"), ["case"], unique=False)
        batch_op.create_index(batch_op.f("ix_guest_request"), ["request"], unique=False)

    op.create_table(
        "own_document",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("purpose", TEXT, nullable=False),
        sa.Column("audience", TEXT, nullable=False),
        sa.Column("upload", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_own_document")),
    )
    with op.batch_alter_table("own_document", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_own_document_case"), ["case"], unique=False)

    op.create_table(
        "panel_copy",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("editions", TEXT, nullable=False),
        sa.Column("told_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_panel_copy")),
    )
    op.create_table(
        "register_note",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("object", TEXT, nullable=False),
        sa.Column("labels", TEXT, nullable=False),
        sa.Column("changed_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_register_note")),
    )
    op.create_table(
        "request_details",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("people", TEXT, nullable=False),
        sa.Column("sealed_contact", sa.LargeBinary(), nullable=False),
        sa.Column("forms", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_request_details")),
    )
    with op.batch_alter_table("request_details", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_request_details_case"), ["case"], unique=False)

    op.create_table(
        "sent_draft",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("authors", TEXT, nullable=False),
        sa.Column("fingerprint", TEXT, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_sent_draft")),
    )
    with op.batch_alter_table("sent_draft", schema=None) as batch_op:
        batch_op.create_index(batch_op.f("ix_sent_draft_case"), ["case"], unique=False)

    op.create_table(
        "text_marks",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("case", TEXT, nullable=False),
        sa.Column("marks", TEXT, nullable=False),
        sa.Column("sequence", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_text_marks")),
    )
    op.create_table(
        "work_account",
        sa.Column("id", TEXT, autoincrement=False, nullable=False),
        sa.Column("person", TEXT, nullable=False),
        sa.Column("connected_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("resets", sa.BigInteger(), nullable=False),
        sa.Column("only", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_work_account")),
        sa.UniqueConstraint("person", name=op.f("uq_work_account_person")),
    )
    with op.batch_alter_table("appointment", schema=None) as batch_op:
        batch_op.add_column(sa.Column("seat_number", sa.BigInteger(), nullable=True))
        batch_op.add_column(sa.Column("sealed_post", sa.LargeBinary(), nullable=True))

    with op.batch_alter_table("decision", schema=None) as batch_op:
        batch_op.add_column(sa.Column("checked_fully", sa.Boolean(), nullable=True))

    with op.batch_alter_table("decision_version", schema=None) as batch_op:
        batch_op.add_column(sa.Column("review_document", TEXT, nullable=True))

    with op.batch_alter_table("document", schema=None) as batch_op:
        batch_op.add_column(sa.Column("channel", TEXT, nullable=True))

    with op.batch_alter_table("invitation", schema=None) as batch_op:
        batch_op.add_column(sa.Column("case", TEXT, nullable=True))

    with op.batch_alter_table("request", schema=None) as batch_op:
        batch_op.add_column(sa.Column("completed_at", sa.DateTime(timezone=True), nullable=True))

    with op.batch_alter_table("signature", schema=None) as batch_op:
        batch_op.add_column(sa.Column("seat_number", sa.BigInteger(), nullable=True))

    with op.batch_alter_table("upload", schema=None) as batch_op:
        batch_op.add_column(sa.Column("channel", TEXT, nullable=True))


def downgrade() -> None:
    with op.batch_alter_table("upload", schema=None) as batch_op:
        batch_op.drop_column("channel")

    with op.batch_alter_table("signature", schema=None) as batch_op:
        batch_op.drop_column("seat_number")

    with op.batch_alter_table("request", schema=None) as batch_op:
        batch_op.drop_column("completed_at")

    with op.batch_alter_table("invitation", schema=None) as batch_op:
        batch_op.drop_column("case")

    with op.batch_alter_table("document", schema=None) as batch_op:
        batch_op.drop_column("channel")

    with op.batch_alter_table("decision_version", schema=None) as batch_op:
        batch_op.drop_column("review_document")

    with op.batch_alter_table("decision", schema=None) as batch_op:
        batch_op.drop_column("checked_fully")

    with op.batch_alter_table("appointment", schema=None) as batch_op:
        batch_op.drop_column("sealed_post")
        batch_op.drop_column("seat_number")

    op.drop_table("work_account")
    op.drop_table("text_marks")
    with op.batch_alter_table("sent_draft", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_sent_draft_case"))

    op.drop_table("sent_draft")
    with op.batch_alter_table("request_details", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_request_details_case"))

    op.drop_table("request_details")
    op.drop_table("register_note")
    op.drop_table("panel_copy")
    with op.batch_alter_table("own_document", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_own_document_case"))

    op.drop_table("own_document")
    with op.batch_alter_table("guest", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_guest_request"))
        batch_op.drop_index(batch_op.f("ix_guest_case"))

    op.drop_table("guest")
    op.drop_table("draft")
    with op.batch_alter_table("document_name", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_document_name_case_letter"))

    op.drop_table("document_name")
    op.drop_table("decision_draft")
    with op.batch_alter_table("case_seat", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_case_seat_case"))

    op.drop_table("case_seat")
    with op.batch_alter_table("case_record", schema=None) as batch_op:
        batch_op.drop_index(batch_op.f("ix_case_record_record_kind_reminded"))
        batch_op.drop_index(batch_op.f("ix_case_record_case_record_kind"))

    op.drop_table("case_record")
